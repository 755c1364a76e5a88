"""What a mail server means when it refuses: that an address takes no mail, or anything else.

Only the answer to RCPT is about an address, and not every one: Postfix also refuses the sender there.
"""

from __future__ import annotations

import re
from smtplib import SMTPException, SMTPRecipientsRefused, SMTPResponseException

_CODES = re.compile(r"\d{3}(?: #?(\d\.\d{1,3}\.\d{1,3})\b)?")
# RFC 3463 and 7505: no such mailbox, no such domain, bad syntax, moved, a domain without mail, disabled.
_DEAD = {"5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1"}
_NO_USER = re.compile(r"(?:no such|unknown) (?:user|mailbox|recipient)|user unknown")
_OF_SENDER = re.compile(r"sender|remitente|from address|mail from|send ?as|authenti")
_OTHER_ADDRESS = re.compile(r"<[^<>@]+@[^<>]+>")


class AddressRefused(SMTPException):
    """The mail server says for good that an address takes no mail."""

    @property
    def code(self) -> str:
        """Return the codes of the answer, such as `550 5.1.1`."""
        return found[0] if (found := _CODES.match(str(self))) else ""


def format_refusal(refusal: SMTPException) -> str:
    """Return the server's answer in one line, its codes first."""
    answer: bytes | str
    if isinstance(refusal, SMTPRecipientsRefused):
        ((code, answer),) = refusal.recipients.values()
    elif isinstance(refusal, SMTPResponseException):
        code, answer = refusal.smtp_code, refusal.smtp_error
    else:
        return str(refusal)
    text = answer.decode(errors="replace") if isinstance(answer, bytes) else answer
    return "".join(one if one.isprintable() else " " for one in f"{code} {text}")


def refuses_address(refusal: SMTPException) -> bool:
    """Tell whether a refusal of a mail to one address is for good, and about that address."""
    if not isinstance(refusal, SMTPRecipientsRefused):
        return False
    (address,) = refusal.recipients
    text = format_refusal(refusal).lower().replace(address.lower(), "")
    codes = _CODES.match(text)
    if not codes or not text.startswith("5") or _OF_SENDER.search(text) or _OTHER_ADDRESS.search(text):
        return False
    if codes[1] == "5.4.1":  # Microsoft 365 says so of an unknown address, and also where it does not relay
        return "recipient address rejected" in text
    return codes[1] in _DEAD if codes[1] else codes[0] == "550" and bool(_NO_USER.search(text))
