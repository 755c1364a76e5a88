"""A table of text as the search for totals sees it: a few columns of amounts, and the columns that name the rows."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Any

import duckdb

from tequio.tables.engine import list_numbers, quote_name
from tequio.tables.mexico.shape import words
from tequio.tables.patterns import compile_lazily
from tequio.tables.reading.cells import kind_of, text_of
from tequio.tables.reading.likeness import is_filler

ONE = 1_000  # amounts are whole thousandths
LONGEST = 80  # characters of a cell that are looked at
_SEEN, _PLACES = 40, 5  # rows that are looked at in each of so many places
_TRIED = 24  # different cells of a column that tell what it holds
_WIDEST, _AMOUNTS, _LABELS = 40, 4, 12  # columns that are looked at, added up, and taken for names
_STEP = 0.9  # of its cells are filled, at most, in a column with the keys of one level
_KEY = compile_lazily(
    r"(?:clave|cve|id\b|folio|cod|c ?p\b|ano\b|anio|year|mes\b|trimestre|semana\b|edad\b|capitulo|concepto|partida).*"
    r"|no|num|numero|cuenta|nivel|ramo|ent|entidad|estado|edo|mun|municipio|mpio|loc|localidad|ageb|mza|manzana|sexo"
)
_NO_AMOUNT = compile_lazily(r"(?:lat|latitud|lon|lng|longitud|altitud|tel|telefono)\b")
_RATE = compile_lazily(
    r"\b(?:tasa|porc\w*|pct|indice|prom\w*|media|mediana|razon|proporcion|capita|esperanza|densidad)\b"
)
_COMMA = r"[^,]*(?:,[0-9]{1,2}|,[0-9]{4,}|\.[0-9]{3},[0-9]+)[^0-9,.]*|[^,]*\.[0-9]{3}\.[0-9]{3}[^,]*"  # for its point
_INDENT = compile_lazily(r"[ \xa0]{2,}\S")
_DECIMAL = compile_lazily(r"\.(?:[0-9]{1,2}|[0-9]{4,})\D*$")


@dataclass(frozen=True, eq=False)
class Label:
    """A column that names rows. `called` is its heading in plain words, `seen` some of its cells.

    `source` is the smallest table that has all its different cells.
    """

    cell: str
    called: str
    seen: Sequence[str]
    has_gaps: bool
    source: str = "data"
    is_indented: bool = False


@dataclass(frozen=True)
class Amount:
    """A column of numbers; `value` is the SQL of one, NULL for a cell that is none."""

    value: str
    is_rate: bool
    name: str = ""


@dataclass(frozen=True)
class Figures:
    """The table `data`, in which no row has a greater rowid than `last`."""

    connection: duckdb.DuckDBPyConnection
    last: int
    labels: Sequence[Label]
    amounts: Sequence[Amount]

    def ask(self, query: str) -> list[Any]:
        """Return all rows of a query."""
        return self.connection.execute(query).fetchall()


def select_rest(found: Collection[int]) -> str:
    """Return the condition of the rows that are not yet known as totals."""
    return f"rowid NOT IN (SELECT {list_numbers(found)})" if found else "true"


def read_figures(
    connection: duckdb.DuckDBPyConnection,
    columns: Sequence[str],
    last: int,
    most: int = _AMOUNTS,
    few: Mapping[str, str] | None = None,
) -> Figures:
    """Tell amounts from names by some rows, from the first to the last; `few` names tables of different cells."""
    columns = columns[:_WIDEST]
    cells = ", ".join(f"left({quote_name(one)}, {LONGEST})" for one in columns)
    starts = [(last - _SEEN) * place // (_PLACES - 1) for place in range(_PLACES)] if last > _SEEN * _PLACES else []
    wheres = [f"rowid BETWEEN {one} AND {one + _SEEN}" for one in starts] or ["true"]
    some = " UNION ALL ".join(f"FROM data WHERE {one}" for one in wheres)
    rows = connection.execute(f"SELECT {cells} FROM ({some})").fetchall()
    labels, amounts = list[Label](), list[tuple[bool, Amount]]()
    steps = _find_steps(columns, rows)
    for name, column in zip(columns, zip(*rows, strict=True), strict=False):
        seen, called = [text for one in column if (text := text_of(one))], words(name)
        different = list(dict.fromkeys(seen))
        different = different[:: len(different) // _TRIED + 1]
        numbers = [one for one in different if kind_of(one) in ("number", "year")]
        names = sum(not is_filler(one) for one in {*different} - {*numbers})
        is_first = names > 1 and not labels and not amounts and all(map(str.isdecimal, numbers))  # keys among names
        if not numbers or len(numbers) < 2 * names or is_first or name in steps or _is_key(called, seen, numbers):
            source = (few or {}).get(name, "data")
            is_indented = sum(map(bool, map(_INDENT.match, filter(None, column)))) > 2
            labels += [Label(quote_name(name), called, seen, None in column, source, is_indented)] if seen else []
        elif not _NO_AMOUNT.match(called):
            is_rate = "%" in name + numbers[0] or bool(_RATE.search(called))
            amount = Amount(_read_amount(quote_name(name), numbers), is_rate, name)
            amounts.append((len(numbers) < min(8, len(rows) // 2), amount))
    amounts.sort(key=lambda one: (one[1].is_rate, one[0]))
    return Figures(connection, last, labels[:_LABELS], [one for _is_poor, one in amounts[:most]])


def _find_steps(columns: Sequence[str], rows: Sequence[Sequence[str | None]]) -> list[str]:
    """Return the columns of keys that stand in steps, one for each level: digits and gaps, before the rows' names."""
    steps = list[str]()
    for name, column in zip(columns[:-1], zip(*rows, strict=True), strict=False):
        seen = [text for one in column if (text := text_of(one))]
        if sum(kind_of(one) == "text" for one in seen[:_TRIED]) * 2 > len(seen[:_TRIED]):
            return steps
        if len(seen) < _STEP * len(rows) and all(map(str.isdecimal, seen)):
            steps.append(name)
    return []


