"""What stands in a database, read without any code of ours: its tables as they are, and every row."""

from __future__ import annotations

import json
import re
import sqlite3
from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import closing, contextmanager, suppress
from typing import Any

import psycopg

from tests.cli.installation import Installation

Ask = Any  # a connection that executes SQL
_COLUMNS = "SELECT table_name, column_name, data_type, is_nullable, column_default FROM information_schema.columns"
_AROUND = """
    SELECT conrelid::regclass::text, pg_get_constraintdef(oid) FROM pg_constraint
    UNION ALL SELECT tablename::text, indexdef FROM pg_indexes
    UNION ALL SELECT tgrelid::regclass::text, pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal
"""
_CASTS = re.compile(r"::(?:character varying|\w+)(?:\[\])?|[()]")


@contextmanager
def opened(place: Installation) -> Iterator[Ask]:
    """Open the database of an installation."""
    if place.database_url:
        with psycopg.connect(place.database_url) as server:
            yield server
    else:
        with closing(sqlite3.connect(place.home / "tequio.sqlite3")) as file:
            yield file


def names(ask: Ask) -> list[str]:
    """Return the names of the tables, without those in which SQLite keeps the words of another."""
    is_file = isinstance(ask, sqlite3.Connection)
    listed = "SELECT name FROM sqlite_master WHERE type = 'table'" if is_file else "SELECT tablename FROM pg_tables"
    found = {name for (name,) in ask.execute(listed)}
    return sorted(one for one in found if not one.startswith(("sqlite_", "pg_", "sql_", "portal_words")))


def tables(place: Installation) -> dict[str, set[Any]]:
    """Return each table with its columns, constraints, indexes and triggers, in no order."""
    with opened(place) as ask:
        if isinstance(ask, sqlite3.Connection):
            return {name: _shape(ask, name) for name in names(ask)}
        found: dict[str, set[Any]] = defaultdict(set)
        for name, *column in ask.execute(_COLUMNS):
            found[name].add(tuple(column))
        # What came out of a dump is written with other casts and brackets, and is the same.
        for name, said in ask.execute(_AROUND):
            found[name].add(_CASTS.sub("", said))
        return {name: found[name] for name in names(ask)}


def _shape(ask: sqlite3.Connection, name: str) -> set[Any]:
    around = ask.execute("SELECT sql FROM sqlite_master WHERE tbl_name = ? AND type <> 'table'", [name])
    alike = (_spell_conditions(said or "") for (said,) in around)
    return {*(row[1:] for row in ask.execute(f'PRAGMA table_info("{name}")')), *alike}


def _spell_conditions(sql: str) -> str:
    """Write `"a" = 1` and `"a" = 0`, as Django does since 6.1, like `"a"` and `NOT "a"` before it."""
    return re.sub(r'("\w+") = 0\b', r"NOT \1", re.sub(r'("\w+") = 1\b', r"\1", sql))


def columns(place: Installation) -> dict[str, list[str]]:
    """Return the columns of each table."""
    with opened(place) as ask:
        described = {name: ask.execute(f'SELECT * FROM "{name}" LIMIT 0').description for name in names(ask)}
    return {name: [one[0] for one in found] for name, found in described.items()}


def rows(place: Installation, only: dict[str, list[str]] | None = None) -> dict[str, list[str]]:
    """Return every row of every table, or `only` some columns of some tables."""
    listed = {name: ", ".join(f'"{one}"' for one in found) for name, found in (only or columns(place)).items()}
    with opened(place) as ask:
        return {name: sorted(map(_written, ask.execute(f'SELECT {listed[name]} FROM "{name}"'))) for name in listed}


def _written(row: Iterable[Any]) -> str:
    """Write a row down; the keys of JSON have no order."""
    return repr([_sorted(one) for one in row])


def _sorted(value: Any) -> Any:
    if isinstance(value, str) and value.startswith(("{", "[")):
        with suppress(ValueError):
            value = json.loads(value)
    return json.dumps(value, sort_keys=True) if isinstance(value, dict | list) else value
