"""A logo for a place, and the pictures that a paper begins with."""

from __future__ import annotations

from datetime import datetime
from io import BytesIO
from typing import Any

import pikepdf
from django.core.files.uploadedfile import SimpleUploadedFile
from PIL import Image

from tequio.people import actions


def draw_logo(size: tuple[int, int] = (40, 20)) -> SimpleUploadedFile:
    Image.new("RGB", size, "teal").save(drawn := BytesIO(), "PNG")
    return SimpleUploadedFile("logo.png", drawn.getvalue())


def set_logo(place: Any, actor: Any, at: datetime) -> None:
    told = {"motto": "Para todos", "official_url": "", "logo_alt": "Escudo", "forget_logo": False}
    actions.change_image(jurisdiction=place, upload=draw_logo(), **told, actor=actor, at=at)
    place.refresh_from_db()


def list_pictures(pdf: bytes) -> list[tuple[int, int]]:
    """Return the size of each picture in a PDF."""
    with pikepdf.open(BytesIO(pdf)) as opened:
        streams = (one for one in opened.objects if isinstance(one, pikepdf.Stream))
        return sorted({(int(one.Width), int(one.Height)) for one in streams if one.get("/Subtype") == "/Image"})
