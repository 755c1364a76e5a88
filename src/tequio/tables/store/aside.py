"""All that a file holds and its published table does not, as a CSV: rows set aside, and cells left without a value.

row     its number in the file
column  empty for a whole row
reason  `set-aside` for a row; for a cell `unread` (not what its column holds) or `no-value` (a word for none)
text    what stood there; the cells of a row as one line of CSV. An apostrophe goes before what could be a formula
"""

from __future__ import annotations

import csv
import heapq
import io
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from tequio.kit import text
from tequio.tables import engine
from tequio.tables.checked import Held
from tequio.tables.reading.delimited import Delimited
from tequio.tables.store.publishing import Version

Entry = tuple[int, str, str, str]
_ROW = "set-aside"


def write_aside(held: Held, version: Version, to: Path) -> None:
    """Write the list, in the order of the file. The version keeps that order."""
    rows, cells = (
        f"read_parquet({engine.quote_text(str(version.parquet.with_suffix(f'.{one}.parquet')))})"
        for one in ("rows", "cells")
    )
    reason = "CASE WHEN is_missing THEN 'no-value' ELSE 'unread' END"
    emptied = _stream_rows(held, f'SELECT "row", "column", {reason}, "text" FROM {cells} WHERE trim("text") <> \'\'')
    if isinstance(held.source, Delimited):
        lacking = _find_lacking(held, held.source, f'SELECT "row" FROM {rows}')
    else:
        lacking = _list_reported(held)
    with to.open("w", encoding="utf-8", errors="replace", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(("row", "column", "reason", "text"))
        for row, column, why, said in heapq.merge(lacking, emptied, key=lambda one: one[0]):
            writer.writerow((row, text.cell(column), why, text.cell(said)))


def _find_lacking(held: Held, source: Delimited, numbers: str) -> Iterator[Entry]:
    """Read the text again, and yield each record below the header that is not in the table, whatever took it out."""
    kept = (number for (number,) in _stream_rows(held, numbers))
    wanted = next(kept, 0)
    for number, cells in source.settle_encoding(scratch=held.scratch).rows():
        if number == wanted:
            wanted = next(kept, 0)
        elif any(cells):
            yield number, "", _ROW, _join_cells(cells)


def _list_reported(held: Held) -> Iterator[Entry]:
    """Yield the rows that the reader of a sheet has set aside."""
    found = {
        at.row: at.text
        for one in held.table.findings
        if one.is_loss and not one.column
        for at in one.examples
        if at.row and at.text
    }
    found |= {number: _join_cells(cells) for number, cells in _stream_rows(held, "SELECT number, cells FROM aside")}
    for number in sorted(found):
        yield number, "", _ROW, found[number]


def _join_cells(cells: Sequence[str | None]) -> str:
    line = io.StringIO()
    csv.writer(line).writerow(cells)
    return line.getvalue().removesuffix("\r\n")


def _stream_rows(held: Held, query: str) -> Iterator[Any]:
    with held.table.connection.cursor() as cursor:
        cursor.execute(query)
        while rows := cursor.fetchmany(10_000):
            yield from rows
