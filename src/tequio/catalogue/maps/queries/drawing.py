"""The places of a version as the paths of an SVG, in tones by an amount."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cache, cached_property, lru_cache
from itertools import groupby
from typing import Any

from django.utils.translation import gettext as _

from tequio.catalogue.explorer.queries import Field
from tequio.catalogue.maps.checks import Box, Position, Stroke
from tequio.catalogue.maps.queries import Layer, read_places
from tequio.catalogue.maps.queries.outlines import trace_outlines
from tequio.catalogue.maps.queries.tiles.clipping import choose_zoom
from tequio.catalogue.maps.queries.tiles.pyramid import bound_places, sample_places
from tequio.catalogue.maps.vocab import MOST_PLACES, MOST_SHAPE_BYTES, SAMPLE_PLACES, TONES
from tequio.catalogue.vocab import Role
from tequio.kit.tones import choose_tone, choose_tops
from tequio.tables.mexico.areas import COUNTRY
from tequio.tables.mexico.ground import read_ground

SIDE, _MARGIN = 1000, 24
APART = 300  # so many places are each drawn by themselves, and say their name
_GRID = 8  # where there are more, points that stand nearer than this are one
_KM = 111.2  # of a degree of latitude
_LEAST_DEGREES = 0.01
_KINDS = ("area", "line", "point")  # from below
Drawable = tuple[list[Stroke], dict[str, Any]]  # a place, and some of its cells
_Read = Callable[[list[str]], Iterable[Drawable]]


@dataclass(frozen=True)
class Frame:
    """The part of the Earth that is drawn, with degrees of longitude as long as they are in its middle."""

    west: float
    south: float
    east: float
    north: float

    @property
    def box(self) -> Box:
        return self.west, self.south, self.east, self.north

    @cached_property
    def narrowing(self) -> float:
        return max(math.cos(math.radians((self.south + self.north) / 2)), 0.05)

    @cached_property
    def scale(self) -> float:
        longest = max((self.east - self.west) * self.narrowing, (self.north - self.south) * 1.25, _LEAST_DEGREES)
        return (SIDE - 2 * _MARGIN) / longest

    @cached_property
    def height(self) -> int:
        return max(round((self.north - self.south) * self.scale) + 4 * _MARGIN, SIDE // 4)

    @property
    def sight(self) -> Box:
        """What the drawing shows, with its margins."""
        x, y = (self.west + self.east) / 2, (self.south + self.north) / 2
        across, up = SIDE / 2 / self.scale / self.narrowing, (self.height + _MARGIN) / 2 / self.scale
        return max(x - across, -180), max(y - up, -85), min(x + across, 180), min(y + up, 85)

    @property
    def degrees(self) -> tuple[float, float, float, float]:
        """The longitude and latitude of the drawing's upper left corner, and how much each grows with a unit."""
        across, down = 1 / self.scale / self.narrowing, -1 / self.scale
        x, y = (self.west + self.east) / 2, (self.south + self.north) / 2
        return x - SIDE / 2 * across, y - (self.height - _MARGIN) / 2 * down, across, down

    def project(self, position: Position) -> tuple[int, int]:
        x = SIDE / 2 + (position[0] - (self.west + self.east) / 2) * self.narrowing * self.scale
        y = (self.height - _MARGIN) / 2 - (position[1] - (self.south + self.north) / 2) * self.scale
        return round(x), round(y)


def draw_map(layer: Layer, amount: str, state: str = "") -> dict[str, Any]:
    """Return what a template draws, as plain JSON; `amount` names the column of the tones, if any.

    Tone 0 is that of places without the amount. Where no row has a place, there is only `unplaced`.
    A layer past the limits is drawn as a tile is made, and `left_out` counts the places that did not fit.
    With the key of a `state`, only its places are drawn.
    """
    label = layer.label.name if layer.label else ""
    if state:
        return _draw_state(layer, state, label, amount)
    if _fits_whole(layer, MOST_PLACES):
        drawing = _draw_places(lambda names: _read_placed(layer, names), label, amount)
        totals = layer.mark.summary.get("totals", 0) if layer.mark else 0
        return drawing | {"unplaced": layer.version.rows - totals - drawing.get("placed", 0)}
    box, placed = bound_places(layer)
    if box is None:
        return {"unplaced": layer.version.rows}
    sample = _sample_parts(layer, box, [label, amount])
    told = {"unplaced": layer.version.rows - placed, "left_out": placed - len(sample)}
    return _draw_places(lambda _names: sample, label, amount) | told


def _draw_state(layer: Layer, state: str, label: str, amount: str) -> dict[str, Any]:
    states = sorted(read_ground(COUNTRY), key=lambda one: one.key != state)
    west, south, east, north = states[0].box

    @cache
    def is_within(x: float, y: float) -> bool:  # outlines are simplified: a place on the coast may lie in none
        is_near = west <= x <= east and south <= y <= north
        return is_near and next((one.key for one in states if one.holds((x, y))), state) == state

    places = read_drawable(layer, [one for one in (label, amount) if one])
    seen = [one for one in places if any(is_within(*(round(n, 2) for n in each.positions[0])) for each in one[0])]
    return _draw_places(lambda _names: seen, label, amount, Frame(*states[0].box))


def _fits_whole(layer: Layer, most: int) -> bool:
    return layer.version.rows <= most and (Role.GEOMETRY not in layer.where or layer.size <= MOST_SHAPE_BYTES)


