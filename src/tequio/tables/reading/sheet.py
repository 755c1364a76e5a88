"""What every reader gives, whatever the file was: a header, rows of text with their numbers, and what was found."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING

from tequio.tables.finding import Finding

if TYPE_CHECKING:
    from tequio.tables.reading.origins import Origins

Row = tuple[int, list[str | None]]
ALL_SHEETS = "*"  # the part of a workbook that is all the sheets of one table; no sheet can have this name


@dataclass
class Margins:
    """What the reader of a grid knows besides the rows of data; whole once they have been read.

    `aside` are the rows at the end that it took out, `headings` the numbers of those merged over the whole table.
    `top` are the sheet's rows down to the header, and `names` the header as it stands there, from column `left` on.
    """

    aside: list[Row] = field(default_factory=list)
    headings: list[int] = field(default_factory=list)
    top: list[list[str | None]] = field(default_factory=list)
    names: list[str] = field(default_factory=list)
    left: int = 0


@dataclass
class Declared:
    """What a transparency format says of itself: title, short_name and description, and which columns are text.

    Its dates have the day first, and its numbers a point before their decimals. Whole once its rows have been read.
    """

    about: dict[str, str]
    texts: set[int] = field(default_factory=set)


@dataclass(frozen=True)
class Written:
    """Rows 1 to `count`, which also stand in a Parquet file of texts: loading takes them from there.

    `size` is the bytes of the file that they were read from.
    """

    path: Path
    count: int
    size: int
    rows: Iterator[Row]

    def __iter__(self) -> Iterator[Row]:
        """Yield them one by one."""
        return self.rows


@dataclass
class Sheet:
    """One table of a file.

    `name` is that of the sheet or layer, empty where a file holds one table only. `header` has the names as they are
    written, "" where there is none. `rows` yields every row below the header, blank and ragged ones too, with its
    number in the file (1 is the first row, whatever it holds; in a spreadsheet, the number that the program shows).
    A cell is text, None if it is empty: dates as ISO 8601, numbers as plain decimals, yes and no as true and false.
    It is read once, from beginning to end; `findings` is whole only then.
    With `margins` people laid it out, and some of its rows may be no data; without, each row is a record.
    With `origins` it is made of several sheets, and they say where each row stands.
    """

    name: str
    header: list[str]
    rows: Iterable[Row] | Iterator[Row]
    findings: list[Finding] = field(default_factory=list)
    margins: Margins | None = None
    origins: Origins | None = None
    declared: Declared | None = None
