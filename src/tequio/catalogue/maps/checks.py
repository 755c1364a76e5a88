"""Reading the place of a row, which may be anything (RFC 7946)."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import pairwise
from typing import Any

Position = tuple[float, float]  # longitude, latitude
Box = tuple[float, float, float, float]  # west, south, east, north
# Of each type: what its parts are, how many lists deep they stand, and how many positions each has at least.
_TYPES = {
    "Point": ("point", -1, 1),
    "MultiPoint": ("point", 0, 1),
    "LineString": ("line", 0, 2),
    "MultiLineString": ("line", 1, 2),
    "Polygon": ("area", 1, 4),
    "MultiPolygon": ("area", 2, 4),
}


@dataclass(frozen=True)
class Stroke:
    """Some points, a line, or a ring of an area."""

    kind: str
    positions: list[Position]


@dataclass(frozen=True)
class Place:
    """A geometry that lies on the Earth, and what is drawn of it."""

    geometry: dict[str, Any]
    strokes: list[Stroke]


def read_point(longitude: Any, latitude: Any) -> Place | None:
    """Return the place of two cells; None where they are none."""
    try:
        across, up = float(longitude), float(latitude)
    except TypeError, ValueError:
        return None
    if abs(across) <= 180 and abs(up) <= 90:
        return Place({"type": "Point", "coordinates": [across, up]}, [Stroke("point", [(across, up)])])
    return None


def read_shape(cell: Any) -> Place | None:
    """Return the place of a cell that holds a GeoJSON geometry; None where it holds anything else."""
    try:
        return _read_geometry(json.loads(cell))
    except TypeError, ValueError, KeyError, RecursionError:
        return None


def bound_place(place: Place) -> Box:
    """Return the least box that holds a place."""
    if place.geometry["type"] == "Point":
        return place.strokes[0].positions[0] * 2
    across, up = zip(*(one for stroke in place.strokes for one in stroke.positions), strict=True)
    return min(across), min(up), max(across), max(up)


def meets_box(geometry: dict[str, Any], box: Box) -> bool:
    """Tell whether the geometry of a place has a point in a box, or on its edge."""
    if geometry["type"] == "GeometryCollection":
        return any(meets_box(one, box) for one in geometry["geometries"])
    kind, depth, _least = _TYPES[geometry["type"]]
    if kind == "area":
        return any(_meets_area(rings, box) for rings in _open_lists([geometry["coordinates"]], depth))
    runs = _open_lists([geometry["coordinates"]], depth + 1)
    steps = (step for run in runs for step in (pairwise(run) if kind == "line" else zip(run, run, strict=True)))
    return any(_meets_step(start, end, box) for start, end in steps)


def _meets_area(rings: list[Any], box: Box) -> bool:
    """Where no edge meets the box, all of it is inside or outside: a ray from one corner tells which."""
    x, y, is_inside = box[0], box[1], False
    for ring in rings:
        for start, end in pairwise([*ring, ring[0]]):
            if _meets_step(start, end, box):
                return True
            if (start[1] > y) != (end[1] > y):
                is_inside ^= x < start[0] + (y - start[1]) * (end[0] - start[0]) / (end[1] - start[1])
    return is_inside


def _meets_step(start: Position, end: Position, box: Box) -> bool:
    """A segment misses a box that lies beside its own, or whose corners are all on one side of it."""
    (west, south, east, north), x, y, to_x, to_y = box, start[0], start[1], end[0], end[1]
    if x < west > to_x or x > east < to_x or y < south > to_y or y > north < to_y:
        return False
    sides = [(to_x - x) * (up - y) - (to_y - y) * (across - x) for across in (west, east) for up in (south, north)]
    return min(sides) <= 0 <= max(sides)


def _read_geometry(geometry: Any) -> Place:
    if geometry["type"] == "GeometryCollection":
        parts = [_read_geometry(one) for one in _require_list(geometry["geometries"], 1)]
        collection = {"type": geometry["type"], "geometries": [one.geometry for one in parts]}
        return Place(collection, [stroke for one in parts for stroke in one.strokes])
    kind, depth, least = _TYPES[geometry["type"]]
    runs = list(_open_lists([geometry["coordinates"]], depth + 1))
    for ring in runs if kind == "area" else ():
        if _require_list(ring, least - 1)[0] != ring[-1]:
            ring.append(ring[0])  # no program for maps takes an open one
    strokes = [Stroke(kind, [_read_position(one) for one in _require_list(run, least)]) for run in runs]
    return Place({"type": geometry["type"], "coordinates": geometry["coordinates"]}, strokes)


def _open_lists(nested: Any, depth: int) -> Iterator[Any]:
    if depth <= 0:
        yield nested
        return
    for one in _require_list(nested, 1):
        yield from _open_lists(one, depth - 1)


def _require_list(given: Any, least: int) -> list[Any]:
    if not isinstance(given, list) or len(given) < least:
        raise ValueError("too few parts")
    return given


def _read_position(given: Any) -> Position:
    longitude, latitude, *height = _require_list(given, 2)
    if any(type(one) not in (int, float) or not abs(one) < 1e9 for one in (longitude, latitude, *height)):
        raise ValueError("no number")
    if abs(longitude) > 180 or abs(latitude) > 90:
        raise ValueError("not on the Earth")
    return longitude, latitude
