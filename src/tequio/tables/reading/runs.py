"""Many rows at once, by their columns: what nobody has to look at row by row reaches the table without that cost."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import chain, compress

from tequio.tables.reading.sheet import Row

_LARGEST = 200_000  # characters of a run: cells may share one long text


@dataclass(frozen=True)
class Run:
    """Rows that follow each other, none of them blank. An empty cell is ""."""

    numbers: range
    columns: Sequence[Sequence[str]]
    size: int  # characters

    def grid(self) -> Iterator[tuple[int, dict[int, str]]]:
        """Yield each row's filled cells by their columns."""
        return _fill_grid(self.numbers, self.columns)

    def rows(self) -> Iterator[Row]:
        """Yield each row."""
        for number, row in zip(self.numbers, zip(*self.columns, strict=True), strict=True):
            yield number, [cell or None for cell in row]

    def cut_columns(self, left: int, width: int) -> Run | None:
        """Return some of its columns; None if any other holds something."""
        if any(map(any, [*self.columns[:left], *self.columns[left + width :]])):
            return None
        inside = self.columns[left : left + width]
        return Run(self.numbers, [*inside, *[[""] * len(self.numbers)] * (width - len(inside))], self.size)

    def as_csv(self) -> str:
        """Return it as RFC 4180 has it, each cell in quotes."""
        columns = [[cell.replace('"', '""') for cell in one] if '"' in "".join(one) else one for one in self.columns]
        return '"' + '"\r\n"'.join(map('","'.join, zip(*columns, strict=True))) + '"\r\n'


Stretch = Run | tuple[int, dict[int, str]]
"""A run, or one row of a grid."""


def gather(numbers: Sequence[int], columns: Sequence[Sequence[str]]) -> Iterable[Stretch]:
    """Return rows of rising numbers as one run if they are one, else those that hold something one by one."""
    size = sum(map(len, chain.from_iterable(columns)))
    is_filled = any(map(all, columns)) or all(map(any, zip(*columns, strict=True)))
    if 0 < size <= _LARGEST and is_filled and numbers[-1] - numbers[0] == len(numbers) - 1:
        return [Run(range(numbers[0], numbers[-1] + 1), columns, size)]
    return _fill_grid(numbers, columns)


def _fill_grid(numbers: Sequence[int], columns: Sequence[Sequence[str]]) -> Iterator[tuple[int, dict[int, str]]]:
    for number, row in zip(numbers, zip(*columns, strict=True), strict=False):
        if cells := dict(compress(enumerate(row), row)):
            yield number, cells


def as_grid(stretches: Iterable[Stretch]) -> Iterator[tuple[int, dict[int, str]]]:
    """Yield every row by itself."""
    for one in stretches:
        yield from one.grid() if isinstance(one, Run) else (one,)


def as_rows(some: Iterable[Row | Run]) -> Iterator[Row]:
    """Yield every row by itself."""
    for one in some:
        yield from one.rows() if isinstance(one, Run) else (one,)


def hold_back(some: Iterable[Row | Run], least: int, held: deque[Row | Run]) -> Iterator[Row | Run]:
    """Yield all but the last rows: at least so many of them stay in `held`."""
    count = 0
    for one in some:
        held.append(one)
        count += len(one.numbers) if isinstance(one, Run) else 1
        while count - (first := len(held[0].numbers) if isinstance(held[0], Run) else 1) >= least:
            count -= first
            yield held.popleft()


class Runs(Iterator[Row]):
    """The rows of a sheet one by one; `remaining` gives them with their runs whole, to whoever can take those."""

    def __init__(self, some: Iterator[Row | Run]) -> None:
        self.remaining = some

    def __next__(self) -> Row:
        """Return the next row."""
        one = next(self.remaining)
        if isinstance(one, Run):
            self.remaining = as_rows(chain([one], self.remaining))
            return next(self)
        return one
