"""Villa Ejemplo, a town of our own on both banks of a river: its neighbourhoods, mains and tanks. None is real."""

from __future__ import annotations

import json
import math
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise, product
from pathlib import Path
from random import Random
from typing import Any

_MIDDLE, _DEGREES = (-100.05, 26.2), (0.01, 0.009)  # of a kilometre there
_STREET = 0.018  # half its width, in kilometres
_QUARTERS = {
    "Poniente": (-3.4, -0.1, -0.95, 2.2),
    "Centro": (-0.9, -0.1, 1.0, 2.2),
    "Oriente": (1.05, -0.1, 3.4, 2.2),
    "Ribera": (-2.8, -2.1, -0.1, -0.3),
    "Sur": (-0.05, -2.1, 3.0, -0.3),
}
_TREES = ("Nogal", "Sabino", "Encino", "Ébano", "Fresno", "Álamo", "Cedro", "Sauce", "Roble", "Pirul", "Olmo", "Laurel")
_MAINS = {
    "Línea del río": [(-2.9, -0.2), (3.0, -0.2)],
    "Ramal poniente": [(-0.925, -0.2), (-0.925, 1.9)],
    "Ramal oriente": [(1.025, -0.2), (1.025, 1.7)],
    "Ramal sur": [(-0.075, -0.2), (-0.075, -1.8)],
}
Spot = tuple[float, float]


def write_neighbourhoods(to: Path) -> None:
    """Write areas as GeoJSON, the same each time: the farther and the higher, the less water."""
    chance, rows = Random(136), []  # noqa: S311 (no secret)
    names = [form.format(tree) for form, tree in product(("El {}", "{} Alto", "{} Bajo", "Los {}s", "{} II"), _TREES)]
    names = [one.replace("ls", "les") for one in chance.sample(names, len(names))]
    for sector, quarter in _QUARTERS.items():
        for west, south, east, north in _cut_quarter(quarter, chance):
            x, y = (west + east) / 2, (south + north) / 2
            if math.hypot(x / 3.1, y / 2.05) < 1:
                hours = max(4, min(24, round(27 - 6 * math.hypot(x - 0.6, y * 1.3 + 0.3) + chance.uniform(-2, 2))))
                homes = round((east - west) * (north - south) * chance.uniform(900, 1900))
                told = {"colonia": names.pop(), "sector": sector, "viviendas": homes, "horas_con_agua": hours}
                told["fugas_reportadas"] = round((28 - hours) * chance.uniform(1.5, 3))
                ring = _bend_line([(west, south), (east, south), (east, north), (west, north), (west, south)])
                rows.append((told, [ring]))
    _write_town(to, "Polygon", rows)


def write_mains(to: Path) -> None:
    """Write lines: along the river and the avenues."""
    mains = zip(_MAINS.items(), (90, 30, 60, 45), strict=True)
    _write_town(
        to, "LineString", [({"tramo": name, "diametro_cm": wide}, _bend_line(way)) for (name, way), wide in mains]
    )


def write_tanks(to: Path) -> None:
    """Write points: where each main ends."""
    ends = [_MAINS["Línea del río"][0], *(way[-1] for way in _MAINS.values())]
    tanks = enumerate(zip(ends, (400, 5000, 400, 2500, 1200), strict=True), start=1)
    _write_town(
        to, "Point", [({"tanque": f"Tanque {n}", "capacidad_m3": held}, _bend_spot(*at)) for n, (at, held) in tanks]
    )


def _write_town(to: Path, kind: str, rows: Iterable[tuple[Any, Any]]) -> None:
    found = [
        {"type": "Feature", "properties": told, "geometry": {"type": kind, "coordinates": at}} for told, at in rows
    ]
    to.write_text(json.dumps({"type": "FeatureCollection", "features": found}), encoding="utf-8")


def _cut_quarter(box: Sequence[float], chance: Random) -> Iterator[Sequence[float]]:
    west, south, east, north = box
    share = chance.uniform(0.38, 0.62)
    x, y = west + (east - west) * share, south + (north - south) * share
    if (east - west) * (north - south) < 0.42 + 0.11 * math.hypot(x, y):
        yield west + _STREET, south + _STREET, east - _STREET, north - _STREET
    elif east - west > 1.35 * (north - south):
        yield from (*_cut_quarter((west, south, x, north), chance), *_cut_quarter((x, south, east, north), chance))
    else:
        yield from (*_cut_quarter((west, south, east, y), chance), *_cut_quarter((west, y, east, north), chance))


def _bend_line(corners: Sequence[Spot]) -> list[list[float]]:
    bent = []
    for (x, y), (to_x, to_y) in pairwise(corners):
        steps = math.ceil(math.hypot(to_x - x, to_y - y) / 0.15)
        bent += [_bend_spot(x + (to_x - x) * n / steps, y + (to_y - y) * n / steps) for n in range(steps)]
    return [*bent, _bend_spot(*corners[-1])]


def _bend_spot(x: float, y: float) -> list[float]:
    """Streets follow the river, and less so the farther they are from it."""
    across = x + 0.12 * y + 0.1 * math.sin(y * 1.3 + x)
    up = y - 0.1 * x + 0.3 * math.sin(x * 1.5) / (1 + (y + 0.2) ** 2)
    return [round(_MIDDLE[0] + across * _DEGREES[0], 5), round(_MIDDLE[1] + up * _DEGREES[1], 5)]