def _read_placed(layer: Layer, names: list[str]) -> Iterator[Drawable]:
    return ((place.strokes, cells) for place, cells in read_places(layer, names, layer.parts) if place)


def _sample_parts(layer: Layer, box: Box, names: list[str]) -> list[Drawable]:
    marks = [layer.mark.name] if layer.mark else []
    sample = sample_places(layer, choose_zoom(box) + 1, [*names, *marks])
    return [one for one in sample if not any(map(one[1].get, marks))]


def read_drawable(layer: Layer, names: list[str]) -> Iterable[Drawable]:
    """Return no more places of a layer than may be held at once, picked evenly. Raises Unavailable."""
    if _fits_whole(layer, SAMPLE_PLACES):
        return _read_placed(layer, names)
    box, _placed = bound_places(layer)
    return _sample_parts(layer, box, names) if box else []


def trace_places(places: Iterable[tuple[list[Stroke], int, str]], frame: Frame, count: int) -> list[dict[str, Any]]:
    """Return the paths of so many places, each with its tone and name; where they are many, one path for each tone."""
    drawn: dict[tuple[str, int, int, str], dict[str, None]] = defaultdict(dict)
    for number, (strokes, tone, name) in enumerate(places):
        apart, grid = ((number, name), 1) if count <= APART else ((0, ""), _GRID)
        for stroke in strokes:
            drawn[stroke.kind, tone, *apart].update(dict.fromkeys(_trace_stroke(stroke, frame, grid)))
    paths = [{"kind": key[0], "tone": key[1], "name": key[3], "d": "".join(moves)} for key, moves in drawn.items()]
    return sorted(paths, key=lambda one: (_KINDS.index(str(one["kind"])), one["tone"]))


def _draw_places(read: _Read, label: str, amount: str, frame: Frame | None = None) -> dict[str, Any]:
    around, amounts, placed = survey_places(read([amount] if amount else []), amount)
    if around is None:
        return {}
    frame, tops = frame or around, choose_tops(amounts)
    label = label if placed <= APART else ""
    toned = (
        (strokes, choose_tone(cells.get(amount), tops) if amount else TONES - 1, str(cells.get(label) or ""))
        for strokes, cells in read([one for one in (label, amount) if one])
    )
    return {
        "placed": placed,
        "lacking": placed - len(amounts) if amount else 0,
        "is_crowded": placed > APART,
        "height": frame.height,
        "paths": trace_places(toned, frame, placed),
        "legend": write_legend(amounts, tops),
        "ruler": choose_ruler(frame),
        "ground": _trace_ground(frame),
        "degrees": [repr(one) for one in frame.degrees],
    }


@lru_cache(maxsize=16)
def _trace_ground(frame: Frame) -> dict[str, Any]:
    return trace_outlines(frame.sight, frame.project)


def survey_places(places: Iterable[Drawable], amount: str) -> tuple[Frame | None, list[float], int]:
    """Return the frame of some places, their amounts in rising order, and how many they are."""
    west, south, east, north = math.inf, math.inf, -math.inf, -math.inf
    amounts, placed = [], 0
    for strokes, cells in places:
        placed += 1
        if is_amount(cells.get(amount)):
            amounts.append(float(cells[amount]))
        for stroke in strokes:
            across, up = zip(*stroke.positions, strict=True)
            west, south, east, north = min(west, *across), min(south, *up), max(east, *across), max(north, *up)
    return Frame(west, south, east, north) if placed else None, sorted(amounts), placed


def is_amount(cell: Any) -> bool:
    """Tell whether a cell of a column of numbers has one."""
    return cell is not None and math.isfinite(float(cell))


def write_legend(amounts: Iterable[float], tops: Sequence[float]) -> list[dict[str, Any]]:
    """Return the least and the greatest amount of each tone, and how many have it."""
    tones = ((tone, list(same)) for tone, same in groupby(amounts, lambda one: choose_tone(one, tops)))
    return [{"tone": tone, "least": same[0], "most": same[-1], "count": len(same)} for tone, same in tones]


def say_range(tone: dict[str, Any], amount: Field) -> str:
    """Write a line of a legend for people."""
    least, most = (amount.show(int(one) if one.is_integer() else one) for one in (tone["least"], tone["most"]))
    return least if least == most else _("%(least)s to %(most)s") % {"least": least, "most": most}


def _trace_stroke(stroke: Stroke, frame: Frame, grid: int) -> Iterator[str]:
    points = [point for point, _same in groupby(map(frame.project, stroke.positions))]
    if stroke.kind == "point":
        yield from (f"M{x - x % grid} {y - y % grid}h0" for x, y in points)
    else:
        yield "M" + " ".join(f"{x} {y}" for x, y in points) + ("z" if stroke.kind == "area" else "")


def choose_ruler(frame: Frame) -> dict[str, Any]:
    """Return a round distance of at most a quarter of the drawing's width, and how long it is there."""
    most = SIDE / 4 / frame.scale * _KM
    power = 10 ** math.floor(math.log10(most))
    km = max(step * power for step in (1, 2, 5) if step * power <= most or step == 1)
    length = round(km / _KM * frame.scale)
    return {"km": f"{km:g}", "length": length, "x": length + _MARGIN * 3 // 2, "y": frame.height - _MARGIN // 2}
