"""The sum by which topics are ranked: a product of whole numbers, so nothing is rounded and ties are exact.

Each weight is an exponent. A weight that multiplied its score would multiply every topic alike, and move none.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from math import prod

from tequio.consultations.priorities.vocab import BEST


def count_points(scores: Mapping[str, int], weights: Mapping[str, int]) -> int:
    """Multiply the scores, each as many times as its weight."""
    return int(prod(scores[factor] ** weight for factor, weight in weights.items()))


def give_places(points: Sequence[int]) -> list[int]:
    """Return the place of each: one more than how many have more points. Equals share a place: 1, 2, 2, 4."""
    first_at: dict[int, int] = {}
    for place, one in enumerate(sorted(points, reverse=True), start=1):
        first_at.setdefault(one, place)
    return [first_at[one] for one in points]


def suggest_demand(mentions: int, most: int) -> int:
    """Return in which fifth of the most mentioned need's count some mentions lie."""
    return max(1, -(-BEST * mentions // most)) if most else 1
