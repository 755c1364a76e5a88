"""Secrets of second steps and of links, sealed with keys that are made from the site's secret key.

What an old secret key sealed opens as long as that key is among SECRET_KEY_FALLBACKS; `renew` seals it anew.
"""

from __future__ import annotations

import base64
from datetime import datetime, timedelta
from typing import Any

from cryptography.fernet import Fernet, InvalidToken, MultiFernet
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF
from django.conf import settings
from django.utils.translation import gettext_lazy as _

from tequio.kit.policy import Denied
from tequio.people.vocab import Seal

_SEALED = "sealed:"  # what was kept before secrets were sealed has no such beginning
_LINKS = b"tequio link v1"

_LOST = _(
    "Your two-step verification cannot be checked, because this site lost the key that it needs. It is not your "
    "fault: write to %(contact)s, who manages the site, and ask to be let in again."
)


def seal(text: str) -> str:
    """Seal a secret."""
    return _SEALED + _make_ciphers()[0].encrypt(text.encode()).decode()


def unseal(text: str) -> str:
    """Open a sealed secret; one from before they were sealed is returned as it is.

    Raises Denied, with what to do, if no key opens it: a site was restored without its secret key.
    """
    if not text.startswith(_SEALED):
        return text
    try:
        return MultiFernet(_make_ciphers()).decrypt(text.removeprefix(_SEALED).encode()).decode()
    except InvalidToken:
        raise Denied(_LOST % {"contact": settings.CONTACT_EMAIL}) from None


def seal_link(text: str, at: datetime) -> str:
    """Seal a text as the secret of a link."""
    return _make_ciphers(_LINKS)[0].encrypt_at_time(text.encode(), int(at.timestamp())).decode().rstrip("=")


def open_link(token: str, at: datetime, lasts: timedelta) -> str:
    """Return what the secret of a link holds; nothing if it is not ours, or is over."""
    padded = (token + "=" * (-len(token) % 4)).encode()
    try:
        ciphers = MultiFernet(_make_ciphers(_LINKS))
        return ciphers.decrypt_at_time(padded, int(lasts.total_seconds()), int(at.timestamp())).decode()
    except InvalidToken:
        return ""


def find_seal(data: dict[str, Any]) -> Seal:
    """Tell which key opens all that is sealed among the data of a second step."""
    present, *old = _make_ciphers()
    sealed = [one.removeprefix(_SEALED).encode() for one in _list_texts(data) if one.startswith(_SEALED)]
    if all(_opens(present, one) for one in sealed):
        return Seal.PRESENT
    return Seal.OLD if all(any(_opens(key, one) for key in (present, *old)) for one in sealed) else Seal.LOST


def renew(data: dict[str, Any]) -> dict[str, Any]:
    """Return the same data, sealed with the present key."""
    return {name: _renew_value(value) for name, value in data.items()}


def _renew_value(value: Any) -> Any:
    if isinstance(value, list):
        return [_renew_value(one) for one in value]
    return seal(unseal(value)) if isinstance(value, str) and value.startswith(_SEALED) else value


def _list_texts(data: dict[str, Any]) -> list[str]:
    values = [one for value in data.values() for one in (value if isinstance(value, list) else [value])]
    return [one for one in values if isinstance(one, str)]


def _opens(key: Fernet, sealed: bytes) -> bool:
    try:
        key.decrypt(sealed)
    except InvalidToken:
        return False
    return True


def _make_ciphers(purpose: bytes = b"tequio second step v1") -> list[Fernet]:
    keys = [settings.SECRET_KEY, *settings.SECRET_KEY_FALLBACKS]
    return [Fernet(base64.urlsafe_b64encode(_derive_key(str(key), purpose))) for key in keys]


def _derive_key(key: str, purpose: bytes) -> bytes:
    return HKDF(SHA256(), 32, salt=None, info=purpose).derive(key.encode())
