"""What was brought from the web, made fit to show: cleaned and searched for personal data, as any upload."""

from __future__ import annotations

import base64
import io
import re
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from urllib.parse import urlsplit

from PIL import Image

from tequio.files import publiccopy, screening, sniff, storage
from tequio.files.publiccopy import webpage
from tequio.files.queries import Cleaned
from tequio.files.screening.finding import WHOLE
from tequio.files.screening.texts import Look
from tequio.files.sniff import names
from tequio.files.vocab import Cause
from tequio.kit.crawl import Brought
from tequio.kit.policy import Refused
from tequio.kit.reach import Unreached

MOST_PICTURES, PICTURES_BYTES, PICTURE_PIXELS = 20, 8_000_000, 16_000_000
FEWEST_WORDS, WORDS_OF_A_DOOR = 15, 80
_BEGINNINGS = {b"%PDF-": "pdf", b"\xff\xd8\xff": "jpg", b"\x89PNG": "png", b"RIFF": "webp"}


def clean_brought(brought: Brought, bring_picture: Callable[[str], bytes], caption: str) -> Cleaned:
    """Return the copy that may be shown. Raises Unreached: large, empty, closed, kind or unreadable."""
    if not _is_webpage(brought):
        return _clean_document(brought)
    pictures, look = _Pictures(bring_picture), Look()
    reading = webpage.read_webpage(brought, pictures.embed)
    count = sum(len(line.split()) for line in reading.lines)
    if reading.asks_password and count < WORDS_OF_A_DOOR:
        raise Unreached("closed")
    if count < FEWEST_WORDS and not pictures.size:
        raise Unreached("empty")
    look.read(reading.lines, 1)
    cause = Cause.PERSONAL if look.is_private else ""
    return Cleaned(webpage.write_webpage(reading, caption), "text/html", "html", cause, pictures.missing)


def read_page_words(brought: Brought) -> set[str] | None:
    """Return the longer words of a page; None of what is no page."""
    if not _is_webpage(brought):
        return None
    return set(re.findall(r"[^\W\d]{5,30}", " ".join(webpage.read_webpage(brought, lambda _url: "").lines).lower()))


def _tell_by_beginning(body: bytes) -> str:
    return next((kind for start, kind in _BEGINNINGS.items() if body.startswith(start)), "")


def _is_webpage(brought: Brought) -> bool:
    if brought.media_type in ("text/html", "application/xhtml+xml"):
        return not _tell_by_beginning(brought.body)
    return brought.body[:1000].lstrip().lower().startswith((b"<!doctype html", b"<html"))


def _clean_document(brought: Brought) -> Cleaned:
    if not brought.body:
        raise Unreached("empty")
    named = _tell_by_beginning(brought.body) or names.extension(urlsplit(brought.url).path)
    if not (kind := sniff.KINDS.get(named) or sniff.BY_MEDIA_TYPE.get(brought.media_type)):
        raise Unreached("kind")
    with storage.incoming() as received:
        received.write(brought.body)
        received.flush()
        try:
            sniff.identify(f"copia.{kind.extension}", received.file)
            found, body = publiccopy.make_screened(kind, received.file, screening.screen(kind, received.path, WHOLE))
        except Refused as refusal:
            raise Unreached("unreadable") from refusal
    return Cleaned(body, kind.media_type, kind.extension, found.cause, sum(map(len, found.left_out.values())))


@dataclass
class _Pictures:
    """The pictures of one page. One that stands there twice is brought once, and weighs twice."""

    bring: Callable[[str], bytes]
    known: dict[str, str] = field(default_factory=dict)
    size: int = 0
    missing: int = 0

    def embed(self, url: str) -> str:
        if url not in self.known and len(self.known) < MOST_PICTURES:
            self.known[url] = ""
            with suppress(Unreached, Refused, ValueError, OSError, Image.DecompressionBombError):
                self.known[url] = self._paint_again(url)
        written = self.known.get(url, "")
        if not written or self.size + len(written) > PICTURES_BYTES:
            self.missing += 1
            return ""
        self.size += len(written)
        return written

    def _paint_again(self, url: str) -> str:
        body = base64.b64decode(url.partition(",")[2]) if url.startswith("data:") else self.bring(url)
        with Image.open(io.BytesIO(body), formats=["JPEG", "PNG", "WEBP"]) as picture:
            if picture.width * picture.height > PICTURE_PIXELS:
                return ""
        kind = sniff.KINDS[_tell_by_beginning(body)]
        return f"data:{kind.media_type};base64,{base64.b64encode(publiccopy.make(kind, io.BytesIO(body))).decode()}"
