"""A table as a Table Schema of version 2. Given back as its rules, it reads the table as it was read without."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from tequio.tables import engine
from tequio.tables.checked import Held
from tequio.tables.kinds.reading import Kind, Order, Reading
from tequio.tables.kinds.signs import MILLIONS, MINUS
from tequio.tables.kinds.values import NotAValue, value_of
from tequio.tables.kinds.words import fold_text
from tequio.tables.profiling import Column
from tequio.tables.rules import schema

PROFILE = "https://datapackage.org/profiles/2.0/tableschema.json"
MOST_CATEGORIES = 20
_LEAST_TIMES = 3  # rows that a category has on average
_LONGEST = 80  # letters of a category or a key
_MOST_SHAPES = 2_000
_KEY = re.compile(r"(?<![a-z])(id|clave|cve|folio|codigo|cod|key|code|consecutivo)(?![a-z])")
_CLOCKS = (" %H:%M:%S", " %H:%M", "T%H:%M:%S", "T%H:%M", " %I:%M:%S %p", " %I:%M %p")
_ISO = re.compile(r"\d{4}-\d\d-\d\d(T\d\d:\d\d:\d\d(\.\d+)?(Z|[-+]\d\d:\d\d)?)?")
_WORDS = ("title", "description", "unit")


def describe_table(held: Held) -> dict[str, Any]:
    """Return the schema of a table that is open. Of a column that may hold personal data, it names no value."""
    personal = {one.column for one in held.found.suspicions}
    personal |= {
        name for one in held.found.findings if one.code.startswith("personal") for name in one.column.split(", ")
    }
    given = (
        {schema.column_name(one["name"]): one for one in held.schema.document.get("fields", ())} if held.schema else {}
    )
    fields = []
    for column in held.found.columns:
        field = _describe_column(held, column)
        field |= {word: said for word in _WORDS if (said := given.get(column.name, {}).get(word))}
        if column.name not in personal and (categories := _list_categories(held, column)):
            field["categories"] = categories
        fields.append(field)
    key = _find_key(held)
    return {"$schema": PROFILE, "fields": fields, "missingValues": [""], **({"primaryKey": [key]} if key else {})}


def _describe_column(held: Held, column: Column) -> dict[str, Any]:
    reading = column.reading
    field: dict[str, Any] = {"name": column.name, "type": str(reading.kind)}
    match reading.kind:
        case Kind.INTEGER | Kind.NUMBER:
            field |= {"decimalChar": reading.decimal} if reading.decimal != "." else {}
            field |= {"groupChar": reading.group} if reading.group else {}
            field |= {"bareNumber": False} if reading.has_signs else {}
        case Kind.DATE | Kind.DATETIME:
            field["format"] = _find_format(held, column)
        case Kind.BOOLEAN:
            field |= {"trueValues": list(reading.yes), "falseValues": list(reading.no)}
    if reading.missing:
        field["missingValues"] = ["", *reading.missing]
    understood = schema.parse({"fields": [field]}).readings[column.name]
    beyond = {one: getattr(reading, one) for one in schema.BEYOND if getattr(reading, one) != getattr(understood, one)}
    if reading.pattern:
        field |= {"unit": reading.unit} if reading.unit else {}
        cells = _sample_shapes(held, column)
        is_usual = not reading.is_tidied and not set(reading.signs) & set(MINUS + MILLIONS)
        if is_usual and len(cells) < 2 * _MOST_SHAPES and _read_cells(cells, reading) == _read_cells(cells, understood):
            return field  # the standard's words are enough
    return field | ({"tequio": beyond} if beyond else {})


def _find_format(held: Held, column: Column) -> str:
    """Return the pattern by which other programs read every date as it is read here; “any” if there is none."""
    reading = column.reading
    values = _read_cells(_sample_shapes(held, column), reading)
    has_hour = reading.kind is Kind.DATETIME
    if all((found := _ISO.fullmatch(one)) and bool(found[1]) == has_hour for one in values):
        return "default"
    two = ("%d", "%m") if reading.order is Order.DAY_FIRST else ("%m", "%d")
    orders = [("%Y", "%m", "%d"), (*two, "%Y"), (*two, "%y"), ("%d", "%b", "%Y"), ("%d", "%b", "%y")]
    days = [mark.join(order) for order in orders for mark in ("/", "-", ".", " ", "")]
    ways = (day + clock for day in days for clock in (_CLOCKS if has_hour else ("",)))
    return next((way for way in ways if _fits_all(way, values, has_hour=has_hour)), "any")


def _sample_shapes(held: Held, column: Column) -> list[str | None]:
    """Return two cells of each way in which a column writes its values."""
    cell = engine.quote_name(column.name)
    shapes = held.table.connection.execute(
        f"SELECT min({cell}), max({cell}) FROM (SELECT DISTINCT {cell} FROM data) "
        f"GROUP BY regexp_replace({cell}, '[0-9]', '9', 'g') LIMIT {_MOST_SHAPES}"
    ).fetchall()
    return [one for pair in shapes for one in pair]


def _read_cells(cells: list[str | None], reading: Reading) -> dict[str, Any]:
    values = {}
    for cell in cells:
        try:
            if cell and (value := value_of(cell, reading)) is not None:
                values[cell] = value
        except NotAValue:
            continue
    return values


def _fits_all(way: str, values: Mapping[str, Any], *, has_hour: bool) -> bool:
    try:
        read = ((datetime.strptime(cell, way), value) for cell, value in values.items())  # noqa: DTZ007
        return all((moment if has_hour else moment.date()) == value for moment, value in read)
    except ValueError:
        return False


def _list_categories(held: Held, column: Column) -> list[str]:
    is_few = not column.is_estimated and 1 < column.distinct <= min(MOST_CATEGORIES, column.filled / _LEAST_TIMES)
    if column.reading.kind is not Kind.STRING or not is_few or column.longest > _LONGEST:
        return []
    cells = held.table.connection.execute(f"SELECT DISTINCT {engine.quote_name(column.name)} FROM data").fetchall()
    return sorted(_read_cells([one for (one,) in cells], column.reading))


def _find_key(held: Held) -> str:
    """Return the first column that is called like a key, and is one: filled throughout, no value twice."""
    for column in held.found.columns:
        is_whole = 1 < column.rows == column.filled and column.reading.kind in (Kind.STRING, Kind.INTEGER)
        if is_whole and column.longest <= _LONGEST and _KEY.search(fold_text(column.name)):
            asked = f"SELECT count(DISTINCT trim({engine.quote_name(column.name)})) FROM data"
            if held.table.connection.execute(asked).fetchall() == [(column.rows,)]:
                return column.name
    return ""
