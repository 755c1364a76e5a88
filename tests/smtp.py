"""A real SMTP server for tests of mail: the fixture `smtp`. It can be stopped, to play a server that is down."""

from __future__ import annotations

from collections.abc import Iterator
from email import message_from_bytes, policy
from email.message import EmailMessage
from typing import Any

import pytest
from aiosmtpd.controller import Controller

from tequio.config.given.mail import configure_mailer
from tests.ports import free_port


class Mailbox:
    """The server and what it has received: `smtp.mails`, newest last."""

    def __init__(self) -> None:
        self.port = free_port()
        self.mails: list[EmailMessage] = []
        self.unknown: set[str] = set()  # addresses that it refuses
        self.answers: dict[str, str] = {}  # what it answers to a command instead, such as {"RCPT": "450 4.2.0 Later"}
        self._controller: Controller | None = None

    async def handle_MAIL(self, server: Any, session: Any, envelope: Any, address: str, options: list[str]) -> str:
        if "MAIL" in self.answers:
            return self.answers["MAIL"]
        envelope.mail_from = address
        return "250 OK"

    async def handle_RCPT(self, server: Any, session: Any, envelope: Any, address: str, options: list[str]) -> str:
        if "RCPT" in self.answers:
            return self.answers["RCPT"]
        if address in self.unknown:
            return f"550 5.1.1 <{address}>: User unknown"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server: Any, session: Any, envelope: Any) -> str:
        if "DATA" in self.answers:
            return self.answers["DATA"]
        mail = message_from_bytes(envelope.content, policy=policy.default)
        assert isinstance(mail, EmailMessage)
        self.mails.append(mail)
        return "250 Taken"

    def start(self, **options: Any) -> None:
        """Begin to answer; `options` are aiosmtpd's, such as tls_context, require_starttls and authenticator."""
        self._controller = Controller(self, hostname="127.0.0.1", port=self.port, **options)
        self._controller.start()

    def stop(self) -> None:
        """Go down: connections are refused."""
        if self._controller is not None:
            self._controller.stop()
            self._controller = None


@pytest.fixture
def smtp(settings: Any) -> Iterator[Mailbox]:
    """Send the mails of this test through a real server, which is up."""
    mailbox = Mailbox()
    settings.MAILERS = {"default": configure_mailer(f"smtp://127.0.0.1:{mailbox.port}")}
    mailbox.start()
    yield mailbox
    mailbox.stop()
