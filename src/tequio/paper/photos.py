"""A photograph as a paper holds it: upright, no larger than print needs, and with nothing of its camera."""

from __future__ import annotations

from io import BytesIO

from PIL import Image, ImageOps

from tequio.paper.writing import Photo

_MOST_PIXELS = 1_280  # of its longer side: 250 to the inch where it stands alone
_THUMBNAIL, _MOST_OPENED = 480, 60_000_000  # pixels of its longer side, and of all of it


def scale_photo(photo: Photo) -> bytes:
    """Return it as a JPEG; what is transparent becomes white."""
    return _scale_picture(photo.image, _MOST_PIXELS)


def _scale_picture(image: bytes, most: int) -> bytes:
    with Image.open(BytesIO(image), formats=("JPEG", "PNG", "WEBP")) as opened:
        share = min(1, most / max(opened.size))
        opened.draft(None, (max(1, int(opened.width * share)), max(1, int(opened.height * share))))
        picture = ImageOps.exif_transpose(opened).convert("RGBA" if opened.has_transparency_data else "RGB")
    picture.thumbnail((most, most), Image.Resampling.HAMMING)
    ground, held = Image.new("RGB", picture.size, "white"), BytesIO()
    ground.paste(picture, mask=picture if picture.mode == "RGBA" else None)
    ground.save(held, "JPEG", quality=82)
    return held.getvalue()


def measure_picture(picture: bytes) -> tuple[int, int]:
    """Return its width and its height, in pixels."""
    with Image.open(BytesIO(picture)) as opened:
        return opened.size


def draw_thumbnail(picture: bytes) -> bytes:
    """Return a small JPEG of a picture that nobody has checked; nothing if it is damaged or too large to open."""
    try:
        with Image.open(BytesIO(picture), formats=("JPEG", "PNG", "WEBP")) as opened:
            is_sane = opened.width * opened.height <= _MOST_OPENED
        return _scale_picture(picture, _THUMBNAIL) if is_sane else b""
    except OSError, ValueError, SyntaxError, Image.DecompressionBombError, Image.DecompressionBombWarning:
        return b""
