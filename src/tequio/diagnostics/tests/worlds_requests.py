"""Invented exports of the national platform, and what is made of them by calling actions."""

from __future__ import annotations

import csv
import io
import zipfile
from collections.abc import Iterable, Iterator, Mapping
from datetime import date, datetime
from itertools import count
from pathlib import Path
from random import Random
from tempfile import NamedTemporaryFile
from types import SimpleNamespace
from typing import Any

from tequio.diagnostics.requests import actions, intake
from tequio.diagnostics.requests.models import RequestImport, RequestReport, RequestTopic
from tequio.diagnostics.requests.queries.counting import count_period
from tequio.diagnostics.requests.words import read_groups

HEADER = ["Folio", "FechaSolicitud", "Dependencia", "TipoSolicitud", "DescripcionSolicitud", "OtrosDatos"]
CULTURE, PUBLIC = "Secretaría de Cultura", "Información pública"
_FOLIOS = count(191_110_023_000_001)
_AROUND = (
    "Con fundamento en el artículo sexto de la Constitución, solicito en versión pública y por este medio todo "
    "documento que obre en sus archivos sobre {}, del expediente {}, desglosado por mes, área y monto, de 2018 a la "
    "fecha. Si no existe, pido que así se declare y se me indique a quién dirigirme. Agradezco su atención."
)


def make_rows(
    many: int, text: str, *, to: str = CULTURE, day: str = "15/03/2023", kind: str = PUBLIC
) -> list[list[str]]:
    """Return so many requests that differ only in their folio."""
    return [[str(next(_FOLIOS)), day, to, kind, text, ""] for _one in range(many)]


def invent_rows(many: int, names: list[str], chance: Random) -> Iterator[list[str]]:
    """Yield requests of 2022 as long as real ones, each about one word, which its last cell repeats."""
    words = [word for group in read_groups().values() for word in group]
    for _one in range(many):
        word, day = chance.choice(words), f"{chance.randint(1, 28)}/{chance.randint(1, 12)}/2022"
        yield [
            str(next(_FOLIOS)),
            day,
            chance.choice(names),
            PUBLIC,
            _AROUND.format(word, chance.getrandbits(40)),
            word,
        ]


def write_csv(rows: Iterable[list[str]], header: list[str] = HEADER, encoding: str = "utf-8", **how: Any) -> bytes:
    """Return rows as a file."""
    text = io.StringIO()
    csv.writer(text, **how).writerows([header, *rows])
    return text.getvalue().encode(encoding)


def pack(files: Mapping[str, bytes | str]) -> bytes:
    """Return some files as a zip."""
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as package:
        for name, one in files.items():
            package.writestr(name, one)
    return file.getvalue()


def bring(world: SimpleNamespace, at: datetime, content: bytes | list[list[str]], **how: Any) -> RequestImport:
    """Import a file, or some rows."""
    with NamedTemporaryFile() as file:
        file.write(content if isinstance(content, bytes) else write_csv(content))
        file.flush()
        batch = actions.open_import(jurisdiction=world.jurisdiction, actor=world.coordination, at=at)
        return intake.read_import(batch, Path(file.name), clock=lambda: at, **how)


def name_topic(world: SimpleNamespace, at: datetime, name: str, *words: str, **more: Any) -> RequestTopic:
    """Name a topic; without words, its name is the one."""
    by = {"actor": world.coordination, "at": at}
    return actions.save_topic(jurisdiction=world.jurisdiction, name=name, words=words or [name], **more, **by)


def draft(
    world: SimpleNamespace, at: datetime, first: date = date(2019, 1, 1), title: str = "Lo que se pidió"
) -> RequestReport:
    """Count all from a day until today."""
    place = world.jurisdiction
    counted = count_period(place, first, place.day_of(at))
    return actions.save_report(jurisdiction=place, title=title, counted=counted, actor=world.coordination, at=at)


def published(world: SimpleNamespace, at: datetime, counts: Mapping[str, int]) -> RequestReport:
    """Publish a report with so many requests of each topic, whose name is its word."""
    for name in counts:
        name_topic(world, at, name)
    today = str(world.jurisdiction.day_of(at))
    bring(world, at, [row for name, many in counts.items() for row in make_rows(many, name, day=today)])
    return actions.WORKFLOW.publish(item=draft(world, at), actor=world.coordination, at=at)
