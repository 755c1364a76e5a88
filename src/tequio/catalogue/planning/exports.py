"""The package for the national platform (datos.gob.mx): a version's CSV, its dictionary and its metadata, as a ZIP."""

from __future__ import annotations

import zipfile
from collections.abc import Callable, Generator
from contextlib import closing
from typing import IO, Any, BinaryIO, cast
from zoneinfo import ZoneInfo

from django.conf import settings
from django.urls import reverse
from django.utils import translation

from tequio.catalogue.models import Distribution, Version
from tequio.catalogue.planning.vocab import PERIODICITY
from tequio.catalogue.queries.copies import open_stored
from tequio.catalogue.reading.queries.dictionary import DICTIONARY, list_dictionary
from tequio.catalogue.vocab import MEDIA_TYPES, Frequency, Shape
from tequio.kit.table import rows_as_csv
from tequio.web.downloads import as_csv
from tequio.web.page import demo_notice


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


def name_package(version: Version) -> str:
    """Return the name of a package without its ending, in ASCII."""
    return f"{version.dataset.slug.replace('-', '_')}_v{version.number}"


def name_members(version: Version) -> tuple[str, str, str]:
    """Return the names of its rows, its dictionary and its metadata."""
    name = name_package(version)
    return f"{name}.csv", f"{name}_diccionario.csv", f"{name}_metadatos.csv"


def list_metadata(version: Version) -> list[tuple[str, Any]]:
    """Return the fields of the guide's “Ficha Técnica del Catálogo Institucional de Datos”, and four of DCAT and SPDX.

    `ds:mbox` is left to whoever uploads: a dataset has no mail here.
    """
    dataset, stored, site = version.dataset, version.distributions.get(shape=Shape.CSV), settings.BASE_URL
    zone, at = ZoneInfo(dataset.jurisdiction.time_zone), version.published_at
    covered = "/".join(day.isoformat() if day else ".." for day in (dataset.covers_from, dataset.covers_to))
    return [
        ("ds:identifier", f"{dataset.jurisdiction.slug}-{dataset.public_id}"),
        ("ds:title", dataset.title),
        ("ds:description", "\n".join(filter(None, (demo_notice(), dataset.description)))),
        ("ds:keyword", ", ".join(dataset.keywords)),
        ("ds:modified", at and at.astimezone(zone).isoformat(timespec="seconds")),
        ("ds:contactPoint", dataset.unit),
        ("ds:mbox", ""),
        ("ds:temporal", covered if dataset.covers_from or dataset.covers_to else ""),
        ("ds:spatial", dataset.territory or dataset.jurisdiction.name),
        ("ds:landingPage", site + dataset.get_absolute_url()),
        ("ds:accrualPeriodicity", PERIODICITY[Frequency(dataset.frequency)]),
        ("rs:title", f"{dataset.title}, v{version.number}"),
        ("rs:description", version.note),
        ("rs:downloadURL", site + reverse("catalogue:download", args=[*version.address, "csv"])),
        ("rs:mediaType", MEDIA_TYPES[Shape.CSV]),
        ("rs:byteSize", stored.size),
        ("dct:publisher", dataset.institution.name),
        ("dct:license", dataset.licence_url),
        ("dct:provenance", dataset.source),
        ("spdx:checksum", f"sha256:{stored.sha256}"),
    ]


def stream_package(version: Version, read: Callable[[BinaryIO], Any]) -> Generator[bytes, None, None]:
    """Return the ZIP piece by piece, in Spanish; what can fail does so here, before the first piece.

    `read` makes of the stored CSV its pieces, with a `close`.
    """
    rows, dictionary, metadata = name_members(version)
    with translation.override("es"):
        small = {
            dictionary: as_csv(DICTIONARY, list_dictionary(version)),
            metadata: rows_as_csv(("campo", "valor"), list_metadata(version)),
        }
    pieces = _write_zip(version.distributions.select_related("blob").get(shape=Shape.CSV), read, rows, small)
    next(pieces)
    return pieces


def _write_zip(
    csv: Distribution, read: Callable[[BinaryIO], Any], name: str, small: dict[str, str]
) -> Generator[bytes, None, None]:
    outlet = _Outlet()
    with closing(read(open_stored(csv))) as stored:
        yield b""
        with zipfile.ZipFile(cast("IO[bytes]", outlet), "w", zipfile.ZIP_DEFLATED, compresslevel=1) as package:
            for one, text in small.items():
                with package.open(one, "w") as member:
                    member.write(text.encode())
            with package.open(name, "w", force_zip64=csv.size > zipfile.ZIP64_LIMIT // 2) as member:
                for piece in stored:
                    member.write(piece)
                    yield outlet.empty()
    yield outlet.empty()
