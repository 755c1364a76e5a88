"""TEQUIO_EMAIL_URL: how mails leave."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any
from urllib.parse import unquote, urlsplit

from tequio.config.given.trouble import WRONG_USAGE, Trouble
from tequio.kit.tongue import gettext_noop as _

_CONSOLE = "django.core.mail.backends.console.EmailBackend"
# STARTTLS is for submission (RFC 6409), TLS from the first byte has a port of its own (RFC 8314).
_PORTS = {"smtp": 25, "smtp+tls": 587, "smtps": 465}


@dataclass(frozen=True)
class MailServer:
    """What Django needs to reach a mail server; by default mails are only printed."""

    backend: str = _CONSOLE
    host: str = "localhost"
    port: int = 25
    user: str = ""
    password: str = ""
    is_tls: bool = False
    is_ssl: bool = False


def read_server(url: str) -> MailServer:
    """Return the server that an address names; none at all, or `console:`, prints the mails."""
    url = url.strip()
    scheme, _colon, rest = url.partition(":")
    scheme = scheme.lower()
    if not url or scheme == "console":
        return MailServer()
    if scheme not in _PORTS or not rest.startswith("//"):
        says = _("TEQUIO_EMAIL_URL begins with none of smtp://, smtp+tls:// and smtps://")
        do = _("correct it; most servers want smtp+tls://user:password@mail.example.org, some smtps://")
        raise Trouble(says, do, WRONG_USAGE)
    try:
        parts = urlsplit(url)
        host, port = parts.hostname or "localhost", parts.port or _PORTS[scheme]
    except ValueError:
        raise _refuse_characters() from None
    if "@" in parts.path + parts.query + parts.fragment:  # a password went on in what comes after the server
        raise _refuse_characters()
    return MailServer(
        backend="django.core.mail.backends.smtp.EmailBackend",
        host=host,
        port=port,
        user=unquote(parts.username or ""),
        password=unquote(parts.password or ""),
        is_tls=scheme == "smtp+tls",
        is_ssl=scheme == "smtps",
    )


def configure_mailer(url: str) -> dict[str, Any]:
    """Return the entry of Django's MAILERS for an address."""
    server = read_server(url)
    if server.backend == _CONSOLE:
        return {"BACKEND": _CONSOLE}
    options = {
        "host": server.host,
        "port": server.port,
        "username": server.user,
        "password": server.password,
        "use_tls": server.is_tls,
        "use_ssl": server.is_ssl,
        "timeout": 10,
    }
    return {"BACKEND": server.backend, "OPTIONS": options}


def _refuse_characters() -> Trouble:
    says = _("TEQUIO_EMAIL_URL cannot be read")
    do = _("write the special characters of its password as codes: %%23 for #, %%2F for /, %%3F for ?, %%40 for @")
    return Trouble(says, do, WRONG_USAGE)
