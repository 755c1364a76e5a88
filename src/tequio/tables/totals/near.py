"""Rows that nothing announces, and are nearly the sum of their neighbours in every column: they may be totals."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Sequence
from itertools import accumulate
from math import gcd, hypot, log2

from tequio.tables.totals.blocks import Line

_COLUMNS, _OFF = 3, 0.01  # with figures, at least; and by how much of itself a total may miss in each
_BITS = 12  # that must agree, beyond those that it takes to choose a row


def doubt_near(lines: Sequence[Line]) -> set[int]:
    """Return the rows that are nearly the sum of those right above them, or right below."""
    found = set()
    for order in (lines, lines[::-1]):
        sums = [0, *accumulate(abs(one[2][0]) for one in order)]
        for at, (rowid, _shape, values) in enumerate(order):
            start = bisect_left(sums, sums[at] - values[0] * (1 + _OFF))
            if at - start < 2 or sums[at] - sums[start] < values[0] * (1 - _OFF):
                continue
            parts = zip(*(one[2] for one in order[start:at]), strict=True)
            columns = [one for one in zip(values, parts, strict=True) if one[0]]
            bits = max(_weigh_columns(columns), _weigh_exact(columns) / 2) if len(columns) >= _COLUMNS else 0
            if bits >= _BITS + log2(len(lines)):
                found.add(rowid)
    return found


def _weigh_exact(columns: Sequence[tuple[int, Sequence[int]]]) -> float:
    """Return the bits of sums that are right to the last thousandth in every column; those that repeat count once."""
    if any(abs(value - sum(parts)) > len(parts) / 2 or sum(map(bool, parts)) < 2 for value, parts in columns):
        return 0
    return sum({value: log2(abs(value) / gcd(value, *parts) / len(parts)) for value, parts in columns}.values())


def _weigh_columns(columns: Sequence[tuple[int, Sequence[int]]]) -> float:
    """Return the bits that agree. A column tells little if its parts have the same shares as those of another."""
    bits, earlier = 0.0, list[list[float]]()
    for value, parts in columns:
        shares = [one / value for one in parts]
        if (off := abs(sum(shares) - 1)) > _OFF:
            return 0
        spreads = (hypot(*(one - other for one, other in zip(shares, some, strict=True))) for some in earlier)
        spread = min(spreads, default=1 / len(parts))
        bits += log2(1 + spread / (max(off, _OFF / 10) + gcd(value, *parts) / abs(value)))
        earlier.append(shares)
    return bits
