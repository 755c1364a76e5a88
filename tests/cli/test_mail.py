"""The doctor asks the mail server whether it takes our mails, before anybody needs one."""

from __future__ import annotations

import ssl
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from pathlib import Path
from typing import Any

import pytest
from aiosmtpd.smtp import AuthResult
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from django.utils import translation

from tequio.config.given.mail import configure_mailer
from tequio.config.ops.checks.mail import check_mail
from tequio.config.ops.finding import Finding
from tests.smtp import Mailbox


def look(settings: Any, **given: Any) -> list[Finding]:
    """Return what the doctor says of mail, with some settings."""
    settings.DEFAULT_FROM_EMAIL = settings.CONTACT_EMAIL = "gobierno@estado.example"
    for name, value in given.items():
        setattr(settings, name, value)
    with translation.override("en"):
        return list(check_mail())


def test_the_doctor_says_all_that_comes_before_a_mail_and_sends_none(settings: Any, smtp: Mailbox) -> None:
    (fine,) = look(settings)

    assert fine.level == "fine"
    assert smtp.mails == []


@pytest.mark.parametrize(
    ("step", "answer", "level", "setting"),
    [
        ("MAIL", "553 5.7.1 Sender address rejected: not owned by user", "fault", "TEQUIO_EMAIL_FROM"),
        ("RCPT", "554 5.7.1 Relay access denied", "fault", "TEQUIO_EMAIL_URL"),
        ("RCPT", "550 5.1.1 User unknown", "warning", "TEQUIO_CONTACT"),
        ("RCPT", "450 4.7.1 Greylisted", "fine", ""),
    ],
)
def test_the_doctor_says_which_setting_a_server_refuses(
    settings: Any, smtp: Mailbox, step: str, answer: str, level: str, setting: str
) -> None:
    smtp.answers[step] = answer

    (found,) = look(settings)

    assert (found.level, setting in found.do) == (level, True)
    assert level == "fine" or answer in found.says


def test_the_doctor_enters_by_tls_and_tells_a_wrong_password_and_a_wrong_name(
    settings: Any, smtp: Mailbox, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    certificate = make_certificate(tmp_path)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate)
    smtp.stop()
    smtp.start(
        tls_context=context,
        require_starttls=True,
        authenticator=lambda _server, _session, _envelope, _how, given: AuthResult(
            success=given.password == b"s3cret", handled=False
        ),
        auth_required=True,
    )

    def enter(start: str) -> list[Finding]:
        return look(settings, MAILERS={"default": configure_mailer(f"{start}127.0.0.1:{smtp.port}")})

    (stranger,) = enter("smtp+tls://ana:s3cret@")
    assert "certificate" in stranger.do
    monkeypatch.setenv("SSL_CERT_FILE", str(certificate))
    (fine,) = enter("smtp+tls://ana:s3cret@")
    assert fine.level == "fine"
    (wrong,) = enter("smtp+tls://ana:other@")
    assert "password" in wrong.do
    (plain,) = enter("smtp://")
    assert (plain.level, "STARTTLS" in plain.says) == ("fault", True)


def test_the_doctor_warns_of_a_sender_that_nobody_believes(settings: Any, smtp: Mailbox) -> None:
    found = look(settings, DEFAULT_FROM_EMAIL="tequio@localhost")

    assert [one.level for one in found] == ["fine", "warning"]
    assert "TEQUIO_EMAIL_FROM" in found[1].do


def make_certificate(folder: Path) -> Path:
    """Write a key and the certificate of 127.0.0.1 that it signs itself."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "127.0.0.1")])
    start = datetime.now(UTC) - timedelta(days=1)
    names = x509.SubjectAlternativeName([x509.IPAddress(ip_address("127.0.0.1"))])
    made = x509.CertificateBuilder(name, name, key.public_key(), x509.random_serial_number())
    made = made.not_valid_before(start).not_valid_after(start + timedelta(days=9)).add_extension(names, critical=False)
    private = key.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    file = folder / "server.pem"
    file.write_bytes(private + made.sign(key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM))
    return file
