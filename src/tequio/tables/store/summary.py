"""What stands in each column of a version, in few numbers. Values are written as text.

Rows that are marked as totals count only in `filled` and `totals`, and in the column that marks them.

filled       cells that have a value
totals       those of them that stand in rows of totals, if any
distinct     different values; with `is_estimate` those of the first rows only, so there are at least as many
least, most  of numbers and days
bins         of these: [{from, to, count}], both ends included, cut at round numbers, months or years
common       of a column whose values repeat: [{value, count}], the most frequent first
box          of a column that begins with shapes of GeoJSON: [west, south, east, north] of those on the Earth
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import date, datetime, timedelta
from decimal import Decimal
from itertools import count, pairwise
from typing import Any

import duckdb

from tequio.tables import engine
from tequio.tables.store.casting import value_text
from tequio.tables.totals.name import find_mark

MOST_BINS, MOST_COMMON = 16, 6
_LONGEST = 80  # letters of a value
_TOGETHER = 50  # columns of one statement
_FIRST_CELLS, _FEWEST_ROWS = 100_000, 200  # that tell whether values repeat
_REPEATING = 0.7  # different values among those cells, at most
_DAYS = ("DATE", "TIMESTAMP")
_NUMBER = r"\s*(-?[0-9]+(?:\.[0-9]+)?(?:[eE][-+]?[0-9]+)?)\s*"
_POSITION = re.compile(rf"\[{_NUMBER},{_NUMBER}[],]")
_SHAPES_AT_ONCE = 16

Span = tuple[Any, Any]


def summarise_columns(database: engine.Readable) -> dict[str, dict[str, Any]]:
    """Return plain JSON by the name of each column."""
    found: dict[str, dict[str, Any]] = {}
    with engine.read_database(database) as connection:
        columns = [(str(one[0]), str(one[1])) for one in connection.execute("DESCRIBE data").fetchall()]
        first = max(_FEWEST_ROWS, _FIRST_CELLS // len(columns))
        mark = find_mark(columns)
        parts = f"(FROM data WHERE {mark} IS NOT true) AS data" if mark else "data"
        for at in range(0, len(columns), _TOGETHER):
            some = dict(columns[at : at + _TOGETHER])
            found |= _summarise_some(connection, some, first, parts)
            if mark in some:
                found |= _summarise_some(connection, {mark: "BOOLEAN"}, first, "data")
            counting = {name: f"count({engine.quote_name(name)})" for name in some if mark}
            for name, totals in _ask_each(connection, counting, f"data WHERE {mark}").items():
                found[name] |= {"totals": totals, "filled": found[name]["filled"] + totals * (name != mark)}
    return found


def _summarise_some(
    connection: duckdb.DuckDBPyConnection, types: Mapping[str, str], first: int, rows: str
) -> dict[str, dict[str, Any]]:
    cells = {name: engine.quote_name(name) for name in types}
    ordered = {name: one for name, one in cells.items() if types[name] not in ("VARCHAR", "BOOLEAN")}
    looking = "[count({0}), list_unique(list(CASE WHEN {0} IS NOT NULL THEN hash({0}) END))]"
    head = f"(SELECT {', '.join(cells.values())} FROM {rows} LIMIT {first})"
    seen = _ask_each(connection, {name: looking.format(one) for name, one in cells.items()}, head)
    filled = _ask_each(connection, {name: f"count({one})" for name, one in cells.items()}, rows)
    ends = _ask_each(
        connection, {name: f"[min({one}), max({one})]" for name, one in ordered.items() if filled[name]}, rows
    )
    bins = _count_bins(connection, types, ends, rows)
    found: dict[str, dict[str, Any]] = {
        name: {"filled": filled[name], "distinct": distinct or 0, "is_estimate": looked_at < filled[name]}
        for name, (looked_at, distinct) in seen.items()
    }
    for name, (least, most) in ends.items():
        found[name] |= {"least": value_text(least), "most": value_text(most), "bins": bins[name]}
    for name, (looked_at, distinct) in seen.items():
        if name not in ordered and filled[name] and (looked_at < _FEWEST_ROWS or distinct <= _REPEATING * looked_at):
            found[name] |= _count_common(connection, cells[name], rows)
    texts = {name: one for name, one in cells.items() if types[name] == "VARCHAR"}
    shaped = {name: f"""bool_or(contains({one}, '"coordinates"'))""" for name, one in texts.items()}
    for name, has_shapes in _ask_each(connection, shaped, head).items():
        found[name] |= _bound_shapes(connection, cells[name]) if has_shapes else {}
    return found


def _bound_shapes(connection: duckdb.DuckDBPyConnection, cell: str) -> dict[str, Any]:
    """Only pairs of numbers are looked at: the box holds every shape that a map draws, and may hold a broken one."""
    west, south, east, north = 180.0, 90.0, -180.0, -90.0
    connection.execute(f"""SELECT {cell} FROM data WHERE contains({cell}, '"coordinates"')""")
    while shapes := connection.fetchmany(_SHAPES_AT_ONCE):
        for positions in filter(None, (_POSITION.findall(shape) for (shape,) in shapes)):
            across, up = (list(map(float, axis)) for axis in zip(*positions, strict=True))
            left, low, right, high = min(across), min(up), max(across), max(up)
            if max(-left, right) <= 180 and max(-low, high) <= 90:
                west, south, east, north = min(west, left), min(south, low), max(east, right), max(north, high)
    return {"box": [repr(one) for one in (west, south, east, north)]} if west <= east else {}


def _ask_each(connection: duckdb.DuckDBPyConnection, asked: Mapping[str, str], rows: str) -> dict[str, Any]:
    """Return one aggregate for each column, in one reading."""
    if not asked:
        return {}
    (answers,) = connection.execute(f"SELECT {', '.join(asked.values())} FROM {rows}").fetchall()
    return dict(zip(asked, answers, strict=True))


def _count_common(connection: duckdb.DuckDBPyConnection, cell: str, rows: str) -> dict[str, Any]:
    counted = f"SELECT data.{cell} AS said, count(*) AS times FROM {rows} WHERE data.{cell} IS NOT NULL GROUP BY 1"
    ((first, distinct),) = connection.execute(
        f"SELECT min((-times, left(said::VARCHAR, {_LONGEST + 1})), {MOST_COMMON}), count(*) FROM ({counted})"
    ).fetchall()
    common = [{"value": one if len(one) <= _LONGEST else f"{one[:_LONGEST]}…", "count": -n} for n, one in first]
    return {"common": common if common[0]["count"] > 1 else [], "distinct": distinct, "is_estimate": False}


def _count_bins(
    connection: duckdb.DuckDBPyConnection, types: Mapping[str, str], ends: Mapping[str, Sequence[Any]], rows: str
) -> dict[str, list[dict[str, Any]]]:
    spans, asked = {}, {}
    for name, (least, most) in ends.items():
        is_day = types[name] in _DAYS
        spans[name] = cut_days(_drop_hour(least), _drop_hour(most)) if is_day else cut_numbers(least, most)
        type_ = "DATE" if is_day else types[name]
        tops = ", ".join(engine.quote_text(value_text(top)) for _low, top in spans[name])
        asked[name] = f"map_values(histogram({engine.quote_name(name)}::{type_}, [{tops}]::{type_}[]))"
    return {
        name: [
            {"from": value_text(low), "to": value_text(top), "count": times}
            for (low, top), times in zip(spans[name], counts, strict=True)
        ]
        # Decimals are compared as doubles, which cannot tell apart the last of very many digits.
        if len(counts) == len(spans[name])
        else []
        for name, counts in _ask_each(connection, asked, rows).items()
    }


def _drop_hour(value: date) -> date:
    return value.date() if isinstance(value, datetime) else value


def cut_numbers(least: int | Decimal, most: int | Decimal) -> list[Span]:
    """Cut from one number to another, which have the same decimals, at multiples of 1, 2 or 5 times a power of ten."""
    scale = len(value_text(most).partition(".")[2])
    low, high = (int(value_text(one).replace(".", "")) for one in (least, most))
    return [(Decimal(f"{one}e-{scale}"), Decimal(f"{other}e-{scale}")) for one, other in _cut_whole(low, high)]


def cut_days(least: date, most: date) -> list[Span]:
    """Cut from one day to another at days, weeks, months, quarters or years: the finest that makes few bins."""
    days, (low, high) = (most - least).days, (one.year * 12 + one.month - 1 for one in (least, most))
    if days < 7 * (MOST_BINS // 2):
        step = 1 if days < MOST_BINS else 7
        starts = [least + timedelta(days=one) for one in range(step, days + 1, step)]
    else:
        step = next(one for one in _list_months() if high // one - low // one < MOST_BINS)
        starts = [date(one // 12, one % 12 + 1, 1) for one in range((low // step + 1) * step, high + 1, step)]
    return list(zip([least, *starts], [*(one - timedelta(days=1) for one in starts), most], strict=True))


def _cut_whole(low: int, high: int) -> list[tuple[int, int]]:
    step = next(one for one in _list_steps() if high // one - low // one < MOST_BINS)
    edges = [low, *range((low // step + 1) * step, high + 1, step), high + 1]
    return [(one, following - 1) for one, following in pairwise(edges)]


def _list_steps() -> Iterator[int]:
    return (first * 10**power for power in count() for first in (1, 2, 5))


def _list_months() -> Iterator[int]:
    yield from (1, 3)
    yield from (12 * years for years in _list_steps())
