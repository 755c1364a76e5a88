"""Where each row of a table stands in its workbook, when the table is made of several sheets.

Such a table numbers its rows 1, 2, 3…, and those that were set aside after them. People are told sheet and row.
"""

from __future__ import annotations

from array import array
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace

from tequio.tables.finding import MOST_EXAMPLES, Example, Finding
from tequio.tables.reading.sheet import Row

# Their count is of one sheet's head, which the others repeat.
_ALIKE = ("header-", "column-", "blank-columns", "no-header")


@dataclass
class Origins:
    """The sheet and the row of each row. Whole once the rows have been read.

    `beside` has, by the place of a column that comes from another sheet, that sheet and each row's number there, or 0.
    `totals` are the rows that are totals of others, and stay.
    """

    sheets: list[str] = field(default_factory=list)
    numbers: array[int] = field(default_factory=lambda: array("L"))
    beside: dict[int, tuple[str, array[int]]] = field(default_factory=dict)
    aside: list[Row] = field(default_factory=list)
    totals: list[int] = field(default_factory=list)

    def add_row(self, sheet: str, number: int) -> int:
        """Return the number of one more row."""
        self.sheets.append(sheet)
        self.numbers.append(number)
        return len(self.numbers)

    def add_aside(self, sheet: str, rows: Iterable[Row]) -> None:
        """Keep rows of a sheet that are no data, once all those that are have been added."""
        self.aside += [(self.add_row(sheet, number), cells) for number, cells in rows]

    def locate_cell(self, number: int, column: int = -1) -> tuple[str, int]:
        """Return the sheet of a row, or of one of its cells, and its row there."""
        sheet, numbers = self.beside.get(column, ("", ()))
        if number <= len(numbers) and numbers[number - 1]:
            return sheet, numbers[number - 1]
        return self.sheets[number - 1], self.numbers[number - 1]

    def name_row(self, number: int) -> str:
        """Return the sheet and the row of a row, in one word."""
        return self._locate_example(Example(number), -1).place

    def locate_findings(self, findings: Iterable[Finding], columns: Sequence[str]) -> list[Finding]:
        """Return findings with the sheet and the row of each of their places."""
        places = {name: at for at, name in enumerate(columns)}
        located = []
        for one in findings:
            examples = (self._locate_example(at, places.get(one.column, -1)) for at in one.examples)
            located.append(replace(one, examples=tuple(dict.fromkeys(examples))))
        return located

    def _locate_example(self, one: Example, column: int) -> Example:
        if one.sheet or not 0 < one.row <= len(self.numbers):
            return one
        sheet, row = self.locate_cell(one.row, column)
        return Example(row, one.text, sheet)


def name_sheet(findings: Iterable[Finding], sheet: str) -> list[Finding]:
    """Return what was found in one sheet, saying which."""
    return [replace(one, examples=tuple(replace(at, sheet=sheet) for at in one.examples)) for one in findings]


def merge_findings(findings: Sequence[Finding]) -> list[Finding]:
    """Say once what was found in several sheets."""
    merged: dict[object, Finding] = {}
    for one in findings:
        key = (one.code, one.column, one.says, tuple(one.values.items()))
        if first := merged.get(key):
            count = max(first.count, one.count) if one.code.startswith(_ALIKE) else first.count + one.count
            merged[key] = replace(first, count=count, examples=(*first.examples, *one.examples)[:MOST_EXAMPLES])
        else:
            merged[key] = one
    return list(merged.values())
