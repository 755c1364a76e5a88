"""Any file as a table: by its content, whatever its name says. Only the reader that it needs is imported."""

from __future__ import annotations

from contextlib import ExitStack, closing
from pathlib import Path
from typing import TYPE_CHECKING

from tequio.tables.limits import DEFAULT, Limits
from tequio.tables.reading.delimited import Delimited, open_delimited
from tequio.tables.reading.sheet import ALL_SHEETS, Sheet
from tequio.tables.reading.sniffing import Kind, kind_of

if TYPE_CHECKING:
    from tequio.tables.reading.archive import Unpacked

Source = Delimited | Sheet

_LARGE = 200_000  # bytes of JSON: below them the careful reader is done before DuckDB has begun
_PACKED = (Kind.GZIP, Kind.ZIP, Kind.BZIP2, Kind.XZ, Kind.ZSTD)


def open_table(path: Path, *, scratch: Path, part: str = "", limits: Limits = DEFAULT) -> Source:
    """Open the table of a file; `part` names the sheet, layer or file inside it, where there are several.

    ALL_SHEETS joins the sheets over which a table goes on; any other file is read as without it.
    Raises Unreadable, which says what to do instead. `scratch` is a folder for what must be written on the way.
    """
    kind = kind_of(path)
    if kind in _PACKED:
        unpacked = _take_out_file(kind, path, scratch, part, limits)
        inner = "" if kind is Kind.ZIP and part != ALL_SHEETS else part
        source = open_table(unpacked.path, scratch=scratch, part=inner, limits=limits)
        source.findings[:0] = unpacked.findings
        return source
    if kind is Kind.DELIMITED:
        return open_delimited(path, scratch=scratch, limits=limits)
    if kind in (Kind.JSON, Kind.NDJSON) and path.stat().st_size >= _LARGE:
        from tequio.tables.reading import jsonfast

        if sheet := jsonfast.read(path, scratch=scratch, is_lines=kind is Kind.NDJSON, limits=limits):
            return sheet
    return _read_sheet(kind, path, part, scratch, limits)


def _take_out_file(kind: Kind, path: Path, scratch: Path, part: str, limits: Limits) -> Unpacked:
    from tequio.tables.reading import archive, streams

    if kind is Kind.ZIP:
        return archive.unzip(path, scratch, member="" if part == ALL_SHEETS else part, limits=limits)
    return (archive.gunzip if kind is Kind.GZIP else streams.unpack)(path, scratch, limits=limits)


def _read_sheet(kind: Kind, path: Path, part: str, scratch: Path, limits: Limits) -> Sheet:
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

            return geo.read(path, layer="" if part == ALL_SHEETS else part, limits=limits)
        case _:
            return _read_workbook(path, part, scratch, limits)


def _read_workbook(path: Path, part: str, scratch: Path, limits: Limits) -> Sheet:
    from tequio.tables.reading import transparency, workbook

    with ExitStack() as opened:
        book = opened.enter_context(closing(workbook.Book(path, limits)))
        parts = book.survey.find_parts() if part == ALL_SHEETS else []
        if len(parts) > 1:
            from tequio.tables.reading.stack import stack_sheets

            return stack_sheets(book, parts, scratch)
        chosen = None if part in ("", ALL_SHEETS) else part
        tab, sheet = book.find_table(chosen)
        sheet, joined = transparency.read_format(book, tab, sheet, is_whole=chosen is None)
        sheet.findings[:0] = book.describe_tabs(tab, joined, is_chosen=chosen is not None)
        opened.pop_all()
    return sheet
