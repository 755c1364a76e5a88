"""The name of a form, in its hidden field, and the seal upon what was sent with it."""

from __future__ import annotations

import base64
import json
import secrets
import zlib
from dataclasses import dataclass
from typing import Any

from cryptography.fernet import Fernet, InvalidToken, MultiFernet
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF
from django.conf import settings
from django.core.signing import BadSignature, Signer

_SALT = "tequio.sendings"
_ON_ANSWER = "answer-"


@dataclass(frozen=True)
class Form:
    """A form as it was shown once: its random name, the account that saw it, and the office for which it acted."""

    name: str
    account: int | None = None
    office: str = ""

    @property
    def is_on_answer(self) -> bool:
        """Tell whether it stood on the answer to another form: whoever sends it has seen what that one did."""
        return self.name.startswith(_ON_ANSWER)


def sign_form(account: int | None, office: str, *, is_on_answer: bool = False) -> str:
    """Give a form that is about to be shown its name, so that nobody else can make one."""
    name = (_ON_ANSWER if is_on_answer else "") + secrets.token_urlsafe(12)
    return Signer(salt=_SALT).sign(f"{name}.{account or ''}.{office}")


def read_signed(signed: str) -> Form | None:
    """Return the form that a hidden field names; None if we did not write it."""
    try:
        name, account, office = Signer(salt=_SALT).unsign(signed).split(".")
    except BadSignature:
        return None
    return Form(name, int(account) if account else None, office)


def seal_content(name: str, about: dict[str, Any], body: bytes = b"") -> bytes:
    """Seal what belongs to a form, so that it opens with the form's name and the secret key."""
    plain = json.dumps(about).encode() + b"\n" + body
    return _make_cipher(name).encrypt(zlib.compress(plain))


def open_content(name: str, sealed: bytes | memoryview) -> tuple[dict[str, Any], bytes] | None:
    """Open what was sealed for a form; None if its name is another, or the secret key was lost."""
    try:
        plain = zlib.decompress(_make_cipher(name).decrypt(bytes(sealed)))
    except InvalidToken:
        return None
    about, _end, body = plain.partition(b"\n")
    return json.loads(about), body


def _make_cipher(name: str) -> MultiFernet:
    keys = [settings.SECRET_KEY, *settings.SECRET_KEY_FALLBACKS]
    return MultiFernet([Fernet(base64.urlsafe_b64encode(_derive_key(str(key), name))) for key in keys])


def _derive_key(key: str, name: str) -> bytes:
    return HKDF(SHA256(), 32, salt=name.encode(), info=b"tequio sending v1").derive(key.encode())
