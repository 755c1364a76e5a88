"""Small counts of people are not told, nor anything from which they follow.

One table that is read once keeps its other counts exact: `hide_small`. Counts that are read again as they grow, or of
which one is a part of another, would give a hidden one away by subtraction: they are all rounded, by `round_count`.
A rounded count is never divided: its shares and means are ranges (`kit/bounds.py`).
"""

from __future__ import annotations

import hmac
from collections.abc import Hashable, Mapping

LEAST = 5  # the smallest count of people that is told


def hide_small[K: Hashable](counts: Mapping[K, int], least: int = LEAST) -> dict[K, int | None]:
    """Return the counts of a whole whose total is known, with None for the small ones and enough beside them.

    Empty ones are hidden with them, and then the next in size, with its equals, until their sum leaves each in doubt.
    """
    if not any(0 < count < least for count in counts.values()):
        return dict(counts)
    ceiling = least
    for ceiling in sorted({count for count in counts.values() if count >= least}):
        # Whoever knows this rule knows that one is small and one is not: least + 1 could only be 1 and `least`.
        if sum(count for count in counts.values() if count <= ceiling) >= 2 * least:
            break
    return {key: None if count <= ceiling else count for key, count in counts.items()}


def round_count(count: int, secret: str, cell: str, least: int = LEAST) -> int | None:
    """Return a multiple of `least` that is less than `least` away from a count; None for a small one, or for nobody.

    Where a cell turns from one multiple to the next follows from a secret, and stays: asking again tells nothing new.
    Of exactly `least` people some cells tell and some do not, so that a hidden cell has no known ceiling below that.
    Under one secret no count stands at one of the two ends of what it may be: bounds from both sides do not meet.
    """
    lot = _draw_lot(secret, f"cell {cell}")
    if count < least + lot % 2:
        return None
    offset = lot // 2 % (least - 1) + _draw_lot(secret, "side") % 2
    return (count + offset) // least * least


def count_in_steps(count: int, least: int = LEAST) -> int:
    """Return how many of a growing crowd are told of: whole steps, and a step behind, so that the last is whole too."""
    return max(count // least - 1, 0) * least


def _draw_lot(secret: str, name: str) -> int:
    return int.from_bytes(hmac.digest(secret.encode(), name.encode(), "sha256")[:8])
