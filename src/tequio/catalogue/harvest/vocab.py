"""The words of harvesting: formats as catalogues call them."""

from __future__ import annotations

from typing import Any, NamedTuple

from django.utils.translation import gettext_lazy as _

from tequio.catalogue.reading.vocab import FILES, JSON, MARKED_CSV, XLSX
from tequio.catalogue.vocab import MEDIA_TYPES, Shape


class Format(NamedTuple):
    """A kind of file. `code` is the format in upper case; a service is asked, not downloaded."""

    name: Any
    serves: Any
    code: str
    media_type: str
    is_service: bool = False


FORMATS = {
    "csv": Format(*FILES["csv"], "CSV", MEDIA_TYPES[Shape.CSV]),
    "parquet": Format(*FILES["parquet"], "PARQUET", MEDIA_TYPES[Shape.PARQUET]),
    JSON: Format(*FILES[JSON], "JSON", "application/json"),
    XLSX: Format(*FILES[XLSX], "XLSX", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"),
    MARKED_CSV: Format(*FILES[MARKED_CSV], "CSV", "text/csv"),
    "geojson": Format("GeoJSON", _("For maps: each row with its place."), "GEOJSON", "application/geo+json"),
    "dictionary": Format(_("Data dictionary"), _("What each column means."), "CSV", "text/csv"),
}
