"""Mail: whether it leaves."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from email.utils import parseaddr
from smtplib import SMTP, SMTPAuthenticationError, SMTPNotSupportedError, SMTPRecipientsRefused, SMTPServerDisconnected
from socket import gaierror
from ssl import SSLCertVerificationError, SSLError
from typing import Any

from django.conf import settings
from django.core.mail import mailers
from django.utils.translation import gettext as _

from tequio.config.ops.finding import Finding, fault, fine, warning
from tequio.kit.smtp import refuses_address

_PATIENCE = 5  # seconds


def check_mail() -> Iterator[Finding]:
    """See whether a mail server takes our mails: all is said to it that comes before a mail, and no mail is sent."""
    if not settings.MAILERS["default"]["BACKEND"].endswith("smtp.EmailBackend"):
        says = _("Mails are only printed on the console.")
        if settings.IS_DEMO:
            yield fine("mail", says)
        else:
            yield warning(
                "mail", says, _("Set TEQUIO_EMAIL_URL, such as smtp+tls://user:password@mail.example.org:587.")
            )
        return
    connection: Any = mailers.default
    connection.timeout = _PATIENCE
    server = f"{connection.host}:{connection.port}"
    try:
        connection.open()
        yield _offer_mail(connection.connection) or fine("mail", server)
    except OSError as error:  # smtplib's errors are OSErrors too
        says = _("The mail server %(server)s does not take mail: %(why)s") % {"server": server, "why": error}
        yield fault("mail", says, _advise(error))
    finally:
        with suppress(OSError):
            connection.close()
    yield from _check_names(connection)


def _offer_mail(server: SMTP) -> Finding | None:
    """Name the sender and somebody to write to, as before each mail, and take both back."""
    sender, reader = (parseaddr(one)[1] for one in (settings.DEFAULT_FROM_EMAIL, settings.CONTACT_EMAIL))
    server.ehlo_or_helo_if_needed()
    code, answer = server.mail(sender)
    if is_taken := code == 250:
        code, answer = server.rcpt(reader)
        server.rset()
    if not is_taken or (code >= 500 and b"sender" in answer.lower()):  # Postfix refuses a sender only at RCPT
        says = _("The mail server takes no mail from %(sender)s: %(why)s")
        do = _("Set TEQUIO_EMAIL_FROM to an address that the user of TEQUIO_EMAIL_URL may send from.")
        return fault("mail", says % {"sender": sender, "why": _read_answer(code, answer)}, do)
    if code < 500:  # whoever is new waits a moment at some servers
        return None
    said = {"reader": reader, "why": _read_answer(code, answer)}
    if refuses_address(SMTPRecipientsRefused({reader: (code, answer)})):
        says = _("The address of TEQUIO_CONTACT, %(reader)s, takes no mail: %(why)s")
        return warning("mail", says % said, _("Set TEQUIO_CONTACT to an address that somebody reads."))
    says = _("The mail server does not let this site write to %(reader)s: %(why)s")
    return fault(
        "mail", says % said, _("Give TEQUIO_EMAIL_URL a user and a password, or let the server know this site.")
    )


def _read_answer(code: int, answer: bytes) -> str:
    return f"{code} {answer.decode(errors='replace')}".replace("\n", " ")


def _advise(error: OSError) -> str:
    """Say what to do about a server that does not even listen."""
    if isinstance(error, SMTPAuthenticationError):
        return _("Correct the user or the password in TEQUIO_EMAIL_URL.")
    if isinstance(error, SSLCertVerificationError):
        return _("Write the server in TEQUIO_EMAIL_URL by the name that its certificate has.")
    if isinstance(error, SSLError | SMTPNotSupportedError | SMTPServerDisconnected | TimeoutError):
        return _(
            "Correct how TEQUIO_EMAIL_URL begins, or its port: smtp+tls:// goes with 587, smtps:// with 465, "
            "smtp:// with 25. A firewall may also be in the way."
        )
    if isinstance(error, gaierror):
        return _("Correct the name of the server in TEQUIO_EMAIL_URL.")
    return _("Check TEQUIO_EMAIL_URL: scheme, server, port, user and password.")


def _check_names(connection: Any) -> Iterator[Finding]:
    """See whether others will believe who sends the mails, and whether the password travels in the open."""
    sender = parseaddr(settings.DEFAULT_FROM_EMAIL)[1]
    if "." not in sender.rpartition("@")[2]:
        says = _("Mails come from %(sender)s, which most servers refuse.") % {"sender": sender or "?"}
        yield warning("mail", says, _("Set TEQUIO_EMAIL_FROM to an address of your domain."))
    is_open = connection.password and not (connection.use_tls or connection.use_ssl)
    if is_open and connection.host not in ("localhost", "127.0.0.1", "::1"):
        says = _("The password of the mail server travels in the open.")
        yield warning("mail", says, _("Begin TEQUIO_EMAIL_URL with smtp+tls:// instead of smtp://."))
