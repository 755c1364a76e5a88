"""The places of a version as the paths of an SVG, in tones by an amount."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import Any

from tequio.catalogue.maps.checks import Position, Stroke
from tequio.catalogue.maps.queries import Layer, read_places
from tequio.catalogue.maps.tiles.clipping import choose_zoom
from tequio.catalogue.maps.tiles.pyramid import bound_places, sample_places
from tequio.catalogue.maps.vocab import MOST_PLACES, MOST_SHAPE_BYTES, TONES
from tequio.catalogue.vocab import Role
from tequio.kit.tones import choose_tone, choose_tops

SIDE, _MARGIN = 1000, 24
_APART = 300  # so many places are each drawn by themselves, and say their name
_GRID = 8  # where there are more, points that stand nearer than this are one
_KM = 111.2  # of a degree of latitude
_LEAST_DEGREES = 0.01
_KINDS = ("area", "line", "point")  # from below
_Read = Callable[[list[str]], Iterable[tuple[list[Stroke], dict[str, Any]]]]  # each place, and the cells that are named


@dataclass(frozen=True)
class _Frame:
    """The part of the Earth that is drawn, with degrees of longitude as long as they are in its middle."""

    west: float
    south: float
    east: float
    north: float

    @property
    def narrowing(self) -> float:
        return max(math.cos(math.radians((self.south + self.north) / 2)), 0.05)

    @property
    def scale(self) -> float:
        longest = max((self.east - self.west) * self.narrowing, (self.north - self.south) * 1.25, _LEAST_DEGREES)
        return (SIDE - 2 * _MARGIN) / longest

    @property
    def height(self) -> int:
        return max(round((self.north - self.south) * self.scale) + 4 * _MARGIN, SIDE // 4)

    def project(self, position: Position) -> tuple[int, int]:
        x = SIDE / 2 + (position[0] - (self.west + self.east) / 2) * self.narrowing * self.scale
        y = (self.height - _MARGIN) / 2 - (position[1] - (self.south + self.north) / 2) * self.scale
        return round(x), round(y)


def draw_map(layer: Layer, amount: str) -> dict[str, Any]:
    """Return what a template draws, as plain JSON; `amount` names the column of the tones, if any.

    Tone 0 is that of places without the amount. Where no row has a place, there is only `unplaced`.
    A layer past the limits is drawn as a tile is made, and `left_out` counts the places that did not fit.
    """
    label = layer.label.name if layer.label else ""
    if layer.version.rows <= MOST_PLACES and (Role.GEOMETRY not in layer.where or layer.size <= MOST_SHAPE_BYTES):
        drawing = _draw_places(
            lambda names: ((place.strokes, cells) for place, cells in read_places(layer, names) if place), label, amount
        )
        return drawing | {"unplaced": layer.version.rows - drawing.get("placed", 0)}
    box, placed = bound_places(layer)
    if box is None:
        return {"unplaced": layer.version.rows}
    sample = sample_places(layer, choose_zoom(box) + 1, [label, amount])
    told = {"unplaced": layer.version.rows - placed, "left_out": placed - len(sample)}
    return _draw_places(lambda _names: sample, label, amount) | told


def _draw_places(read: _Read, label: str, amount: str) -> dict[str, Any]:
    frame, amounts, placed = _survey_places(read, amount)
    if frame is None:
        return {}
    tops = choose_tops(amounts)
    drawn: dict[tuple[str, int, int, str], dict[str, None]] = defaultdict(dict)
    label = label if placed <= _APART else ""
    for number, (strokes, cells) in enumerate(read([one for one in (label, amount) if one])):
        tone = choose_tone(cells.get(amount), tops) if amount else TONES - 1
        for stroke in strokes:
            apart = (number, str(cells.get(label) or "")) if placed <= _APART else (0, "")
            moves = _trace_stroke(stroke, frame, 1 if placed <= _APART else _GRID)
            drawn[stroke.kind, tone, *apart].update(dict.fromkeys(moves))
    paths = [{"kind": key[0], "tone": key[1], "name": key[3], "d": "".join(moves)} for key, moves in drawn.items()]
    paths.sort(key=lambda one: (_KINDS.index(str(one["kind"])), one["tone"]))
    return {
        "placed": placed,
        "lacking": placed - len(amounts) if amount else 0,
        "is_crowded": placed > _APART,
        "height": frame.height,
        "paths": paths,
        "legend": _write_legend(amounts, tops),
        "ruler": _choose_ruler(frame),
    }


def _survey_places(read: _Read, amount: str) -> tuple[_Frame | None, list[float], int]:
    west, south, east, north = math.inf, math.inf, -math.inf, -math.inf
    amounts, placed = [], 0
    for strokes, cells in read([amount] if amount else []):
        placed += 1
        if _is_amount(cells.get(amount)):
            amounts.append(float(cells[amount]))
        for stroke in strokes:
            across, up = zip(*stroke.positions, strict=True)
            west, south, east, north = min(west, *across), min(south, *up), max(east, *across), max(north, *up)
    return _Frame(west, south, east, north) if placed else None, sorted(amounts), placed


def _is_amount(cell: Any) -> bool:
    return cell is not None and math.isfinite(float(cell))


def _write_legend(amounts: Iterable[float], tops: Sequence[float]) -> list[dict[str, Any]]:
    tones = ((tone, list(same)) for tone, same in groupby(amounts, lambda one: choose_tone(one, tops)))
    return [{"tone": tone, "least": same[0], "most": same[-1], "count": len(same)} for tone, same in tones]


def _trace_stroke(stroke: Stroke, frame: _Frame, grid: int) -> Iterator[str]:
    points = [point for point, _same in groupby(map(frame.project, stroke.positions))]
    if stroke.kind == "point":
        yield from (f"M{x - x % grid} {y - y % grid}h0" for x, y in points)
    else:
        yield "M" + " ".join(f"{x} {y}" for x, y in points) + ("z" if stroke.kind == "area" else "")


def _choose_ruler(frame: _Frame) -> dict[str, Any]:
    """Return a round distance of at most a quarter of the drawing's width, and how long it is there."""
    most = SIDE / 4 / frame.scale * _KM
    power = 10 ** math.floor(math.log10(most))
    km = max(step * power for step in (1, 2, 5) if step * power <= most or step == 1)
    length = round(km / _KM * frame.scale)
    return {"km": f"{km:g}", "length": length, "x": length + _MARGIN * 3 // 2, "y": frame.height - _MARGIN // 2}
