"""The tones of a map: five, with about as many places in each."""

from __future__ import annotations

import math
from bisect import bisect_left
from collections.abc import Sequence

# Those of map.css by day; the first is for places without an amount.
TONE_COLOURS = ("#e0d8ca", "#f6dfa8", "#eab45a", "#d6783f", "#ad3a44", "#67182e")
_TONES = len(TONE_COLOURS) - 1


def choose_tops(amounts: Sequence[float]) -> list[float]:
    """Return the greatest amount of each tone, from all amounts in rising order."""
    ranks = (math.ceil(len(amounts) * n / _TONES) - 1 for n in range(1, _TONES + 1))
    return sorted({amounts[rank] for rank in ranks}) if amounts else []


def choose_tone(amount: float | None, tops: Sequence[float]) -> int:
    """Count from 1; the greatest amounts always have the last tone, and no amount has tone 0."""
    if amount is None or not math.isfinite(float(amount)):
        return 0
    return bisect_left(tops, float(amount)) + 1 + _TONES - len(tops)
