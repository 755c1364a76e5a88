"""What the readers of workbooks share: a sheet's tab, its rows of cells by column, and what was seen on the way."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

from tequio.kit.ordinal import name_column
from tequio.kit.tongue import ngettext
from tequio.tables.finding import Finding, Severity
from tequio.tables.reading.layout import Span
from tequio.tables.reading.links import Links
from tequio.tables.reading.marks import Marks
from tequio.tables.reading.seen import Seen, Words
from tequio.tables.reading.units import Units

Grid = Iterator[tuple[int, dict[int, str]]]
"""The rows that hold something: their number, from 1, and the text of each filled cell by its column, from 0."""

Top = list[tuple[int, dict[int, str]]]
"""The first rows of a grid."""

MOST_SURVEYED = 200  # sheets whose first rows are looked at; any others count as tables


@dataclass(frozen=True)
class Tab:
    """A sheet of a workbook: its place among all, from 1, and what a program calls it."""

    number: int
    name: str
    is_hidden: bool = False
    part: str = ""


_SEEN: Words = {
    "formula-error": (
        Severity.ERROR,
        ngettext(
            "Column “%(place)s”: 1 cell shows an error of a formula. It was left empty.",
            "Column “%(place)s”: %(n)s cells show errors of formulas. They were left empty.",
        ),
    ),
    "formula-without-value": (
        Severity.WARNING,
        ngettext(
            "Column “%(place)s”: 1 formula was never calculated. Save the file in a spreadsheet first.",
            "Column “%(place)s”: %(n)s formulas were never calculated. Save the file in a spreadsheet first.",
        ),
    ),
    "formulas": (
        Severity.NOTE,
        ngettext(
            "1 cell is a formula. The last value that was calculated is read.",
            "%(n)s cells are formulas. The last values that were calculated are read.",
        ),
    ),
    "long-number": (
        Severity.WARNING,
        ngettext(
            "Column “%(place)s”: 1 number has more than 15 digits. Spreadsheets lose the rest; use text.",
            "Column “%(place)s”: %(n)s numbers have more than 15 digits. Spreadsheets lose the rest; use text.",
        ),
    ),
    "date-out-of-range": (
        Severity.WARNING,
        ngettext(
            "Column “%(place)s”: 1 cell should be a date and cannot be one. Its number is kept.",
            "Column “%(place)s”: %(n)s cells should be dates and cannot be. Their numbers are kept.",
        ),
    ),
    "cell-twice": (
        Severity.ERROR,
        ngettext(
            "Column “%(place)s”: 1 cell stands twice in the file. The first one was read.",
            "Column “%(place)s”: %(n)s cells stand twice in the file. The first ones were read.",
        ),
    ),
    "broken-cell": (
        Severity.ERROR,
        ngettext(
            "Column “%(place)s”: 1 cell points to a text that is not in the file. It was left empty.",
            "Column “%(place)s”: %(n)s cells point to texts that are not in the file. They were left empty.",
        ),
    ),
    "cells-outside": (
        Severity.WARNING,
        ngettext(
            "1 cell beside the table was left out.",
            "%(n)s cells beside the table were left out.",
        ),
    ),
    "merged-cells": (
        Severity.NOTE,
        ngettext(
            "1 cell was filled because it is merged with another.",
            "%(n)s cells were filled because they are merged with others.",
        ),
    ),
    "merged-quantity": (
        Severity.WARNING,
        ngettext(
            "Column “%(place)s”: a figure is merged over several cells. It stands only in the first, so that it is "
            "added once; 1 cell was left empty.",
            "Column “%(place)s”: figures are merged over several cells. Each stands only in its first, so that it is "
            "added once; %(n)s cells were left empty.",
        ),
    ),
    "section-row": (
        Severity.WARNING,
        ngettext(
            "1 row is merged over the whole table, like a heading inside it. It is kept as a row of one cell.",
            "%(n)s rows are merged over the whole table, like headings inside it. They are kept as rows of one cell.",
        ),
    ),
    "blank-rows-skipped": (
        Severity.NOTE,
        ngettext("1 long run of blank rows was skipped.", "%(n)s long runs of blank rows were skipped."),
    ),
}
_LOSSES = {
    "formula-error",
    "formula-without-value",
    "long-number",
    "date-out-of-range",
    "cell-twice",
    "broken-cell",
    "cells-outside",
    "merged-quantity",
}


@dataclass
class GridSeen(Seen):
    """What was seen in a sheet; also its merged cells, by their first row."""

    words: Words = field(default_factory=lambda: _SEEN)
    spans: dict[int, list[Span]] = field(default_factory=dict)
    units: Units = field(default_factory=Units)
    marks: Marks = field(default_factory=Marks)
    links: Links = field(init=False)

    def __post_init__(self) -> None:
        """Let links that are not kept be told among the marks."""
        self.links = Links(self.marks)

    def findings(self, names: Mapping[int | str, str]) -> list[Finding]:
        """Say what was seen, and which of it the table lacks."""
        return [one.as_loss() if one.code in _LOSSES else one for one in super().findings(names)]

    def place_of(self, column: int | str) -> str:
        """Return what a spreadsheet calls a column, A for the first."""
        return letters_of(column) if isinstance(column, int) else column


def narrow(cells: dict[int, str]) -> dict[int, str]:
    """Return as much of a row as tells what its sheet holds."""
    return {column: cells[column][:100] for column in sorted(cells)[:50]}


def letters_of(column: int) -> str:
    """Return what a spreadsheet calls a column, counted from 0."""
    return name_column(column + 1)
