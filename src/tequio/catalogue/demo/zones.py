"""Layers of our own around León: a honeycomb of zones with what was invested in each, lamps and lanes. None is real."""

from __future__ import annotations

import json
import math
from collections.abc import Iterator
from datetime import date, timedelta
from pathlib import Path
from random import Random
from typing import Any

_MIDDLE = (-101.68, 21.12)
_RADIUS = 0.012  # of a zone, in degrees of latitude
_RINGS = 3
_LAMPS = 1_250
_PROGRAMMES = ("Agua y drenaje", "Calles y banquetas", "Mejora de vivienda", "Espacios públicos")


def write_zones(to: Path) -> None:
    """Write them as GeoJSON, the same each time."""
    to.write_text(json.dumps({"type": "FeatureCollection", "features": list(_invent_zones())}), encoding="utf-8")


def write_lamps(to: Path) -> None:
    """Write points as CSV: more than a map program asks for at once, and a few without a place."""
    chance, rows = Random(129), ["clave,instalada,potencia_w,costo_mxn,solar,latitud,longitud"]  # noqa: S311 (no secret)
    for number in range(1, _LAMPS + 1):
        east, north = _place_corner(chance.uniform(-3, 3), chance.uniform(-3, 3), 0)
        day, watts = date(2020, 1, 1) + timedelta(days=chance.randrange(366)), chance.choice((40, 60, 100))
        told = f"{number:05},{day},{watts},{watts * chance.uniform(60, 90):.2f},{chance.choice(('sí', 'no', 'no'))}"
        rows.append(f"{told},{north},{east}" if number % 400 else f"{told},,")
    to.write_text("\n".join([*rows, ""]), encoding="utf-8")


def write_lanes(to: Path) -> None:
    """Write lines as GeoJSON: each goes along three sides of a zone."""
    chance, lanes = Random(130), []  # noqa: S311 (no secret)
    for number, zone in enumerate(list(_invent_zones())[::3], start=1):
        told = {
            "tramo": f"Tramo {number:02}",
            "separacion": chance.choice(("Bolardos", "Camellón", "Solo pintura")),
            "ancho_m": chance.choice((1.5, 1.8, 2.4)),
        }
        line = {"type": "LineString", "coordinates": zone["geometry"]["coordinates"][0][number % 4 :][:4]}
        lanes.append({"type": "Feature", "properties": told, "geometry": line})
    to.write_text(json.dumps({"type": "FeatureCollection", "features": lanes}), encoding="utf-8")


def _invent_zones() -> Iterator[dict[str, Any]]:
    chance, span = Random(128), range(-_RINGS, _RINGS + 1)  # noqa: S311 (no secret)
    cells = [(q + r / 2, r * math.sqrt(3) / 2) for r in reversed(span) for q in span if abs(q + r) <= _RINGS]
    for number, (x, y) in enumerate(cells, start=1):
        need = 1 + math.hypot(x + 1, y - 1) + chance.random()
        told = {
            "zona": f"Zona {number:02}",
            "programa": chance.choice(_PROGRAMMES),
            "monto_mxn": round(need * 1_150) * 1_000,
            "obras": round(need * 2),
            "personas_beneficiadas": round(need * chance.uniform(300, 500)),
            "comites_ciudadanos": chance.randint(1, 4),
            "anio": 2020,
        }
        ring = [_place_corner(x * math.sqrt(3), y * math.sqrt(3), corner % 6) for corner in range(7)]
        yield {"type": "Feature", "properties": told, "geometry": {"type": "Polygon", "coordinates": [ring]}}


def _place_corner(x: float, y: float, corner: int) -> list[float]:
    angle = math.radians(30 + 60 * corner)
    east = (x + math.cos(angle)) * _RADIUS / math.cos(math.radians(_MIDDLE[1]))
    return [round(_MIDDLE[0] + east, 5), round(_MIDDLE[1] + (y + math.sin(angle)) * _RADIUS, 5)]
