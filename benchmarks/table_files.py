"""The tables on which whole commands are timed, each with a Table Schema that the peer reads as we do.

The peer stops at its thousandth error, so these files hold far fewer: both sides read them to the end.
"""

from __future__ import annotations

import csv
import random
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import timedelta
from itertools import count
from pathlib import Path
from typing import Any

from tequio.tables.tests import planted

_SPOILT = 20_000  # one row in so many has an age that cannot be


@dataclass(frozen=True)
class Table:
    """A kind of table: its fields as Table Schema says them, and what makes one row of it."""

    fields: list[dict[str, Any]]
    make_row: Callable[[random.Random, int], list[Any]]

    @property
    def schema(self) -> dict[str, Any]:
        """Its Table Schema."""
        return {"fields": self.fields, "primaryKey": ["folio"], "missingValues": ["", "S/D"]}

    @property
    def header(self) -> list[str]:
        """The names of its columns."""
        return [one["name"] for one in self.fields]

    def rows(self) -> Iterator[list[Any]]:
        """Yield rows without end, always the same."""
        chance = random.Random(1)
        return (self.make_row(chance, number) for number in count(1))

    def count_spoilt(self, rows: int) -> int:
        """Return how many of its first rows break a rule."""
        return rows // _SPOILT

    def write(self, path: Path, *, megabytes: int) -> int:
        """Write about so much as CSV, and return how many rows it has."""
        with path.open("w", encoding="utf-8", newline="") as file:
            writer = csv.writer(file, lineterminator="\n")
            writer.writerow(self.header)
            for number, row in enumerate(self.rows(), start=1):
                writer.writerow(row)
                if number % 256 == 0 and file.tell() >= megabytes * 1_000_000:
                    break
        return number


def _field(name: str, kind: str, **constraints: Any) -> dict[str, Any]:
    return {"name": name, "type": kind, **({"constraints": constraints} if constraints else {})}


def _short_row(chance: random.Random, number: int) -> list[Any]:
    code, place, *_where = chance.choice(planted.PLACES)
    return [
        number,
        planted.FIRST_DAY + timedelta(days=chance.randrange(2400)),
        code,
        place,
        chance.choice(planted.WAYS),
        chance.choice(planted.SEXES),
        430 if number % _SPOILT == 0 else chance.randrange(18, 90),
        chance.randrange(50_000_000) / 100,
        chance.randrange(1, 40),
        "sí" if chance.random() < 0.2 else "no",
    ]


def _long_row(chance: random.Random, number: int) -> list[Any]:
    return [*_short_row(chance, number), chance.choice(planted.OFFICES), planted.write_request(chance)]


_FIELDS = [
    _field("folio", "integer", required=True),
    _field("fecha", "date", required=True, minimum="2019-01-01"),
    _field("clave_municipio", "string", pattern="[0-9]{5}"),
    _field("municipio", "string"),
    _field("medio", "string", enum=list(planted.WAYS)),
    _field("sexo", "string", enum=list(planted.SEXES)),
    _field("edad", "integer", minimum=0, maximum=120),
    _field("monto", "number", minimum=0),
    _field("dias", "integer", minimum=0),
    _field("prorroga", "boolean") | {"trueValues": ["sí"], "falseValues": ["no"]},
]
SHORT = Table(_FIELDS, _short_row)
LONG = Table([*_FIELDS, _field("dependencia", "string", required=True), _field("descripcion", "string")], _long_row)
