"""Invented answers of the shapes that charts meet."""

from __future__ import annotations

import math
from datetime import date
from typing import Any

from tequio.lab.plots.vocab import Column, Kind, Sheet
from tequio.tables.mexico.areas import read_territory

COUNT, MEAN = Column("Solicitudes", True, adds_up=True), Column("Días de respuesta", True)
TOPICS = ("Agua", "Transporte", "Seguridad pública", "Salud", "Parques", "Obras", "Cultura")
TOWNS = ("Monterrey", "Apodaca", "Guadalupe", "General Escobedo", "San Nicolás de los Garza", "Juárez")


def make_sheet(columns: list[str | Column], rows: Any, **more: Any) -> Sheet:
    """Return an answer in Nuevo León; of a column that is only named, all is guessed."""
    named = [Column(one) if isinstance(one, str) else one for one in columns]
    return Sheet(named, list(rows), **{"territory": "19", **more})


def list_months(topics: int) -> list[tuple[date, str, int]]:
    return [
        (
            date(2023 + n // 12, n % 12 + 1, 1),
            topic,
            round((900 + 160 * math.sin(n / 2 + k)) / (k + 1) + n * (k % 3) * 9),
        )
        for n in range(24)
        for k, topic in enumerate(TOPICS[:topics])
    ]


def list_examples() -> dict[str, tuple[Sheet, Kind]]:
    """Return an answer for each way to draw."""
    towns = [(name, 12840 // (n + 1)) for n, name in enumerate(TOWNS)]
    every = {one.name: 20 + n * 137 % 900 for n, one in enumerate(read_territory("19").areas) if n % 13} | dict(towns)
    sexes = [
        (name, sex, n + k * (n * 7 % 2900 - 900))
        for name, n in towns[:4]
        for k, sex in enumerate(("Mujeres", "Hombres"))
    ]
    gapped = make_sheet(
        ["Mes", COUNT], [(on, n) for on, _, n in list_months(1) if (on.year, on.month // 2) != (2023, 3)]
    )
    cloud = [(name, n, 4 + n**0.4 + n % 5) for name, n in every.items()]
    money = zip(range(2019, 2025), (41e6, -18e6, 12.5e6, 56e6, 71e6, 64e6), strict=True)
    return {
        "bars": (make_sheet(["Municipio", COUNT], towns), Kind.BARS),
        "grouped": (make_sheet(["Municipio", "Sexo", COUNT], sexes), Kind.BARS),
        "columns": (make_sheet(["Año", Column("Balance", unit="$")], money), Kind.BARS),
        "line": (gapped, Kind.LINES),
        "lines": (make_sheet(["Mes", "Tema", COUNT], list_months(5)), Kind.LINES),
        "area": (gapped, Kind.AREAS),
        "areas": (make_sheet(["Mes", "Tema", COUNT], list_months(7)), Kind.AREAS),
        "dots": (make_sheet(["Municipio", "Sexo", COUNT], sexes), Kind.DOTS),
        "scatter": (make_sheet(["Municipio", COUNT, MEAN], cloud), Kind.DOTS),
        "map": (make_sheet(["Municipio", COUNT], [*every.items(), ("Foráneo", 12)]), Kind.MAP),
        "multiples": (make_sheet(["Mes", "Tema", COUNT], list_months(6)), Kind.MULTIPLES),
        "panels": (make_sheet(["Municipio", COUNT, MEAN], cloud[:6]), Kind.MULTIPLES),
    }
