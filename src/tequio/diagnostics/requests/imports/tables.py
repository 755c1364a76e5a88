"""The five cells that are read of each row of an export: a CSV, a workbook, JSON, or a zip of any of them."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from itertools import chain, islice
from pathlib import Path
from shutil import copyfileobj

from tequio.diagnostics.requests.imports.cells import Unfit
from tequio.diagnostics.requests.imports.columns import ColumnFinder, Row, is_personal_sheet
from tequio.diagnostics.requests.imports.loose import read_loose
from tequio.diagnostics.requests.vocab import MOST_PLACES, MOST_ROWS, MOST_TABLES, Failure
from tequio.kit.zips import METHODS
from tequio.tables.limits import DEFAULT, Limits, Unreadable
from tequio.tables.reading import archive, jsonlines, jsons
from tequio.tables.reading.encoding import detect_mark
from tequio.tables.reading.jsonstream import open_json
from tequio.tables.reading.package import Package
from tequio.tables.reading.raw import read_cells
from tequio.tables.reading.sniffing import Kind, kind_of
from tequio.tables.reading.xlsx import Xlsx

_Table = Iterator[tuple[int, Row]]
_LIMITS = replace(DEFAULT, most_cells=25 * MOST_ROWS)
_JSON_KEY = re.compile("folio|solicitud|fecha", re.I)
_ABOVE_HEADER = 50  # rows
_SHEET_ROWS = 1_050_000  # a little more than a sheet of Excel holds


def read_export(
    path: Path, scratch: Path, pause: Callable[[], None] | None = None, finder: ColumnFinder | None = None
) -> Iterator[tuple[str, dict[str, str] | None]]:
    """Yield the place of each row (17; 2:17 in the second table) with its cells; None in a table of something else."""
    has_header, finder = False, finder or ColumnFinder()
    try:
        for count, (sheet, table) in enumerate(_list_tables(path, scratch, replace(_LIMITS, pause=pause)), start=1):
            if count > MOST_TABLES:
                raise Unfit(Failure.TOO_LARGE)
            for number, cells in _pick_cells(table, finder, is_personal_sheet(sheet)):
                has_header = has_header or cells is not None
                if cells != {}:
                    yield f"{count}:{number}" if count > 1 else str(number), cells
    except Unreadable as error:
        causes = {"empty": Failure.EMPTY, "too-big": Failure.TOO_LARGE, "too-large": Failure.TOO_LARGE}
        raise Unfit(causes.get(error.code, Failure.UNREADABLE)) from None
    if not has_header or finder.missing:
        raise Unfit(Failure.HEADINGS)


def _pick_cells(table: _Table, finder: ColumnFinder, is_personal: bool) -> Iterator[tuple[int, dict[str, str] | None]]:
    """Yield the header as no cells, and then the rows below it. Of a table without one, only the first rows."""
    above = []
    for number, row in table:
        if columns := finder.find_columns(row):
            yield number, {}
            for count, (below, cells) in enumerate(table):
                if count > MOST_ROWS:
                    raise Unfit(Failure.TOO_LARGE)
                if cells != row and any(one and one.strip() for one in cells.values()):
                    yield below, finder.pick_cells(cells, columns, is_personal)
            return
        above.append(number)
        if len(above) > _ABOVE_HEADER:
            break
    numbers = filter(None, chain(above, (number for number, _row in table)))
    yield from ((number, None) for number in islice(numbers, MOST_PLACES))


def _list_tables(path: Path, scratch: Path, limits: Limits) -> Iterator[tuple[str, _Table]]:
    if kind_of(path) is not Kind.ZIP:
        yield from _open_tables(path, scratch, limits)
        return
    members = archive.find_tables(path, archive.entries(path))
    if len(members) > MOST_TABLES:
        raise Unfit(Failure.TOO_LARGE)
    with archive.open_zip(path, limits) as package:
        package.check_members(members, METHODS)
    for member in members:
        archive.extract(path, member, scratch / "member", limits)
        yield from _open_tables(scratch / "member", scratch, limits)
        (scratch / "member").unlink()


def _open_tables(path: Path, scratch: Path, limits: Limits) -> Iterator[tuple[str, _Table]]:
    kind = kind_of(path)
    if kind in (Kind.XLSX, Kind.ODS):
        _refuse_long_sheets(path)
    if kind in (Kind.JSON, Kind.NDJSON):
        yield "", _read_json(_recode_json(path, scratch), kind)
    else:
        yield from ((tab.name, iter(grid)) for tab, grid in read_cells(path, scratch=scratch, limits=limits))


def _refuse_long_sheets(path: Path) -> None:
    """Count the rows by their tags, empty ones too, before any is parsed."""
    with Package(path, _LIMITS) as package:
        sheets = [] if package.has("content.xml") else [tab.part.casefold() for tab in Xlsx(package).tabs]
        if len(set(sheets)) < len(sheets):  # one part, to be read over and over
            raise Unfit(Failure.UNREADABLE)
        for part in sheets or ["content.xml"]:
            pieces = package.chunks(part)
            if sum(one.count(b"<row") + one.count(b"<table:table-row") for one in pieces) > _SHEET_ROWS:
                raise Unfit(Failure.TOO_LARGE)


def _recode_json(path: Path, scratch: Path) -> Path:
    """Return a file in Unicode: the platform writes Latin-1."""
    with path.open("rb") as raw:
        if detect_mark(raw.read(64)):
            return path
    try:
        with path.open(encoding="utf-8") as file:
            while file.read(1 << 18):
                pass
    except UnicodeDecodeError:
        with path.open(encoding="latin-1") as file, (scratch / "recoded").open("w", encoding="utf-8") as copy:
            copyfileobj(file, copy)
        return scratch / "recoded"
    return path


def _read_json(path: Path, kind: Kind) -> _Table:
    with open_json(path) as file, suppress(UnicodeError):  # the engine reads a whole file to learn its keys
        if not _JSON_KEY.search(file.read(1 << 20)) and file.read(1):
            return iter([(1, {})])
    try:
        sheet = (jsons.read if kind is Kind.JSON else jsonlines.read)(path, limits=_LIMITS)
    except Unreadable:
        return _read_loose_table(path)
    header: list[str | None] = [*sheet.header]
    return ((number, dict(enumerate(row))) for number, row in chain([(0, header)], sheet.rows))


def _read_loose_table(path: Path) -> _Table:
    try:
        with open_json(path) as file:
            for number, record in enumerate(read_loose(file), start=1):
                if number == 1:
                    header = dict(enumerate(record))
                    yield 0, header
                yield number, {at: record.get(key) for at, key in header.items()}
    except ValueError:
        raise Unfit(Failure.UNREADABLE) from None
