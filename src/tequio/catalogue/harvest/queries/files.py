"""Every way in which the rows of a version are had."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from django.conf import settings

from tequio.catalogue.harvest.vocab import FORMATS, Format
from tequio.catalogue.models import Distribution, Version
from tequio.catalogue.reading.queries.versions import fits_workbook
from tequio.catalogue.reading.vocab import JSON, MARKED_CSV, XLSX
from tequio.catalogue.vocab import Shape
from tequio.kit.route import address_of


@dataclass(frozen=True)
class File:
    """A file or a service, at an absolute address. Only of a stored file are size and hash known beforehand.

    `key` is its kind in `FORMATS`, and tells it from the others of its version.
    """

    key: str
    format: Format
    url: str
    size: int | None = None
    sha256: str = ""


def list_files(version: Version, stored: Iterable[Distribution], *, width: int, has_map: bool) -> list[File]:
    """Return all that a version of so many columns offers, first its CSV; no query."""
    known = {one.shape: (one.size, one.sha256) for one in stored}
    sheet = XLSX if fits_workbook(version, width=width, size=known[Shape.CSV][0]) else MARKED_CSV
    below = settings.BASE_URL + version.get_absolute_url()
    urls = {key: f"{below}datos.{key}" for key in ("csv", "parquet", JSON, sheet, *["geojson", "shp.zip"] * has_map)}
    if has_map:
        urls["layer"] = settings.BASE_URL + address_of("catalogue:layer", *version.address[:2])
        urls["tiles"] = f"{below}teselas.json"
    urls["dictionary"] = f"{below}diccionario.csv"
    return [File(key, FORMATS[key], url, *known.get(key, (None, ""))) for key, url in urls.items()]
