"""All that a file holds and its published table does not, as a CSV: rows set aside, and cells left without a value.

row     its number in the file; after its sheet, where the table is made of several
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
from tequio.tables.finding import Example
from tequio.tables.loading import Loaded
from tequio.tables.store.publishing import Version


def write_aside(table: Loaded, version: Version, to: Path) -> None:
    """Write the list, in the order of the file."""
    cells = f"read_parquet({engine.quote_text(str(version.parquet.with_suffix('.cells.parquet')))})"
    reason = "CASE WHEN is_missing THEN 'no-value' ELSE 'unread' END"
    emptied = _stream_rows(table, f'SELECT "row", "column", {reason}, "text" FROM {cells} WHERE trim("text") <> \'\'')
    rows = _stream_rows(table, "SELECT number, cells FROM aside ORDER BY number")
    lacking = ((number, "", "set-aside", _join_cells(row)) for number, row in rows if any(row))
    places = {name: at for at, name in enumerate(table.columns)}
    with to.open("w", encoding="utf-8", errors="replace", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(("row", "column", "reason", "text"))
        for row, column, why, said in heapq.merge(lacking, emptied, key=lambda one: one[0]):
            if table.origins:
                sheet, row = table.origins.locate_cell(row, places.get(column, -1))
                row = text.cell(Example(row, sheet=sheet).place)
            writer.writerow((row, text.cell(column), why, text.cell(said)))


def _join_cells(cells: Sequence[str | None]) -> str:
    line = io.StringIO()
    csv.writer(line).writerow(cells)
    return line.getvalue().removesuffix("\r\n")


def _stream_rows(table: Loaded, query: str) -> Iterator[Any]:
    with table.connection.cursor() as cursor:
        cursor.execute(query)
        while rows := cursor.fetchmany(10_000):
            yield from rows
