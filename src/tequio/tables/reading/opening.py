"""Any file as a table: by its content, whatever its name says. Only the reader that it needs is imported."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING

from tequio.tables.limits import DEFAULT, Limits
from tequio.tables.reading.delimited import Delimited, open_delimited
from tequio.tables.reading.sheet import Sheet
from tequio.tables.reading.sniffing import Kind, kind_of

if TYPE_CHECKING:
    from tequio.tables.reading.archive import Unpacked

Source = Delimited | Sheet

_LARGE = 200_000  # bytes of JSON: below them the careful reader is done before DuckDB has begun
_PACKED = (Kind.GZIP, Kind.ZIP, Kind.BZIP2, Kind.XZ, Kind.ZSTD)


def open_table(path: Path, *, scratch: Path, part: str = "", limits: Limits = DEFAULT) -> Source:
    """Open the table of a file; `part` names the sheet, layer or file inside it, where there are several.

    Raises Unreadable, which says what to do instead. `scratch` is a folder for what must be written on the way.
    """
    kind = kind_of(path)
    if kind in _PACKED:
        unpacked = _take_out_file(kind, path, scratch, part, limits)
        source = open_table(unpacked.path, scratch=scratch, part="" if kind is Kind.ZIP else part, limits=limits)
        source.findings[:0] = unpacked.findings
        return source
    if kind is Kind.DELIMITED:
        return open_delimited(path, scratch=scratch, limits=limits)
    if kind in (Kind.JSON, Kind.NDJSON) and path.stat().st_size >= _LARGE:
        from tequio.tables.reading import jsonfast

        if sheet := jsonfast.read(path, scratch=scratch, is_lines=kind is Kind.NDJSON, limits=limits):
            return sheet
    return _read_sheet(kind, path, part, limits)


def _take_out_file(kind: Kind, path: Path, scratch: Path, part: str, limits: Limits) -> Unpacked:
    from tequio.tables.reading import archive, streams

    if kind is Kind.ZIP:
        return archive.unzip(path, scratch, member=part, limits=limits)
    return (archive.gunzip if kind is Kind.GZIP else streams.unpack)(path, scratch, limits=limits)


def _read_sheet(kind: Kind, path: Path, part: str, limits: Limits) -> Sheet:
    match kind:
        case Kind.JSON:
            from tequio.tables.reading import jsons

            return jsons.read(path, limits=limits)
        case Kind.NDJSON:
            from tequio.tables.reading import jsonlines

            return jsonlines.read(path, limits=limits)
        case Kind.GEOJSON:
            from tequio.tables.reading import geojson

            return geojson.read(path, limits=limits)
        case Kind.SHAPEFILE | Kind.GPKG:
            from tequio.tables.reading import geo

            return geo.read(path, layer=part, limits=limits)
        case _:
            from tequio.tables.reading import workbook

            return workbook.read(path, sheet=int(part) if part.isdecimal() else part or None, limits=limits)
