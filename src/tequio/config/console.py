"""The demo's mail. Hundreds go to its invented people: printed, they would push the logins off the terminal."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from email.utils import parseaddr
from pathlib import Path

from django.conf import settings
from django.core.mail import EmailMessage
from django.core.mail.backends import console


def locate_mails() -> Path:
    """Return the file of the mails that are not printed."""
    return Path(settings.HOME) / "correos.txt"


class EmailBackend(console.EmailBackend):
    """Appends to a file what goes to addresses that end in `.example`, and prints the rest."""

    def send_messages(self, email_messages: Sequence[EmailMessage]) -> int:
        """Write each where it belongs."""
        with locate_mails().open("a", encoding="utf-8") as file:
            for one in email_messages:
                is_invented = all(parseaddr(to)[1].endswith(".example") for to in one.recipients())
                self.stream = file if is_invented else sys.stdout
                super().send_messages([one])
        return len(email_messages)
