"""What follows from counts that were rounded: the least and the most that a count, a share or a mean can be.

These functions are given published figures only, so a range gives away nothing that its page did not.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction

from tequio.kit.share import whole_percent


@dataclass(frozen=True)
class Bounds:
    """The true value is at one of these ends, or between them."""

    low: int | Fraction
    high: int | Fraction

    @property
    def percent(self) -> int | None:
        """Of a share: its whole per cent, if both ends give the same."""
        low, high = whole_percent(Fraction(self.low)), whole_percent(Fraction(self.high))
        return low if low == high else None

    @property
    def percent_low(self) -> int:
        return math.floor(self.low * 100)

    @property
    def percent_high(self) -> int:
        return math.ceil(self.high * 100)

    @property
    def if_narrow(self) -> Bounds | None:
        """Of a share: itself, unless its ends are more than half the whole apart, and so say nothing."""
        return self if self.percent_high - self.percent_low <= 50 else None

    @property
    def tenths(self) -> tuple[Decimal, Decimal]:
        """Of a mean: its ends with one decimal, rounded outwards."""
        return Decimal(math.floor(self.low * 10)).scaleb(-1), Decimal(math.ceil(self.high * 10)).scaleb(-1)


def bound_count(count: int | None, least: int = 1, *, total: int | None = None) -> Bounds:
    """Return what a result of `round_count` stands for, among an exact `total`. With a `least` of 1 it is exact."""
    low, high = (0, least) if count is None else (max(count - least + 1, min(count, least)), count + least - 1)
    return Bounds(low, high if total is None else min(high, total))


def bound_floor(count: int, least: int) -> Bounds:
    """Return what a count stands for that moves by whole steps, so that less than one step is missing from it."""
    return Bounds(count, count + least - 1)


def bound_steps(count: int, least: int) -> Bounds:
    """Return what a result of `count_in_steps` stands for: less than two steps are missing from it."""
    return bound_floor(count, 2 * least)


def bound_share(part: Bounds, whole: Bounds, others: int | Fraction = 0) -> Bounds:
    """Return what share of a whole a part of it can be, where at least so many `others` are not in the part."""
    most = min(part.high, whole.high - others)
    high = Fraction(most, max(whole.low, most + others, 1))
    return Bounds(min(Fraction(part.low, max(whole.high, 1)), high), high)


def bound_shares(
    counts: Sequence[int | None], whole: Bounds, least: int, *, may_overlap: bool = False
) -> list[Bounds | None]:
    """Return the share of each rounded count, None of a withheld one. Nobody is in two, unless they `may_overlap`."""
    parts = [bound_count(one, least) for one in counts]
    known = sum(one.low for one in parts)
    return [
        None if count is None else bound_share(part, whole, 0 if may_overlap else known - part.low)
        for count, part in zip(counts, parts, strict=True)
    ]


def bound_mean(counts: Mapping[int, Bounds], whole: Bounds) -> Bounds:
    """Return what the mean of a scale can be, given how many chose each of its points and how many chose any."""
    mirrored = {-point: count for point, count in counts.items()}
    return Bounds(_find_lowest_mean(counts, whole), -_find_lowest_mean(mirrored, whole))


def _find_lowest_mean(counts: Mapping[int, Bounds], whole: Bounds) -> Fraction:
    """Begin with the fewest at each point; add people from the lowest up, while that lowers it or some are missing."""
    people = sum(one.low for one in counts.values())
    points = sum(point * one.low for point, one in counts.items())
    for point, count in sorted(counts.items()):
        wanted = whole.high if point * people <= points else whole.low
        more = max(min(count.high - count.low, wanted - people), 0)
        people, points = people + more, points + point * more
    return Fraction(points, max(people, 1))
