"""The package for the national platform (datos.gob.mx): a version's CSV, dictionary, Shapefile and metadata."""

from __future__ import annotations

import zipfile
from collections.abc import Callable, Generator
from contextlib import ExitStack, closing
from functools import partial
from pathlib import Path
from typing import IO, Any, BinaryIO, NamedTuple, cast
from zoneinfo import ZoneInfo

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.catalogue.maps.queries import find_layer
from tequio.catalogue.maps.queries.shapefiles import explain_too_large, name_files, provide_shapefile
from tequio.catalogue.models import Distribution, Version
from tequio.catalogue.planning.vocab import PERIODICITY
from tequio.catalogue.queries.copies import open_stored
from tequio.catalogue.reading.queries.dictionary import DICTIONARY, list_dictionary
from tequio.catalogue.vocab import MEDIA_TYPES, Frequency, Shape
from tequio.kit.table import MARK, rows_as_csv
from tequio.tables.store.files import hash_file
from tequio.web.downloads import as_csv
from tequio.web.page import demo_notice

_PIECE = 256 * 1024


class _Resource(NamedTuple):
    """A file that is uploaded; its address here is `datos.<ending>`."""

    ending: str
    media_type: str
    size: int
    sha256: str


class _Outlet:
    """Takes what a ZIP writes, until it is handed on."""

    def __init__(self) -> None:
        self.held: list[bytes] = []

    def write(self, piece: bytes) -> int:
        self.held.append(piece)
        return len(piece)

    def flush(self) -> None:
        """Wait for `empty`."""

    def empty(self) -> bytes:
        held, self.held = self.held, []
        return b"".join(held)


def name_members(version: Version) -> tuple[str, ...]:
    """Return the names of its rows, its dictionary, their metadata; and of a map's Shapefile and its metadata."""
    tails = (".csv", "_diccionario.csv", "_metadatos.csv", ".shp.zip", "_shp_metadatos.csv")
    return tuple(name_files(version) + one for one in tails)


def _list_metadata(version: Version, resource: _Resource) -> list[tuple[str, Any]]:
    """Return the fields of the guide's “Ficha Técnica del Catálogo Institucional de Datos”, and four of DCAT and SPDX.

    `ds:mbox` is left to whoever uploads: a dataset has no mail here.
    """
    dataset, site = version.dataset, settings.BASE_URL
    below = site + version.get_absolute_url()
    explained = _("Data dictionary: %(url)s") % {"url": f"{below}diccionario.csv"}
    zone, at = ZoneInfo(dataset.jurisdiction.time_zone), version.published_at
    covered = "/".join(day.isoformat() if day else ".." for day in (dataset.covers_from, dataset.covers_to))
    return [
        ("ds:identifier", f"{dataset.jurisdiction.slug}-{dataset.public_id}"),
        ("ds:title", dataset.title),
        ("ds:description", "\n".join(filter(None, (demo_notice(), dataset.description)))),
        ("ds:keyword", ", ".join(dataset.keywords)),
        ("ds:modified", at and at.astimezone(zone).isoformat(timespec="seconds")),
        ("ds:contactPoint", dataset.unit or dataset.institution.name),
        ("ds:mbox", ""),
        ("ds:temporal", covered if dataset.covers_from or dataset.covers_to else ""),
        ("ds:spatial", dataset.territory or dataset.jurisdiction.name),
        ("ds:landingPage", site + dataset.get_absolute_url()),
        ("ds:accrualPeriodicity", PERIODICITY[Frequency(dataset.frequency)]),
        ("rs:title", f"{dataset.title}, v{version.number}"),
        ("rs:description", f"{version.note} {explained}".strip()),
        ("rs:downloadURL", f"{below}datos.{resource.ending}"),
        ("rs:mediaType", resource.media_type),
        ("rs:byteSize", resource.size),
        ("dct:publisher", dataset.institution.name),
        ("dct:license", dataset.licence_url),
        ("dct:provenance", dataset.source),
        ("spdx:checksum", f"sha256:{resource.sha256}"),
    ]


def stream_package(version: Version, read: Callable[[BinaryIO], Any]) -> Generator[bytes]:
    """Return the ZIP piece by piece, in Spanish; what can fail does so here, before the first piece.

    `read` makes of the stored CSV its pieces, with a `close`.
    """
    rows, dictionary, metadata, shapes, about_shapes = name_members(version)
    csv, layer = version.distributions.select_related("blob").get(shape=Shape.CSV), find_layer(version)
    made = {shapes: path} if layer and (path := provide_shapefile(layer)) else {}
    with translation.override("es"):
        small = {
            dictionary: as_csv(DICTIONARY, list_dictionary(version)),
            metadata: _write_sheet(version, _Resource("csv", MEDIA_TYPES[Shape.CSV], csv.size, csv.sha256)),
        }
        for one in made.values():
            told = _Resource("shp.zip", "application/zip", one.stat().st_size, hash_file(one))
            small[about_shapes] = _write_sheet(version, told)
        if layer and not made:
            small["LEEME.txt"] = explain_too_large()
    pieces = _write_zip(csv, read, rows, small, made)
    next(pieces)
    return pieces


def _write_sheet(version: Version, resource: _Resource) -> str:
    """Write the sheet with the mark by which Excel keeps its accents: a person has to complete it."""
    return MARK + rows_as_csv(("campo", "valor"), _list_metadata(version, resource))


def _write_zip(
    csv: Distribution, read: Callable[[BinaryIO], Any], name: str, small: dict[str, str], made: dict[str, Path]
) -> Generator[bytes]:
    outlet = _Outlet()
    with ExitStack() as stack:
        large = {name: stack.enter_context(closing(read(open_stored(csv))))}
        for one, path in made.items():
            large[one] = iter(partial(stack.enter_context(path.open("rb")).read, _PIECE), b"")
        yield b""
        with zipfile.ZipFile(cast("IO[bytes]", outlet), "w", zipfile.ZIP_DEFLATED, compresslevel=1) as package:
            for one, text in small.items():
                with package.open(one, "w") as member:
                    member.write(text.encode())
            for one, pieces in large.items():
                with package.open(one, "w", force_zip64=csv.size > zipfile.ZIP64_LIMIT // 2) as member:
                    for piece in pieces:
                        member.write(piece)
                        yield outlet.empty()
    yield outlet.empty()
