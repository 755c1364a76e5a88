"""Our outlines on the Earth. They were drawn in INEGI's conic projection (EPSG:6372), which is undone here.

Source of the formulas: Snyder, Map Projections: A Working Manual (1987), 15-7 to 15-11 and 3-5.
"""

from __future__ import annotations

import math
import re
from collections.abc import Iterator
from functools import lru_cache
from itertools import accumulate
from typing import NamedTuple

from tequio.tables.mexico.areas import Territory, read_territory

Position = tuple[float, float]  # longitude, latitude
Box = tuple[float, float, float, float]  # west, south, east, north

_RADIUS, _E = 6_378_137, 0.0818191910428  # of GRS 80
_EASTING, _MERIDIAN = 2_500_000, -102


class Ground(NamedTuple):
    """An area in degrees: its rings, their box, a point inside, and the kilometres of `room` around that."""

    key: str
    name: str
    rings: list[list[Position]]
    box: Box
    middle: Position
    room: float

    def holds(self, position: Position) -> bool:
        """Tell whether a ray from a position crosses an odd number of its edges."""
        x, y = position
        edges = (pair for ring in self.rings for pair in zip(ring, [*ring[1:], ring[0]], strict=True))
        return sum((b > y) != (d > y) and x < a + (y - b) * (c - a) / (d - b) for (a, b), (c, d) in edges) % 2 == 1


def _measure_parallel(degrees: float) -> tuple[float, float]:
    angle = math.radians(degrees)
    flat = _E * math.sin(angle)
    m = math.cos(angle) / math.sqrt(1 - flat**2)
    return m, math.tan(math.pi / 4 - angle / 2) / ((1 - flat) / (1 + flat)) ** (_E / 2)


(_M1, _T1), (_M2, _T2), (_M0, _T0) = map(_measure_parallel, (17.5, 29.5, 12))
_CONE = math.log(_M1 / _M2) / math.log(_T1 / _T2)
_SIZE = _RADIUS * _M1 / _CONE / _T1**_CONE


def find_degrees(east: float, north: float) -> Position:
    """Return the position of a point that is given in the metres of that projection, to some metres."""
    x, y = east - _EASTING, _SIZE * _T0**_CONE - north
    chi = math.pi / 2 - 2 * math.atan((math.hypot(x, y) / _SIZE) ** (1 / _CONE))
    latitude = chi + (_E**2 / 2 + 5 * _E**4 / 24) * math.sin(2 * chi) + 7 * _E**4 / 48 * math.sin(4 * chi)
    return math.degrees(math.atan2(x, y) / _CONE) + _MERIDIAN, math.degrees(latitude)


@lru_cache(maxsize=12)
def read_ground(key: str) -> tuple[Ground, ...]:
    """Return the states of the country, or the municipalities of a state."""
    return tuple(_place_areas(read_territory(key)))


def _place_areas(territory: Territory) -> Iterator[Ground]:
    left, top, metres = territory.origin

    def place(x: int, y: int) -> Position:
        return find_degrees(left + x * metres, top - y * metres)

    for one in (one for one in territory.areas if one.outline):
        steps = (list(map(int, re.findall(r"-?\d+", ring))) for ring in one.outline.split("M")[1:])
        rings = [list(map(place, accumulate(ring[::2]), accumulate(ring[1::2]), strict=True)) for ring in steps]
        across, up = zip(*(position for ring in rings for position in ring), strict=True)
        box = min(across), min(up), max(across), max(up)
        yield Ground(one.key, one.name, rings, box, place(one.x, one.y), one.room * metres / 1000)
