"""Worlds built once for each process of tests: the rows that building one wrote are put back, not worked out again.

    @kept
    def nuevo_leon(at): ...

Building a world asks some thousand things of the database, and nearly every test begins with one. What comes back is
what the actions wrote: the same rows, the same keys, and a copy of what the function returned. On a database where
anything was told before, the world is built as if this module were not here.
"""

from __future__ import annotations

import functools
import pickle
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime
from itertools import chain
from pathlib import Path
from secrets import randbits
from types import SimpleNamespace
from typing import Any

from django.conf import settings
from django.db import connection, transaction
from django.utils.translation import get_language

from tequio.people.models import Role
from tequio.record import queries as record

World = Callable[[datetime], SimpleNamespace]
Tables = dict[str, list[Any]]

# What migrations leave, and the name of the site: a world may begin on these, and on nothing else.
_BORN = frozenset({"auth_permission", "django_content_type", "django_migrations", "people_role", "record_installation"})
_BATCH = 50  # rows in one INSERT
_worlds: dict[tuple[Any, ...], _Kept | None] = {}


@dataclass(frozen=True)
class _Kept:
    rows: Tables
    world: bytes
    files: dict[Path, bytes]


def kept(build: World, *, with_files: bool = False) -> World:
    """Build a world the first time, and put it back from then on.

    `with_files` is for one that is built on an empty folder of files, in a transaction that is never committed.
    """

    @functools.wraps(build)
    def built(at: datetime) -> SimpleNamespace:
        if not _is_fresh():
            return build(at)
        site = record.site() if record.is_installed() else None
        # The roles come with the migrations; tests with real transactions empty them.
        key = (build.__module__, build.__name__, at, get_language(), site, Role.objects.exists())
        if key not in _worlds:
            with transaction.atomic(savepoint=False):  # only then is it seen what waits for the commit
                return _first(key, build, at, with_files)
        found = _worlds[key]
        if found is None:
            return build(at)
        _put_back(found.rows)
        _write_files(found.files)
        record.forget_site()
        record.site()  # known from here on, as after it was founded
        return pickle.loads(found.world)  # our own bytes

    return built


def _first(key: tuple[Any, ...], build: World, at: datetime, with_files: bool) -> SimpleNamespace:
    """Build it, and keep it if it did nothing but add rows to empty tables."""
    before = _rows()
    promised = len(connection.run_on_commit)
    world = build(at)
    after = _rows()
    is_whole = (
        all(after[table] == rows for table, rows in before.items() if rows)
        and not after["portal_words"]  # each database keeps them its own way
        and (with_files or (not after["files_blob"] and len(connection.run_on_commit) == promised))
    )
    added = {table: rows for table, rows in after.items() if rows and not before[table]}
    _worlds[key] = _Kept(added, pickle.dumps(world), _read_files() if with_files else {}) if is_whole else None
    return world


def _read_files() -> dict[Path, bytes]:
    root = Path(settings.FILES_ROOT)
    return {path.relative_to(root): path.read_bytes() for path in root.rglob("*") if path.is_file()}


def _write_files(files: dict[Path, bytes]) -> None:
    for name, content in files.items():
        path = Path(settings.FILES_ROOT, name)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)


def _is_fresh() -> bool:
    asked = " OR ".join(f'EXISTS (SELECT 1 FROM "{name}")' for name in _tables() if name not in _BORN)
    with connection.cursor() as cursor:
        if connection.vendor == "sqlite":
            cursor.execute(f"SELECT {asked}")
        else:  # planning it takes longer than most tests; what is prepared outlives a rollback
            cursor.execute("SELECT 1 FROM pg_prepared_statements WHERE name = 'has_rows'")
            if not cursor.fetchone():
                cursor.execute(f"PREPARE has_rows AS SELECT {asked}")
            cursor.execute("EXECUTE has_rows")
        return not cursor.fetchone()[0]


@functools.cache
def _tables() -> tuple[str, ...]:
    """Name every table but that of their versions, and those in which SQLite keeps the words of another."""
    derived = ("portal_words_", "record_tableversion")
    return tuple(name for name in connection.introspection.table_names() if not name.startswith(derived))


def _rows() -> Tables:
    """Read every table as the database itself writes it down."""
    read = _read_sqlite if connection.vendor == "sqlite" else _read_postgresql
    return {name: read(name) for name in _tables()}


@transaction.atomic(savepoint=False)
def _put_back(tables: Tables) -> None:
    write = _write_sqlite if connection.vendor == "sqlite" else _write_postgresql
    for name, rows in tables.items():
        write(name, rows)
    connection.uncommitted = connection.uncommitted | dict.fromkeys(tables, randbits(48))  # it saw none of that


def _read_sqlite(table: str) -> list[Any]:
    return list(connection.connection.execute(_build_select(table)))


@functools.cache
def _build_select(table: str) -> str:
    columns = [name for _place, name, *_rest in connection.connection.execute(f'PRAGMA table_info("{table}")')]
    # A plus before a column hides its declared type, so that no converter touches the value.
    asked = ", ".join(f'+"{name}"' for name in columns)
    return f'SELECT {asked} FROM "{table}" ORDER BY rowid'


def _write_sqlite(table: str, rows: list[Any]) -> None:
    marks = f"({', '.join('?' * len(rows[0]))})"
    for start in range(0, len(rows), _BATCH):
        batch = rows[start : start + _BATCH]
        values = ", ".join([marks] * len(batch))
        connection.connection.execute(f'INSERT INTO "{table}" VALUES {values}', list(chain(*batch)))


def _read_postgresql(table: str) -> list[Any]:
    with connection.cursor() as cursor, cursor.copy(f'COPY "{table}" TO STDOUT') as copy:
        return [bytes(part) for part in copy]


def _write_postgresql(table: str, rows: list[Any]) -> None:
    with connection.cursor() as cursor, cursor.copy(f'COPY "{table}" FROM STDIN') as copy:
        for row in rows:
            copy.write(row)
