"""The rows of a bar chart that is its own table (`components/bars.html`)."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction
from typing import Any

from tequio.kit.bounds import Bounds, bound_count, bound_shares

Amount = int | Decimal


@dataclass(frozen=True)
class Bar:
    """One row. Without a count it is withheld, and nothing of its size reaches the page."""

    label: Any
    count: Amount | None
    share: Fraction | None = None  # of the whole, where there is one and the counts are exact
    length: Fraction = Fraction(0)  # of the track
    note: Any = ""
    url: str = ""
    bounds: Bounds | None = None  # of its share, where the counts are rounded
    longest: Fraction = Fraction(0)  # how far a rounded count may reach; `length` is how far it surely does
    people: Bounds | None = None  # what a rounded count stands for: the page writes this, never the count

    @property
    def width(self) -> str:
        """Its length in hundredths, as SVG reads it in any language; what is more than nothing can be seen."""
        return f"{max(float(self.length) * 100, 0.6):.1f}" if self.length > 0 else "0"

    @property
    def widest(self) -> str:
        """The same of how far it may reach; nothing where its length is sure."""
        return f"{float(self.longest) * 100:.1f}" if self.longest > self.length else ""


def make_bars(counts: Iterable[tuple[Any, Amount | None]], whole: Amount | None = None) -> list[Bar]:
    """Return a row for each label and exact count: with its share of a whole, or else drawn against the largest."""
    rows = list(counts)
    track = Fraction(whole or max((count or 0 for _label, count in rows), default=0) or 1)
    lengths = [min(Fraction(count or 0) / track, Fraction(1)) for _label, count in rows]
    return [
        Bar(label, count, length if whole and count is not None else None, length)
        for (label, count), length in zip(rows, lengths, strict=True)
    ]


def make_rounded_bars(
    counts: Iterable[tuple[Any, int | None]], least: int, whole: Bounds | None = None, *, total: int | None = None
) -> list[Bar]:
    """Return the same for results of `round_count`, none above a `total`: each count, share and length is a range."""
    rows = list(counts)
    ends = [bound_count(count, least, total=int(whole.high) if whole else total) for _label, count in rows]
    if whole is None:
        return make_people_bars((*row, one) for row, one in zip(rows, ends, strict=True))
    shares = bound_shares([count for _label, count in rows], whole, least)
    return [make_share_bar(*row, share, one) for row, share, one in zip(rows, shares, ends, strict=True)]


def make_share_bar(label: Any, count: int | None, share: Bounds | None, people: Bounds | None = None) -> Bar:
    """Return the row of a rounded count, given the range of its share and its own."""
    return replace(_make_range_bar(label, count, share, 1), bounds=share, people=people)


def make_people_bars(counts: Iterable[tuple[Any, int | None, Bounds]]) -> list[Bar]:
    """Return a row for each label, rounded count of people and what that stands for; they have no whole."""
    rows = list(counts)
    bars = make_range_bars((label, count, None if count is None else ends) for label, count, ends in rows)
    return [replace(bar, people=row[2]) for bar, row in zip(bars, rows, strict=True)]


def make_range_bars(counts: Iterable[tuple[Any, Amount | None, Bounds | None]]) -> list[Bar]:
    """Return a row for each label, count and what it stands for, drawn against the most that any can be."""
    rows = list(counts)
    track = max((ends.high for _label, _count, ends in rows if ends), default=0) or 1
    return [_make_range_bar(*row, track) for row in rows]


def _make_range_bar(label: Any, count: Amount | None, ends: Bounds | None, track: int | Fraction) -> Bar:
    if ends is None:
        return Bar(label, count)
    return Bar(label, count, length=Fraction(ends.low, track), longest=Fraction(ends.high, track))
