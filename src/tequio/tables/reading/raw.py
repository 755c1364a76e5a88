"""The cells of a workbook or a CSV where they stand, for whoever knows the headings and must name a cell.

Nothing is guessed of what is a title, a heading or a total. A cell that is merged downwards stands in each of its rows.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path

from tequio.kit.tongue import gettext_noop as _
from tequio.tables.limits import Limits, Unreadable
from tequio.tables.reading.delimited import open_delimited
from tequio.tables.reading.dialect import Dialect
from tequio.tables.reading.grid import Grid, GridSeen, Tab
from tequio.tables.reading.quantities import is_quantity
from tequio.tables.reading.sniffing import Kind, kind_of
from tequio.tables.reading.workbook import read_grids

# What stands for a cell that has no value: a formula that fails, or was never calculated. No text holds this sign.
BROKEN = "\0"
_BREAKS = {"formula-error", "formula-without-value", "broken-cell"}


@dataclass
class _Watch(GridSeen):
    """Also remembers the columns of each row whose cells have no value."""

    broken: dict[int, list[int]] = field(default_factory=dict)

    def add(self, code: str, row: int, column: int | str = -1, text: str = "") -> None:
        if code in _BREAKS and isinstance(column, int):
            self.broken.setdefault(row, []).append(column)


def read_cells(path: Path, *, scratch: Path, limits: Limits, adds_up: bool = False) -> Iterator[tuple[Tab, Grid]]:
    """Yield each sheet with its rows, which are read before the next one is asked for. Raises Unreadable.

    A CSV is one sheet without a name, quoted as spreadsheets do: an apostrophe or a backslash is part of its cell.
    For a caller that `adds_up` rows, a merged quantity stands in its first row alone, and is BROKEN in the others.
    """
    kind = kind_of(path)
    if kind is Kind.DELIMITED:
        found = open_delimited(path, scratch=scratch, limits=limits).settle_encoding(scratch=scratch)
        records = replace(found, dialect=Dialect(found.dialect.delimiter, '"', "")).records()
        yield Tab(1, ""), ((n, {at: one for at, one in enumerate(row) if one}) for n, row in records if any(row))
        return
    if kind not in (Kind.XLSX, Kind.XLS, Kind.ODS):
        raise Unreadable("no-spreadsheet", _("This is no spreadsheet. Save it as XLSX, ODS or CSV."))
    watches: list[_Watch] = []

    def watch() -> _Watch:
        watches.append(_Watch())
        return watches[-1]

    for tab, grid in read_grids(path, watch, limits=limits):
        yield tab, _complete_rows(grid, watches.pop(), adds_up=adds_up)


def _complete_rows(grid: Grid, seen: _Watch, *, adds_up: bool) -> Grid:
    under: dict[int, tuple[int, str]] = {}  # column: until which row, what
    headings: dict[int, str] = {}  # the last words of each column
    for number, cells in grid:
        cells |= dict.fromkeys(seen.broken.pop(number, ()), BROKEN)
        under = {column: held for column, held in under.items() if held[0] >= number}
        if adds_up:
            cells |= {column: text for column, (_until, text) in under.items() if text == BROKEN}
        for span in seen.spans.pop(number, ()):
            if span.bottom > number and span.left in cells:
                text, heading = cells[span.left], headings.get(span.left, "")
                is_once = adds_up and is_quantity(text, heading, is_first=span.left == 0)
                under[span.left] = (span.bottom, BROKEN if is_once else text)
        if adds_up:
            headings |= {column: text for column, text in cells.items() if text[:1].isalpha()}
        yield number, {column: text for column, (_until, text) in under.items()} | cells
