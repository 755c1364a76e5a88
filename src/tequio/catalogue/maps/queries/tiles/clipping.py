"""Web Mercator in whole units, and the part of a shape that lies in a tile, as vector tiles want it."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby, pairwise

from tequio.catalogue.maps.queries.tiles.mvt import AREA, EXTENT, LINE, POINT, Spot
from tequio.catalogue.maps.vocab import DEEPEST

WORLD = EXTENT << DEEPEST  # units of its side: one is under 4 cm
FARTHEST = 85.0511287798066  # degrees of latitude at which the square world ends
BUFFER = 64  # units that a tile holds of its neighbours, so that no stroke shows a seam
Run = list[Spot]
Part = list[Run]  # points; a line; an area and its holes
_STREET = 15  # a zoom
_LOW, _HIGH = -BUFFER, EXTENT + BUFFER
# Each side of a tile: its axis, where it stands, and whether the tile lies below that.
_SIDES = ((0, _LOW, False), (0, _HIGH, True), (1, _LOW, False), (1, _HIGH, True))


@dataclass(frozen=True)
class Tile:
    """A square of the world, counted from the north-west."""

    zoom: int
    x: int
    y: int

    @property
    def is_in_world(self) -> bool:
        """Whether there is such a tile."""
        return 0 <= self.zoom <= DEEPEST and 0 <= min(self.x, self.y) <= max(self.x, self.y) < 1 << self.zoom

    @property
    def shift(self) -> int:
        """The bits by which a unit of it is larger than one of the world."""
        return DEEPEST - self.zoom

    @property
    def box(self) -> tuple[int, int, int, int]:
        """The first and the last units of the world that it holds with its buffer: left, top, right, bottom."""
        left, top = self.x * EXTENT, self.y * EXTENT
        last = [((start + _HIGH + 1) << self.shift) - 1 for start in (left, top)]
        return (left + _LOW) << self.shift, (top + _LOW) << self.shift, last[0], last[1]

    def place(self, across: Iterable[int], down: Iterable[int]) -> tuple[list[int], list[int]]:
        """Return units of the world as its own."""
        shift, left, top = self.shift, self.x * EXTENT, self.y * EXTENT
        return [(x >> shift) - left for x in across], [(y >> shift) - top for y in down]


def project(longitude: float, latitude: float) -> Spot:
    """Return where a position is in the world. What lies nearer to a pole than its edge stands on the edge."""
    up = math.asinh(math.tan(math.radians(latitude))) / math.tau
    return min(int((longitude / 360 + 0.5) * WORLD), WORLD - 1), min(max(int((0.5 - up) * WORLD), 0), WORLD - 1)


def unproject(x: int, y: int) -> tuple[float, float]:
    """Return the longitude and the latitude of a spot of the world."""
    return (x / WORLD - 0.5) * 360, math.degrees(math.atan(math.sinh((0.5 - y / WORLD) * math.tau)))


def choose_zoom(box: Sequence[float]) -> int:
    """Return the deepest zoom at which a box in degrees is smaller than a tile, but none nearer than a street."""
    (left, top), (right, bottom) = project(box[0], box[3]), project(box[2], box[1])
    return min((WORLD - 1).bit_length() - max(right - left, bottom - top).bit_length(), _STREET)


def cut_parts(kind: int, parts: Sequence[Part]) -> list[Run]:
    """Return the runs that a tile holds of some parts of one kind, given in its units; none if they lie outside.

    Lines or areas that are all too small for its units stay as the smallest that it can hold.
    """
    if kind == POINT:
        spots = [spot for (run,) in parts for spot in run if _is_inside(spot)]
        return [spots] if spots else []
    cut = _cut_line if kind == LINE else _cut_area
    if runs := [run for part in parts for run in cut([[spot for spot, _same in groupby(one)] for one in part])]:
        return runs
    for x, y in (spot for part in parts for spot in part[0] if _is_inside(spot)):
        left, top = min(x, _HIGH - 1), min(y, _HIGH - 1)
        square = [(left, top), (left + 1, top), (left + 1, top + 1), (left, top + 1)]
        return [square if kind == AREA else square[:2]]
    return []


def _is_inside(spot: Spot) -> bool:
    return _LOW <= spot[0] <= _HIGH and _LOW <= spot[1] <= _HIGH


def _cut_line(runs: Part) -> list[Run]:
    for side in _SIDES:
        runs = [piece.spots for run in runs for piece in _cut_run(run, *side)]
    lines = ([spot for spot, _same in groupby(run)] for run in runs)
    return [line for line in lines if len(line) > 1]


@dataclass
class _Piece:
    """What lies of a run on the inner side of an edge, and where along the edge it comes in and leaves, if it does."""

    spots: Run
    ends: list[float]


def _cut_run(run: Run, axis: int, edge: int, is_below: bool) -> list[_Piece]:
    inside = bytes([spot[axis] <= edge for spot in run] if is_below else [spot[axis] >= edge for spot in run])
    pieces, stop = [], 0
    while (start := inside.find(1, stop)) >= 0:
        stop = found if (found := inside.find(0, start)) >= 0 else len(run)
        piece = _Piece(run[start:stop], [])
        for inner, outer, at in ((start, start - 1, 0), (stop - 1, stop, len(run) + 1)):
            if 0 <= outer < len(run):
                near, far = run[inner], run[outer]
                slope = (far[1 - axis] - near[1 - axis]) / (far[axis] - near[axis])
                along = near[1 - axis] + slope * (edge - near[axis])
                piece.spots.insert(at, (round(along), edge) if axis else (edge, round(along)))
                piece.ends.append(along + slope * (0.5 if is_below else -0.5))  # where no corner can stand
        pieces.append(piece)
    return pieces


def _cut_area(rings: Part) -> Iterator[Run]:
    """Yield each outer ring, clockwise on the screen, and after it its holes, the other way round."""
    outers, holes = rings[:1], rings[1:]
    for side in _SIDES:
        pieces: list[_Piece] = []
        outers, holes = _sort_rings(outers, side, pieces), _sort_rings(holes, side, pieces)
        outers += _join_pieces(pieces)
    holes = [wound for hole in holes if (wound := _wind_ring(hole, -1))]
    outers = sorted(filter(None, (_wind_ring(outer, 1) for outer in outers)), key=len)
    for outer in outers:
        yield outer
        left: list[Run] = []
        for hole in holes:  # the longest ring takes those that no other has
            if outer is outers[-1] or _is_around(outer, hole):
                yield hole
            else:
                left.append(hole)
        holes = left


def _sort_rings(rings: list[Run], side: tuple[int, int, bool], pieces: list[_Piece]) -> list[Run]:
    """Return the rings that lie wholly on the inner side of an edge, and add the pieces of those that cross it."""
    whole = []
    for ring in rings:
        cut = _cut_run([*ring, ring[0]], *side)
        if cut and not cut[0].ends:
            whole.append(ring)
        elif cut and len(cut[0].ends) == 1:  # it begins inside: its last piece goes on in its first
            pieces += [_Piece(cut[-1].spots + cut[0].spots, cut[-1].ends + cut[0].ends), *cut[1:-1]]
        else:
            pieces += cut
    return whole


def _join_pieces(pieces: list[_Piece]) -> list[Run]:
    """Close pieces along their edge: it is inside the area from its first crossing to the second, and so by turns."""
    ends = sorted((along, number, end) for number, piece in enumerate(pieces) for end, along in enumerate(piece.ends))
    other = {one[1:]: ends[at ^ 1][1:] for at, one in enumerate(ends)}
    rings, left = [], dict(enumerate(pieces))
    while left:
        ring: Run = []
        number, end = next(reversed(left)), 0
        while piece := left.pop(number, None):
            ring += reversed(piece.spots) if end else piece.spots
            number, end = other[number, 1 - end]
        rings.append(ring)
    return rings


def _wind_ring(ring: Run, sign: int) -> Run:
    """Return a ring without corners that are none, and with an area of that sign; nothing if it has no area."""
    kept: Run = []
    for spot in ring:
        while len(kept) > 1 and _is_straight(kept[-2], kept[-1], spot):
            kept.pop()
        if not kept or spot != kept[-1]:
            kept.append(spot)
    first = 0
    while len(kept) - first > 2:  # the same where it closes
        if _is_straight(kept[-2], kept[-1], kept[first]):
            kept.pop()
        elif _is_straight(kept[-1], kept[first], kept[first + 1]):
            first += 1
        else:
            break
    kept = kept[first:]
    area = sum(one[0] * two[1] - two[0] * one[1] for one, two in pairwise(kept + kept[:1]))
    return [] if not area else kept if area * sign > 0 else kept[::-1]


def _is_straight(one: Spot, two: Spot, three: Spot) -> bool:
    return (two[0] - one[0]) * (three[1] - one[1]) == (two[1] - one[1]) * (three[0] - one[0])


def _is_around(ring: Run, hole: Run) -> bool:
    """Whether the middle of three corners of a hole lies inside a ring: one corner alone may touch it."""
    x, y = (sum(spot[axis] for spot in hole[:3]) / 3 for axis in (0, 1))
    crossed = (
        (one[1] > y) != (two[1] > y) and x < one[0] + (y - one[1]) * (two[0] - one[0]) / (two[1] - one[1])
        for one, two in pairwise([*ring, ring[0]])
    )
    return sum(crossed) % 2 == 1
