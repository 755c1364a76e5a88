"""The tables of a workbook that is a text, while it is read: their rows wait in a temporary file."""

from __future__ import annotations

import marshal
import os
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import IO, Any

from tequio.tables.limits import Limits
from tequio.tables.reading.package import too_big

Extra = tuple[str, int, Any]
"""What is known of a column besides its text: a "span", a "link", how it is "stored", or the code of a finding."""

Line = tuple[int, dict[int, str], list[Extra]]
"""A row: its number, the text of each filled cell, and the rest."""

Block = tuple[int, int, int]
"""Where some rows lie, how many bytes they have, and how many rows of the table stand before their first."""

_BLOCK = 500  # rows
_MOST_TABLES = 10_000


@dataclass
class Table:
    """One table; its last rows are in `lines` until they are written."""

    name: str = ""
    is_hidden: bool = False
    titles: list[str] = field(default_factory=list)
    blocks: list[Block] = field(default_factory=list)
    lines: list[Line] = field(default_factory=list)
    hidden_columns: set[int] = field(default_factory=set)
    has_links: bool = False
    from_1904: bool = False
    cells: int = 0
    texts_around: int = 0
    cells_below: int = 0


@dataclass
class Spool:
    """Keeps rows, and counts them against the limits."""

    file: IO[bytes]
    limits: Limits
    spent: int = 0
    tables: int = 0

    def spend(self, cells: int) -> None:
        """Count cells, empty and covered ones too."""
        self.spent += cells
        if self.spent > self.limits.most_cells:
            raise too_big()

    def add_line(self, table: Table, line: Line) -> None:
        """Keep a row."""
        table.lines.append(line)
        table.cells += len(line[1])
        table.has_links = table.has_links or any(one[0] == "link" for one in line[2])
        if len(table.lines) >= _BLOCK:
            self.write_lines(table)

    def write_lines(self, table: Table) -> None:
        """Put the rows that a table holds into the file."""
        self.tables += not table.blocks
        if self.tables > _MOST_TABLES:
            raise too_big()
        table.blocks.append((self.file.tell(), self.file.write(marshal.dumps(table.lines)), 0))
        table.lines = []

    def join_tables(self, upper: Table, lower: Table, rows: int) -> None:
        """Put the rows of a table below so many of another."""
        lower.blocks.append((self.file.tell(), self.file.write(marshal.dumps(lower.lines)), 0))
        upper.blocks += [(begin, size, before + rows) for begin, size, before in lower.blocks]
        upper.cells, upper.has_links = upper.cells + lower.cells, upper.has_links or lower.has_links
        upper.hidden_columns |= lower.hidden_columns

    def read_lines(self, table: Table) -> Iterator[Line]:
        """Yield the rows of a table that was written."""
        self.file.flush()
        for begin, size, before in table.blocks:
            for number, cells, extras in marshal.loads(os.pread(self.file.fileno(), size, begin)):  # noqa: S302 (ours)
                yield number + before, cells, extras
