"""Counts of people in rows and columns whose sums are known, told so that no small one follows from the others."""

from __future__ import annotations

from collections.abc import Collection, Hashable, Mapping

from tequio.kit.suppression import LEAST


def pool_small[R: Hashable](counts: Mapping[R, int], begun: Collection[R] = (), least: int = LEAST) -> set[R]:
    """Return what must be told as one: what is `begun`, what is small, and the smallest beside it until it is not."""
    pool = {*begun, *(key for key, count in counts.items() if 0 < count < least)}
    for key in sorted(counts, key=counts.__getitem__):
        if counts[key] and 0 < sum(counts.get(one, 0) for one in pool) < least:
            pool.add(key)
    return pool


def find_hidden_block[R: Hashable, C: Hashable](
    cells: Mapping[tuple[R, C], int], least: int = LEAST
) -> tuple[set[R], set[C]]:
    """Return the rows and the columns at whose crossings nothing is told. No whole row or column may be small.

    The block holds every small cell, and each of its own rows and columns sums `least` or more. Those sums are all that
    subtracting gives away, and they leave each cell free over a span of at least `least` (the bounds of Fréchet).
    """
    filled = sorted((key for key, count in cells.items() if count), key=cells.__getitem__)
    rows = {row for row, column in filled if cells[row, column] < least}
    columns = {column for row, column in filled if cells[row, column] < least}

    def is_needed(row: R, column: C) -> bool:
        if row in rows and column not in columns:
            return sum(cells.get((row, one), 0) for one in columns) < least
        return column in columns and row not in rows and sum(cells.get((one, column), 0) for one in rows) < least

    while needed := next((key for key in filled if is_needed(*key)), None):
        rows.add(needed[0])
        columns.add(needed[1])
    return rows, columns
