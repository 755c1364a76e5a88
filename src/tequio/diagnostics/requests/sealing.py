"""An export on its way to a worker, which may be another machine: sealed piece by piece, under a key of its own."""

from __future__ import annotations

import json
from base64 import urlsafe_b64encode
from collections.abc import Iterable, Iterator
from dataclasses import asdict
from typing import IO

from cryptography.fernet import Fernet, InvalidToken
from django.utils.crypto import salted_hmac

from tequio.diagnostics.requests.vocab import Matching

_PIECE = 1 << 18


def seal_pieces(salt: str, file: IO[bytes]) -> Iterator[bytes]:
    """Yield a sealed line for each piece of a file, and an empty one for its end."""
    cipher = _derive_cipher(salt)
    while piece := file.read(_PIECE):
        yield cipher.encrypt(piece) + b"\n"
    yield cipher.encrypt(b"")


def open_pieces(salt: str, lines: Iterable[bytes]) -> Iterator[bytes]:
    """Yield the pieces again. Raises InvalidToken under another key, and for a file that was cut."""
    cipher = _derive_cipher(salt)
    for line in lines:
        if not (piece := cipher.decrypt(line.strip())):
            return
        yield piece
    raise InvalidToken


def seal_matching(salt: str, matching: Matching | None) -> str:
    """Seal a question or its answer under the key of their file: a heading may hold anything."""
    return _derive_cipher(salt).encrypt(json.dumps(asdict(matching)).encode()).decode() if salt and matching else ""


def open_matching(salt: str, sealed: str) -> Matching | None:
    """Return it again; None if there is none, or the site has another key."""
    try:
        return Matching(**json.loads(_derive_cipher(salt).decrypt(sealed)))
    except InvalidToken:
        return None


def _derive_cipher(salt: str) -> Fernet:
    return Fernet(urlsafe_b64encode(salted_hmac("tequio.requests", salt, algorithm="sha256").digest()))