def is_serial(seen: Sequence[str]) -> bool:
    """Tell whether cells mostly count on, one by one."""
    steps = sum(one.isdecimal() and after == str(int(one) + 1) for one, after in pairwise(seen))
    return len(seen) > 5 and steps > 0.7 * len(seen)


def _is_key(called: str, seen: Sequence[str], numbers: Sequence[str]) -> bool:
    if any(re.fullmatch(r"0[0-9][0-9 .-]*", one) for one in numbers) or is_serial(seen):
        return True
    is_called = bool(_KEY.fullmatch(called)) and not any("," in one or "$" in one for one in numbers)
    return is_called or all(kind_of(one) == "year" for one in numbers)


def _read_amount(cell: str, numbers: Sequence[str]) -> str:
    """Return the SQL of a column's numbers, by the mark that most of them have for a point."""
    has_comma = sum(bool(re.fullmatch(_COMMA, one)) for one in numbers) > sum(map(bool, map(_DECIMAL.search, numbers)))
    digits = f"regexp_replace({cell}, '[^0-9{',' if has_comma else '.'}]', '', 'g')"
    sign = f"CASE WHEN contains({cell}, '-') OR contains({cell}, '(') THEN -1 ELSE 1 END"
    written = f"{sign} * try_cast(replace({digits}, ',', '.') AS DOUBLE)"
    written = f"CASE WHEN NOT regexp_matches({cell}, '[A-Za-z]{{4}}.*[0-9]') THEN {written} END"  # “Ramo 33” is none
    value = written if has_comma else f"coalesce(try_cast({cell} AS DOUBLE), {written})"
    return f"try_cast({value} * {ONE} AS BIGINT)"
