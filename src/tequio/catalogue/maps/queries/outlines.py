"""The states or municipalities beneath the places of a map, so that one sees where these are."""

from __future__ import annotations

from collections.abc import Callable
from itertools import groupby
from typing import Any

from tequio.tables.mexico.areas import COUNTRY
from tequio.tables.mexico.ground import Box, Ground, Position, read_ground
from tequio.tables.mexico.inegi import USUAL_NAMES

_WIDEST, _CLOSE = 9, 1  # degrees across a drawing that has municipalities; and across one that says where it is
_SLACK = 0.1  # degrees by which the outline of a state may be off
_MOST_AREAS, _MOST_NAMES, _LETTER = 900, 24, 9  # the last: about how wide one of a name is


def trace_outlines(sight: Box, project: Callable[[Position], tuple[int, int]]) -> dict[str, Any]:
    """Return the `paths` of the areas in sight, some of their `names`, and in a close view what it is `near`."""
    span, middle = sight[2] - sight[0], ((sight[0] + sight[2]) / 2, (sight[1] + sight[3]) / 2)
    areas = states = [one for one in read_ground(COUNTRY) if _meets(one.box, sight, _SLACK)]
    if span <= _WIDEST:
        areas = [one for state in states for one in read_ground(state.key) if _meets(one.box, sight)]
        areas = states if len(areas) > _MOST_AREAS else areas
    if not areas:
        return {}
    held = next((one for one in areas if len(one.key) > 2 and one.holds(middle)), None)
    paths = [
        {"d": "".join(_trace_area(one, project) for one in some), "is_apart": is_apart}
        for is_apart, some in groupby(areas, lambda one: bool(held and one.key[:2] != held.key[:2]))
    ]
    near = f"{held.name}, {USUAL_NAMES[held.key[:2]]}" if held and span <= _CLOSE else ""
    return {"paths": paths, "names": _name_areas(areas, sight, project), "near": near}


def _meets(box: Box, sight: Box, slack: float = 0) -> bool:
    return all(box[n] - slack <= sight[n + 2] and sight[n] <= box[n + 2] + slack for n in (0, 1))


def _trace_area(area: Ground, project: Callable[[Position], tuple[int, int]]) -> str:
    return "".join(
        "M" + " ".join(f"{x} {y}" for (x, y), _same in groupby(map(project, one))) + "z" for one in area.rings
    )


def _name_areas(
    areas: list[Ground], sight: Box, project: Callable[[Position], tuple[int, int]]
) -> list[dict[str, Any]]:
    """Name the roomiest first, and none that would touch another's name or leave the drawing."""
    names: list[dict[str, Any]] = []
    (left, bottom), (right, top) = project(sight[:2]), project(sight[2:])
    for one in sorted(areas, key=lambda one: -one.room):
        (x, y), text = project(one.middle), USUAL_NAMES.get(one.key, one.name)
        half = len(text) * _LETTER // 2
        is_free = all(abs(x - other["x"]) > half + other["half"] or abs(y - other["y"]) > 24 for other in names)
        if is_free and left + half < x < right - half and top + 24 < y < bottom - 36 and len(names) < _MOST_NAMES:
            names.append({"text": text, "x": x, "y": y, "half": half})
    return names
