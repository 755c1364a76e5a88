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


def make_rounded_bars(counts: Iterable[tuple[Any, int | None]], least: int, whole: Bounds | None = None) -> list[Bar]:
    """Return the same for results of `round_count`: each share and each length is a range."""
    rows = list(counts)
    if whole is None:
        return make_range_bars((label, n, None if n is None else bound_count(n, least)) for label, n in rows)
    shares = bound_shares([count for _label, count in rows], whole, least)
    return [make_share_bar(*row, share) for row, share in zip(rows, shares, strict=True)]


def make_share_bar(label: Any, count: int | None, share: Bounds | None) -> Bar:
    """Return the row of a rounded count, given the range of its share."""
    return replace(_make_range_bar(label, count, share, 1), bounds=share)


def make_range_bars(counts: Iterable[tuple[Any, Amount | None, Bounds | None]]) -> list[Bar]:
    """Return a row for each label, count and what it stands for, drawn against the most that any can be."""
    rows = list(counts)
    track = max((ends.high for _label, _count, ends in rows if ends), default=0) or 1
    return [_make_range_bar(*row, track) for row in rows]


def _make_range_bar(label: Any, count: Amount | None, ends: Bounds | None, track: int | Fraction) -> Bar:
    if ends is None:
        return Bar(label, count)
    return Bar(label, count, length=Fraction(ends.low, track), longest=Fraction(ends.high, track))
