"""The rows of a bar chart that is its own table (`components/bars.html`)."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from typing import Any

Amount = int | Decimal


@dataclass(frozen=True)
class Bar:
    """One row. Without a count it is withheld, and nothing of its size reaches the page."""

    label: Any
    count: Amount | None
    share: Fraction | None = None  # of the whole, where there is one
    length: Fraction = Fraction(0)  # of the track
    note: Any = ""
    url: str = ""

    @property
    def width(self) -> str:
        """Its length in hundredths, as SVG reads it in any language; what is more than nothing can be seen."""
        return f"{max(float(self.length) * 100, 0.6):.1f}" if self.length > 0 else "0"


def make_bars(counts: Iterable[tuple[Any, Amount | None]], whole: Amount | None = None) -> list[Bar]:
    """Return a row for each label and count: with its share of a whole, or else drawn against the largest."""
    rows = list(counts)
    track = Fraction(whole or max((count or 0 for _label, count in rows), default=0) or 1)
    lengths = [min(Fraction(count or 0) / track, Fraction(1)) for _label, count in rows]
    return [
        Bar(label, count, length if whole and count is not None else None, length)
        for (label, count), length in zip(rows, lengths, strict=True)
    ]
