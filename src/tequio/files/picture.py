"""Pictures made for a telephone: a scanned page or a pasted photo as a JPEG, and a logo as small as it is shown."""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from io import BytesIO

import pikepdf
from PIL import Image

from tequio.files import queries
from tequio.files.models import Blob, File
from tequio.files.publiccopy.blackout import black_out_picture
from tequio.files.screening.scans import FORMATS
from tequio.kit.policy import Refused
from tequio.paper.package import Package, Unreadable
from tequio.paper.pdfpage import render_page
from tequio.paper.pdfs.boxes import Box, paint_pages

SIDE = 2000  # pixels: a letter sheet at 180 dpi
LOGO_BOX, LOGO_BYTES = (224, 80), 4000  # twice what the header shows, and its share of a first visit
_UNPAINTED = (OSError, ValueError, SyntaxError, EOFError, Unreadable, Image.DecompressionBombError)


@lru_cache(maxsize=256)  # by the blob's hash
def render_logo(blob: Blob) -> bytes | None:
    """Return a picture as a WebP that fits the header, with its transparency; None if it cannot be painted."""
    try:
        with queries.open(blob) as stored, Image.open(stored, formats=FORMATS) as picture:
            picture.thumbnail((SIDE, SIDE))
            layer = _convert_to_colour(picture)
    except OSError, ValueError, SyntaxError, EOFError, Image.DecompressionBombError:
        return None
    layer.thumbnail(LOGO_BOX)
    for quality in (90, 70, 50, 30):
        layer.save(written := BytesIO(), "WEBP", quality=quality, alpha_quality=quality)
        if written.tell() <= LOGO_BYTES:
            break
    return written.getvalue()


def _convert_to_colour(picture: Image.Image) -> Image.Image:
    """Converting sixteen bits of grey at once would clip them to white."""
    return (picture.point(lambda grey: grey / 256) if picture.mode == "I;16" else picture).convert("RGBA")


def render_scan(file: File, scan: str) -> bytes | None:
    """Return one of `Screening.scans` as it stands in the public copy; None if it cannot be painted."""
    try:
        return _write_jpeg(_read_scan(file, scan))
    except _UNPAINTED:
        return None


def list_pages(file: File) -> list[str]:
    """Return where a file can be blacked out: every page of a PDF, else its scans and photos."""
    if file.public_copy.media_type != "application/pdf":
        return ["1"] if file.is_picture else queries.list_scans(file)
    try:
        with queries.hold_path(file.public_copy) as path, pikepdf.open(path) as pdf:
            return [str(number) for number in range(1, len(pdf.pages) + 1)]
    except FileNotFoundError, pikepdf.PikepdfError:
        return []


def render_boxed(file: File, page: str, boxes: Sequence[Box]) -> bytes | None:
    """Return a page as a copy with those black boxes shows it; None if it cannot be painted."""
    try:
        copy = queries.read_unboxed(file)
        if file.public_copy.media_type == "application/pdf":
            return paint_pages(copy, {int(page): boxes})[int(page)][0]
        whole = copy if file.is_picture else Package(copy).read(page)
        return _write_jpeg(black_out_picture(whole, boxes) if boxes else whole)
    except (*_UNPAINTED, Refused):
        return None


def _write_jpeg(content: bytes) -> bytes:
    with Image.open(BytesIO(content), formats=FORMATS) as picture:
        picture.thumbnail((SIDE, SIDE))
        layer = _convert_to_colour(picture)
    sheet, written = Image.new("RGB", layer.size, "silver"), BytesIO()  # shows black ink and white ink
    sheet.paste(layer, mask=layer)
    sheet.save(written, "JPEG", quality=80)
    return written.getvalue()


def _read_scan(file: File, scan: str) -> bytes:
    with queries.hold_path(file.public_copy) as path:
        if file.public_copy.media_type == "application/pdf":
            return render_page(path, int(scan), SIDE)
        return path.read_bytes() if file.is_picture else Package(path.read_bytes()).read(scan)
