"""Small counts of people are not told, nor anything from which they follow."""

from __future__ import annotations

from collections.abc import Hashable, Mapping
from typing import TypeVar

K = TypeVar("K", bound=Hashable)

LEAST = 5  # the smallest count of people that is told


def hide_small(counts: Mapping[K, int], least: int = LEAST) -> dict[K, int | None]:
    """Return the counts of a whole whose total is known, with None for the small ones and enough beside them."""
    if not any(0 < count < least for count in counts.values()):
        return dict(counts)
    hidden: set[K] = set()
    for key in sorted(counts, key=counts.__getitem__):
        if counts[key] >= least and len(hidden) > 1 and sum(counts[one] for one in hidden) >= least:
            break
        hidden.add(key)
    return {key: None if key in hidden else count for key, count in counts.items()}
