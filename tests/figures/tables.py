"""A published table read from its CSV, the questions that an address asks of it, and how its values are written."""

from __future__ import annotations

import csv
import re
import statistics
import tempfile
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from functools import lru_cache
from typing import Any
from urllib.parse import parse_qsl

import duckdb

from tests.figures.site import Label, Near, OpenData, Page, Said

NUMBERS = ("integer", "number")
MEASURES: dict[str, Any] = {
    "suma": sum,
    "promedio": lambda values: float(statistics.mean(values)),
    "mediana": lambda values: float(statistics.median(values)),
    "minimo": min,
    "maximo": max,
    "distintos": lambda values: len(set(values)),
}
_MONTHS = "enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre"


@dataclass(frozen=True, eq=False)
class Table:
    """A version as the API tells it, and its rows. An empty cell is None, and a number a Decimal."""

    version: dict[str, Any]
    columns: dict[str, dict[str, Any]]
    rows: list[dict[str, Any]]

    def filled(self, name: str) -> list[Any]:
        return [row[name] for row in self.rows if row[name] is not None]

    def title(self, name: str) -> str:
        return str(self.columns.get(name, {}).get("title") or name.replace("_", "…"))


@dataclass(frozen=True)
class Answer:
    """Rows under some names, the amounts last. `found` rows of the table went into it."""

    names: list[str]
    rows: list[tuple[Any, ...]]
    found: int
    is_cut: bool = False


@lru_cache(maxsize=64)
def read_table(data: OpenData, version_id: str) -> Table:
    (version,) = data.api("dataset-versions", id=version_id[-10:])
    columns = {one["name"]: one for one in version["columns"]}
    kinds = {name: Decimal if one["kind"] in NUMBERS else str for name, one in columns.items()}
    rows = data.csv(version["csv_url"]) if version["is_shown"] else []
    return Table(
        version, columns, [{name: kinds[name](row[name]) if row[name] else None for name in kinds} for row in rows]
    )


def find_table(data: OpenData, dataset: str, number: Any = None) -> Table:
    """Return a version of a dataset, or its current one."""
    (told,) = data.api("datasets", id=dataset)
    (version,) = data.api("dataset-versions", dataset=told["urn"], number=int(number or told["version"]))
    return read_table(data, version["id"])


def table_of(page: Page, data: OpenData) -> Table:
    return find_table(data, page.id, page.arguments.get("number"))


def ask(table: Table, query: str) -> Answer:
    """Answer what an address asks: `sql=`, or `tema.es=Salud&agrupar=fecha.mes&medir=dias.promedio`."""
    asked = defaultdict(list)
    for key, value in parse_qsl(query):
        asked[key].append(value)
    if "sql" in asked:
        return ask_sql(table, asked["sql"][0])
    tests = {key.removesuffix(".es"): values for key, values in asked.items() if key.endswith(".es")}
    rows = [row for row in table.rows if all(str(row[name]) in values for name, values in tests.items())]
    by = [one.partition(".")[::2] for one in asked["agrupar"]]
    groups = defaultdict(list)
    for row in rows:
        groups[tuple(_cut_day(row[name], part) for name, part in by)].append(row)
    column, _dot, measure = "".join(asked["medir"]).partition(".")
    found = []
    for key, some in groups.items():
        values = [row[column] for row in some if row[column] is not None] if column else []
        found.append((*key, len(some), *[MEASURES[measure](values) if values else None] * bool(column)))
    names = [*(name for name, _part in by), "Filas", *[column] * bool(column)]
    order = "".join(asked["orden"])
    place = names.index(order.lstrip("-")) if order.lstrip("-") in names else -1
    found.sort(key=lambda row: (row[place] is not None, row[place]), reverse=not order or order[0] == "-")
    most = int("".join(asked["filas"]) or len(found))
    return Answer(names, found[:most], len(rows), most < len(found))


def _cut_day(value: Any, part: str) -> Any:
    return value[: {"anio": 4, "mes": 7}[part]] if value and part else value


def ask_sql(table: Table, sql: str) -> Answer:
    kinds = {"integer": "BIGINT", "number": "DOUBLE", "date": "DATE", "boolean": "BOOLEAN"}
    types = {name: kinds.get(one["kind"], "VARCHAR") for name, one in table.columns.items()}
    with tempfile.NamedTemporaryFile("w", newline="") as file, duckdb.connect() as connection:
        csv.writer(file).writerows(row.values() for row in table.rows)
        file.flush()
        connection.read_csv(file.name, header=False, columns=types).create("data")
        answer = connection.sql(sql)
        return Answer(answer.columns, answer.fetchall(), len(table.rows))


def write_cell(value: Any) -> str:
    """Write a value as a table shows it; a mean has two decimals."""
    if isinstance(value, float):
        return f"{value:.4g}" if abs(value) < 1 else f"{value:,.2f}".removesuffix(".00")
    if isinstance(value, int | Decimal):
        return f"{value:,}"
    if found := re.fullmatch(r"(\d{4})-(\d\d)(?:-(\d\d))?", str(value)):
        year, month, day = found.groups()
        return f"{day}/{month}/{year}" if day else f"{_MONTHS.split()[int(month) - 1]} {year}"
    return {"None": "(sin dato)", "true": "Sí", "false": "No"}.get(str(value), str(value))


def spell(value: Any) -> set[str]:
    """Return the ways to write one value: as a cell, as a code without commas, and with two decimals or fewer."""
    if value is None or isinstance(value, str | date):
        return {write_cell(value)}
    fixed = f"{value:,.2f}"
    ways = {write_cell(value), str(value), fixed, fixed.rstrip("0").rstrip(".")}
    return ways | {one.replace("-", "−") for one in ways}


def say_cells(table: Table, rows: Iterable[dict[str, Any]]) -> Iterator[Said]:
    """Yield each cell under its heading, in the row that has the first text of its own."""
    for row in rows:
        texts = (one for one in row.values() if isinstance(one, str))
        beside = next((one for one in texts if one == write_cell(one) and len(one) < 28), "")
        for name, value in row.items():
            if isinstance(value, str) and len(value) > 28 and table.columns[name]["role"] == "geometry":
                yield Label(r'\{"type": .*')
            elif value is not None:
                yield from (Near(beside, f"{table.title(name)}…: {one}") for one in spell(value))


def stand_alone(texts: Iterable[str]) -> Label:
    """Allow some values that were worked out to be a line of their own, as beside the mark of a drawing."""
    return Label("^(?:" + "|".join(map(re.escape, texts)) + ")$")


def quote_numbers(text: str) -> Iterator[Said]:
    """Yield each number of a text with the words before it, or else after it: a page may show a part of the text."""
    words = text.split()
    for place, word in enumerate(words):
        if re.search(r"\d", word):
            yield Near("", " ".join(words[max(0, place - 2) : place + 1] if place else words[:2]).rstrip(".,;:"))
