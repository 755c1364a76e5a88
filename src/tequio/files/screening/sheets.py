"""The tables of a file, one after the other: each sheet of a workbook, or what another file holds."""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from itertools import islice
from pathlib import Path

from tequio.files.screening.finding import Depth, OutOfTime
from tequio.tables import engine, loading
from tequio.tables.limits import Limits
from tequio.tables.loading import Loaded
from tequio.tables.reading import workbook
from tequio.tables.reading.opening import Source, open_table
from tequio.tables.reading.sheet import Row, Sheet

_LIMITS = Limits(most_cells=5_000_000, memory=200_000_000, threads=1)
_ABOVE = ("header-below-title", "table-above")


@dataclass
class Opened:
    """A table that is held for a while. `is_cut` says that the file has more rows than were read."""

    name: str
    table: Loaded
    is_cut: bool

    def read_margins(self) -> Iterator[str]:
        """Yield the rows that are not in the table, with TAB between their cells: above it, too long, and footers."""
        for finding in self.table.findings:
            if finding.code in _ABOVE:
                yield from (one.text.replace(" | ", "\t") for one in finding.examples)
        for (cells,) in self.table.connection.execute("SELECT cells FROM aside ORDER BY number").fetchall():
            yield "\t".join(filter(None, cells))


def open_tables(path: Path, *, is_workbook: bool, depth: Depth, scratch: Path) -> Iterator[Opened]:
    """Yield every table that is not empty, hidden sheets too. Raises Unreadable, or OutOfTime."""
    until = time.monotonic() + depth.seconds
    if is_workbook:
        for number, sheet in enumerate(workbook.read_all(path, limits=_LIMITS)):
            with _hold(sheet, depth, until, scratch / str(number)) as opened:
                yield opened
        return
    head = _cut_file(path, depth.bytes, scratch / "head")
    with _hold(open_table(head or path, scratch=scratch, limits=_LIMITS), depth, until, scratch / "0") as opened:
        yield replace(opened, is_cut=opened.is_cut or head is not None)


@contextmanager
def _hold(source: Source, depth: Depth, until: float, scratch: Path) -> Iterator[Opened]:
    """Load a table and interrupt whatever asks it for too long."""
    scratch.mkdir()
    rows = _Rows(source.rows, depth.rows, until) if isinstance(source, Sheet) else None
    if isinstance(source, Sheet) and rows is not None:
        source = replace(source, rows=rows.read())
    with (
        loading.load_table(source, scratch=scratch, limits=_LIMITS, keeps_inner=True) as table,
        engine.interrupt_after(table.connection, max(0.1, until - time.monotonic())),
    ):
        yield Opened(source.name if isinstance(source, Sheet) else "", table, rows is not None and rows.is_cut)


class _Rows:
    """The first rows of a sheet, as long as there is time."""

    def __init__(self, rows: Iterable[Row], most: int, until: float) -> None:
        self.rows, self.most, self.until = iter(rows), most, until
        self.is_cut = False

    def read(self) -> Iterator[Row]:
        for row in islice(self.rows, self.most):
            if time.monotonic() > self.until:
                raise OutOfTime
            yield row
        self.is_cut = next(self.rows, None) is not None


def _cut_file(path: Path, most: int, head: Path) -> Path | None:
    """Write the first whole lines of a file that is longer than is looked at; None if it is not."""
    if path.stat().st_size <= most:
        return None
    with path.open("rb") as file:
        lines = file.read(most).rpartition(b"\n")
    head.write_bytes(lines[0] + lines[1] or lines[2])
    return head
