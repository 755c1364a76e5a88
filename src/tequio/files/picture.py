"""A scanned page or a pasted photo as a JPEG, which a telephone shows without opening the document."""

from __future__ import annotations

from io import BytesIO

from PIL import Image

from tequio.files import queries
from tequio.files.models import File
from tequio.files.screening.scans import FORMATS
from tequio.paper.package import Package, Unreadable
from tequio.paper.pdfpage import render_page

SIDE = 2000  # pixels: a letter sheet at 180 dpi


def render_scan(file: File, scan: str) -> bytes | None:
    """Return one of `Screening.scans` as it stands in the public copy; None if it cannot be painted."""
    try:
        with Image.open(BytesIO(_read_scan(file, scan)), formats=FORMATS) as picture:
            picture.thumbnail((SIDE, SIDE))
            # Converting sixteen bits of grey would clip them to white.
            layer = (picture.point(lambda grey: grey / 256) if picture.mode == "I;16" else picture).convert("RGBA")
    except (OSError, ValueError, SyntaxError, EOFError, Unreadable, Image.DecompressionBombError):
        return None
    sheet, written = Image.new("RGB", layer.size, "silver"), BytesIO()  # shows black ink and white ink
    sheet.paste(layer, mask=layer)
    sheet.save(written, "JPEG", quality=80)
    return written.getvalue()


def _read_scan(file: File, scan: str) -> bytes:
    with queries.hold_path(file.public_copy) as path:
        if file.public_copy.media_type == "application/pdf":
            return render_page(path, int(scan), SIDE)
        return path.read_bytes() if file.is_picture else Package(path.read_bytes()).read(scan)
