"""Rows made as wide as their header, on their way into a table."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import TextIO

from tequio.tables.reading.runs import Run, Runs, as_rows
from tequio.tables.reading.sheet import Row


class Fit:
    """Judges rows by their width: blank and too long ones are set aside, short ones are filled."""

    def __init__(self, width: int, first: int | None) -> None:
        self.width = width
        self.first = self.next = first
        self.kept = self.longest = 0
        self.gaps: list[int] = []
        self.blank: list[int] = []
        self.aside: list[Row] = []
        self.short: dict[int, int] = {}

    def write_runs(self, rows: Runs, file: TextIO) -> Iterator[Row]:
        """Write the runs that follow the last row as they are, and yield all other rows."""
        for one in rows.remaining:
            if isinstance(one, Run) and one.numbers[0] == self.next:
                file.write(one.as_csv())
                self.next, self.kept = one.numbers.stop, self.kept + len(one.numbers)
                self.longest = max(self.longest, one.size)
            else:
                yield from as_rows([one])

    def fit_rows(self, rows: Iterable[Row]) -> Iterator[Sequence[str | None]]:
        """Yield the rows that fit, each as wide as the header."""
        width = self.width
        for number, cells in rows:
            if self.next is None:
                self.first = self.next = number
            if not any(cells):
                self.blank.append(number)
                continue
            fitted = cells if len(cells) == width else self._fit_row(number, cells)
            if fitted is None:
                continue
            if number != self.next:
                self.gaps.extend(range(self.next, number))
            self.next = number + 1
            self.kept += 1
            self.longest = max(self.longest, sum(map(len, filter(None, fitted))))
            yield fitted

    def _fit_row(self, number: int, cells: list[str | None]) -> list[str | None] | None:
        if len(cells) < self.width:
            self.short[number] = len(cells)
            return cells + [None] * (self.width - len(cells))
        if any(cells[self.width :]):
            self.aside.append((number, cells))
            return None
        return cells[: self.width]  # spreadsheets end lines with separators of columns that are not there
