"""What was brought from the web, made fit to show: cleaned and searched for personal data, as any upload."""

from __future__ import annotations

import base64
import io
import re
from codecs import BOM_UTF8
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from urllib.parse import urldefrag, urlsplit

from PIL import Image

from tequio.files import publiccopy, screening, sniff, storage
from tequio.files.publiccopy import webpage
from tequio.files.queries import Cleaned, Gist
from tequio.files.screening.finding import WHOLE
from tequio.files.screening.scans import find_scans
from tequio.files.screening.texts import Look
from tequio.files.sniff import names
from tequio.files.vocab import Cause
from tequio.kit.crawl import Brought
from tequio.kit.policy import Refused
from tequio.kit.reach import Unreached

MOST_PICTURES, PICTURES_BYTES, PICTURE_PIXELS = 20, 8_000_000, 16_000_000
FEWEST_WORDS, WORDS_OF_A_DOOR, PIXELS_OF_A_LOGO = 15, 80, 512 * 512
_BEGINNINGS = {b"%PDF-": "pdf", b"\xff\xd8\xff": "jpg", b"\x89PNG": "png", b"RIFF": "webp"}
_OTHER_FILES = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0", b"Rar!", b"\x1f\x8b", b"GIF8")  # ZIP, old Office, RAR, gzip, GIF
_WORD = re.compile(r"[^\W\d]{5,30}")
_ICON = re.compile(r"data:image/(svg|gif)|[^?#]*\.(svg|gif|ico)($|[?#])", re.IGNORECASE)


def clean_brought(brought: Brought, bring_picture: Callable[[str], bytes], caption: str) -> Cleaned:
    """Return the copy that may be shown. Raises Unreached: large, empty, closed, kind or unreadable."""
    if not _is_webpage(brought):
        return _clean_document(brought)
    pictures, look = _Pictures(bring_picture), Look()
    reading = webpage.read_webpage(brought, pictures.embed)
    count = reading.count_words()
    if reading.asks_password and count < WORDS_OF_A_DOOR:
        raise Unreached("closed")
    is_pictured = pictures.largest > (PIXELS_OF_A_LOGO if reading.has_scripts else 0)
    if count < FEWEST_WORDS and reading.excuses < WORDS_OF_A_DOOR and not is_pictured:
        raise Unreached("empty")
    look.read(reading.lines, 1)
    cause = Cause.PERSONAL if look.is_private else ""
    return Cleaned(webpage.write_webpage(reading, caption), "text/html", "html", cause, pictures.missing)


def read_gist(brought: Brought) -> Gist | None:
    """Return what a page is known by; None of what is no page."""
    if not _is_webpage(brought):
        return None
    reading = webpage.read_webpage(brought, lambda _url: "")
    words, around = (set(_WORD.findall(one.lower())) for one in (" ".join(reading.lines), "".join(reading.around)))
    count = reading.count_words()
    onward = reading.refresh if count < WORDS_OF_A_DOOR else ""
    if not onward and count < FEWEST_WORDS and len(set(reading.frames)) == 1:
        onward = reading.frames[0]
    return Gist(words, words - around, "" if urldefrag(onward).url == urldefrag(brought.url).url else onward)


def _cut_beginning(body: bytes) -> bytes:
    return body[:1000].removeprefix(BOM_UTF8).lstrip()


def _tell_by_beginning(body: bytes) -> str:
    return next((kind for start, kind in _BEGINNINGS.items() if _cut_beginning(body).startswith(start)), "")


def _is_webpage(brought: Brought) -> bool:
    """Go by its bytes first: a program that sends a file often calls it a page."""
    start = _cut_beginning(brought.body)
    if start.lower().startswith((b"<!doctype html", b"<html")):
        return True
    is_file = start.startswith((*_BEGINNINGS, *_OTHER_FILES)) or names.extension(brought.name) in sniff.KINDS
    return not is_file and brought.media_type in ("text/html", "application/xhtml+xml")


def _clean_document(brought: Brought) -> Cleaned:
    if not brought.body:
        raise Unreached("empty")
    named = (
        _tell_by_beginning(brought.body) or names.extension(brought.name) or names.extension(urlsplit(brought.url).path)
    )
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
    cause = found.cause or (Cause.UNREAD if find_scans(kind, body) else "")
    return Cleaned(
        body, kind.copy_kind.media_type, kind.copy_kind.extension, cause, sum(map(len, found.left_out.values()))
    )


@dataclass
class _Pictures:
    """The pictures of one page. One that stands there twice is brought once, and weighs twice."""

    bring: Callable[[str], bytes]
    known: dict[str, str] = field(default_factory=dict)
    size: int = 0
    missing: int = 0
    largest: int = 0  # pixels

    def embed(self, url: str) -> str:
        if url not in self.known and len(self.known) < MOST_PICTURES and not _ICON.match(url):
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
            self.largest = max(self.largest, picture.width * picture.height)
        kind = sniff.KINDS[_tell_by_beginning(body)]
        return f"data:{kind.media_type};base64,{base64.b64encode(publiccopy.make(kind, io.BytesIO(body))).decode()}"
