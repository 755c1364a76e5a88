"""Invented requests for information, as untidy as an office's system exports them. The same file each time."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta
from pathlib import Path
from random import Random

from tequio.kit.days import write_digits

HEADER = (
    "folio",
    "fecha_recepcion",
    "tema",
    "dependencia",
    "clave_municipio",
    "municipio",
    "sexo",
    "medio",
    "estatus",
    "dias_de_respuesta",
    "costo",
)
YEARS = (2021, 2022, 2023)
# Who answers each topic, and how much it was asked about in each year: the first three of 2023 are not those of all.
TOPICS = {
    "Agua y drenaje": ("Área inventada de Agua", (4, 21, 13)),
    "Contratos y licitaciones": ("Área inventada de Compras", (19, 16, 11)),
    "Sueldos y nómina": ("Área inventada de Personal", (18, 13, 9)),
    "Transporte público": ("Área inventada de Vialidad", (7, 9, 19)),
    "Calidad del aire": ("Área inventada de Ambiente", (5, 7, 16)),
    "Seguridad pública": ("Área inventada de Vigilancia", (14, 11, 10)),
    "Salud": ("Área inventada de Clínicas", (16, 8, 6)),
    "Obra pública": ("Área inventada de Vialidad", (7, 6, 7)),
    "Becas y apoyos": ("Área inventada de Apoyos", (7, 6, 6)),
    "Cultura": ("Área inventada de Artes", (3, 3, 3)),
}
# INEGI's keys.
MUNICIPALITIES = {
    ("19039", "Monterrey"): 34,
    ("19026", "Guadalupe"): 15,
    ("19006", "Apodaca"): 13,
    ("19046", "San Nicolás de los Garza"): 11,
    ("19021", "General Escobedo"): 9,
    ("19019", "San Pedro Garza García"): 8,
    ("19048", "Santa Catarina"): 7,
    ("19033", "Linares"): 3,
}


def _list_lots[T](weights: dict[T, int]) -> list[T]:
    """Return each as often as it weighs."""
    return [one for one, weight in weights.items() for _each in range(weight)]


_PLACES = _list_lots(MUNICIPALITIES)
_SEXES = _list_lots({"Mujer": 46, "Hombre": 44, "No lo dijo": 10})
_MEANS = _list_lots({"Plataforma": 81, "Correo": 12, "Ventanilla": 7})
_OUTCOMES = _list_lots({"Entregada": 71, "Entregada en parte": 11, "Inexistente": 9, "Reservada": 5, "No compete": 4})
_FAULTS = _list_lots({"": 985, "day": 3, "days": 4, "capitals": 4, "space": 3, "twice": 1})


def write_requests(to: Path, rows: int = 100_000) -> None:
    """Write them in Windows' encoding, below a title, with days in two ways and a fault in one row of 67."""
    chance = Random(17)  # noqa: S311 (no secret)
    lines = ["Solicitudes de información recibidas, 2021 a 2023", "", ";".join(HEADER)]
    topics = [_list_lots({name: one[1][n] for name, one in TOPICS.items()}) for n in range(len(YEARS))]
    days = [_write_days(year) for year in YEARS]
    for number in range(rows):
        year = number * len(YEARS) // rows
        row = _invent_request(chance, number, days[year], _draw(chance, topics[year]))
        if fault := _draw(chance, _FAULTS):
            _spoil_request(row, fault, number)
        lines.append(";".join(row))
    to.write_bytes("\r\n".join([*lines, ""]).encode("cp1252"))


def _draw[T](chance: Random, lots: Sequence[T]) -> T:
    return lots[int(chance.random() * len(lots))]


def _write_days(year: int) -> list[str]:
    days = (date(year, 1, 1) + timedelta(days=number) for number in range(365))
    return [write_digits(day) if year == YEARS[0] else day.isoformat() for day in days]


def _invent_request(chance: Random, number: int, days: Sequence[str], topic: str) -> list[str]:
    place = _draw(chance, _PLACES)
    return [
        _write_folio(number),
        chance.choice(days),
        topic,
        TOPICS[topic][0],
        *place,
        _draw(chance, _SEXES),
        _draw(chance, _MEANS),
        _draw(chance, _OUTCOMES),
        str(round(chance.triangular(1, 30, 8))),
        _invent_cost(chance),
    ]


def _invent_cost(chance: Random) -> str:
    cents = chance.randrange(200, 180_000)
    return f"${cents / 100:,.2f}" if chance.randrange(10) == 9 else "$0.00"


def _write_folio(number: int) -> str:
    return f"SI-{number + 1:06}"


def _spoil_request(row: list[str], fault: str, number: int) -> None:
    column, cell = {
        "day": ("fecha_recepcion", "31/02/2022"),
        "days": ("dias_de_respuesta", "pendiente"),
        "capitals": ("municipio", row[5].upper()),
        "space": ("estatus", f"{row[8]} "),
        "twice": ("folio", _write_folio(max(number - 1, 0))),
    }[fault]
    row[HEADER.index(column)] = cell
