"""TEQUIO_EMAIL_URL says how mails leave; what it cannot mean is refused, and never told with its password."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from django.core.mail import send_mail

from tequio.config.given.mail import MailServer, read_server
from tequio.config.given.trouble import Trouble
from tests.cli.installation import Installation

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("url", "host", "port", "user", "password"),
    [
        ("smtp://mail.example", "mail.example", 25, "", ""),
        ("smtp+tls://ana:s3cret@mail.example", "mail.example", 587, "ana", "s3cret"),
        ("SMTPS://ana%40example:p%23%40ss@mail.example", "mail.example", 465, "ana@example", "p#@ss"),
        ("smtp+tls://ana:p@ss@mail.example:2525", "mail.example", 2525, "ana", "p@ss"),
        ("smtp://[::1]:1025/", "::1", 1025, "", ""),
    ],
)
def test_the_port_follows_how_the_address_begins(url: str, host: str, port: int, user: str, password: str) -> None:
    server = read_server(url)

    assert (server.host, server.port, server.user, server.password) == (host, port, user, password)
    assert (server.is_tls, server.is_ssl) == (url.startswith("smtp+tls"), url.startswith("SMTPS"))


def test_without_an_address_mails_are_printed() -> None:
    assert read_server("") == read_server("console:") == MailServer()


@pytest.mark.parametrize(
    ("url", "hint"),
    [
        ("smpt://mail.example", "smtp+tls://"),
        ("smtp+ssl://ana:s3cret@mail.example", "smtps://"),
        ("smtp:mail.example", "smtp://"),
        ("mail.example:587", "smtp+tls://"),
        ("smtp+tls://ana:s3cret#1@mail.example", "%23"),
        ("smtp+tls://ana:12/s3cret@mail.example", "%2F"),
        ("smtp+tls://mail.example:s3cret", "%23"),
    ],
)
def test_an_address_that_says_nothing_is_refused_with_what_to_write_and_without_its_password(
    url: str, hint: str
) -> None:
    with pytest.raises(Trouble) as refusal:
        read_server(url)

    assert hint in str(refusal.value)
    assert "s3cret" not in str(refusal.value)
    assert "%%" not in str(refusal.value)


def test_a_command_tells_it_in_one_sentence(tmp_path: Path) -> None:
    said = Installation(tmp_path / "home").run("doctor", code=2, TEQUIO_EMAIL_URL="smpt://mail.example")

    assert said.startswith("tequio: TEQUIO_EMAIL_URL begins with none of")
    assert said.count("\n") == 1


def test_the_demo_prints_only_the_mails_that_go_to_real_addresses(settings, tmp_path, capsys) -> None:
    settings.HOME, settings.MAILERS = tmp_path, {"default": {"BACKEND": "tequio.config.console.EmailBackend"}}
    send_mail("Inventado", "Hola", None, ["Ana <ana@nl.example>"])
    send_mail("Propio", "Hola", None, ["ana@example.org"])

    for text, subject in ((capsys.readouterr().out, "Propio"), ((tmp_path / "correos.txt").read_text(), "Inventado")):
        assert re.findall("Subject: (.*)", text) == [subject]
