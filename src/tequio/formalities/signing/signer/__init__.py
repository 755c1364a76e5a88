"""Signatures inside a PDF (PAdES). pyHanko takes long to import, so only whoever signs pays for it (decision 0027)."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime
from typing import Any


@dataclass(frozen=True)
class Credential:
    """A certificate (DER) with its opened key. It lives in the memory of one request, and shows nothing if printed."""

    certificate: bytes = field(repr=False)
    key: Any = field(repr=False)
    chain: tuple[bytes, ...] = field(default=(), repr=False)


@dataclass(frozen=True)
class Checked:
    """What a signature that verifies says of its certificate. `is_trusted`: it leads to one that this site trusts."""

    holder: str
    issuer: str
    serial: str
    sha256: str
    is_trusted: bool


def open_credential(certificate: bytes, key: bytes, password: str, *, at: datetime) -> Credential:
    """Open a certificate and its key, as people bring them. Raises Refused, beside the field that is to blame."""
    from tequio.formalities.signing.signer import keys

    return keys.read_credential(certificate, key, password, at=at)


def add_signature(pdf: bytes, credential: Credential, *, number: int, title: str) -> bytes:
    """Return the same bytes, and after them the signature of a line."""
    from tequio.formalities.signing.signer import pades

    return pades.sign_pdf(pdf, credential, number=number, title=title)


def check_signature(before: bytes, after: bytes, *, at: datetime) -> Checked:
    """Read the one signature that was added to a PDF. Raises Refused unless it verifies and nothing else changed."""
    from tequio.formalities.signing.signer import changes, pades

    return pades.verify_field(after, changes.find_added_field(before, after), at=at)
