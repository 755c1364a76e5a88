"""An e-mail as a mail program saves it (.eml), read as whoever received it sees it."""

from __future__ import annotations

import codecs
import re
from contextlib import suppress
from dataclasses import replace
from email import message_from_bytes
from email.errors import MessageError

from tequio.paper import text
from tequio.paper.package import Unreadable
from tequio.paper.text import Document, Remark

_HEADER = re.compile(rb"[A-Za-z][\w-]{1,60}:")
_MIME = re.compile(rb"^(?:mime-version: *1\.0|content-type: *(?:text|multipart)/)", re.IGNORECASE | re.MULTILINE)


def is_saved_mail(data: bytes) -> bool:
    """Tell a saved message from a pasted one: its headers say how it is encoded."""
    return bool(_HEADER.match(data) and _MIME.search(re.split(rb"\n\r?\n", data, maxsplit=1)[0]))


def read_mail(data: bytes) -> Document:
    """Read the plain text of a message, and remark what is attached. Raises Unreadable, and nothing else."""
    try:
        parts = [part for part in message_from_bytes(data).walk() if not part.is_multipart()]
        bodies = [part for part in parts if not part.get_filename()]
        plain = [
            _as_utf8(body, part.get_content_charset("utf-8"))
            for part in bodies
            if part.get_content_type() == "text/plain" and isinstance(body := part.get_payload(decode=True), bytes)
        ]
    except (MessageError, RecursionError, ValueError, TypeError) as error:
        raise Unreadable("broken") from error
    if not plain:
        raise Unreadable("unknown")
    attached = len(parts) - len(bodies)
    remarks = (Remark("embedded-not-read", 1, {"count": attached}),) if attached else ()
    return replace(text.read(b"\n\n".join(plain)), remarks=remarks)


def _as_utf8(body: bytes, charset: str) -> bytes:
    """Return a text in UTF-8; as it is, to be guessed, where its label is wrong. Latin-1 means that of Windows."""
    with suppress(LookupError, ValueError):
        return body.decode("cp1252" if codecs.lookup(charset).name == "iso8859-1" else charset).encode()
    return body
