"""Whether what was read has changed: by the versions of its tables, then by its rows (decision 0009)."""

from __future__ import annotations

import marshal
import pickle
import re
import zlib
from collections.abc import Callable, Iterator, Mapping
from functools import lru_cache
from hashlib import blake2b
from itertools import chain, islice
from math import inf
from secrets import token_bytes
from typing import Any

from django.db import DEFAULT_DB_ALIAS, connections

from tequio.kit import dependencies

MOST_ROWS = 20_000
_LONG = 16_000  # characters of SQL
# The name of a table has an underscore, and follows no dot. Other words that match have no version, and do no harm.
_NAMED = re.compile(r'[\s,(]"?([a-z]+_\w+)')

_known: tuple[int, Mapping[str, int]] = (0, {})


def read_versions() -> Mapping[str, int]:
    """Return the version of each table that was ever written. One query, which brings no row if nothing changed."""
    global _known
    total, found = _known
    connection: Any = connections[DEFAULT_DB_ALIAS]
    with dependencies.ignore(), connection.cursor() as cursor:
        cursor.execute(
            "SELECT name, version FROM record_tableversion WHERE (SELECT sum(version) FROM record_tableversion) <> %s",
            [total],
        )
        if rows := cursor.fetchall():
            found = dict(rows)
            _known = sum(found.values()), found
    own = {name: found.get(name, 0) + mark for name, mark in connection.uncommitted.items()}
    return {**found, **own} if own else found


def read_ahead[T](read: Callable[[], T]) -> Callable[[], T]:
    """Do a slow read before a transaction. In it, call what this returns: it reads again only if those rows changed."""
    before = read_versions()
    with dependencies.collect() as found:
        value = read()

    def confirm() -> T:
        changed = {name for name, _version in read_versions().items() - before.items()}
        # An app that had no rows was not asked at all.
        is_known = found.until > -inf and list_apps(tuple(changed)) <= list_apps(tuple(before))
        same = (read_again(query) == digest for query, tables, digest in found.reads if tables & changed)
        return value if is_known and all(same) else read()

    return confirm


@lru_cache(maxsize=1)
def list_apps(tables: tuple[str, ...]) -> frozenset[str]:
    """Return the apps that some tables are of."""
    return frozenset(one.partition("_")[0] for one in tables)


def note_read(sql: str, params: Any, cursor: Any) -> dependencies.Read:
    """Describe the query that a cursor has just run."""
    if isinstance(params, list | tuple):
        params = [bytes(one) if type(one) is memoryview else one for one in params]
    packed, tables = _pack_sql(sql) if len(sql) < _LONG else _pack_sql.__wrapped__(sql)
    return pickle.dumps((packed, params)), tables, _hash_rows(cursor)


@lru_cache(maxsize=512)
def _pack_sql(sql: str) -> tuple[bytes, frozenset[str]]:
    return zlib.compress(sql.encode(), 1), frozenset(_NAMED.findall(sql, sql.find("FROM") + 1))


def read_again(query: bytes) -> bytes:
    """Return the hash of the rows that a query of a `Read` brings now."""
    with dependencies.ignore(), connections[DEFAULT_DB_ALIAS].cursor() as cursor:
        packed, params = pickle.loads(query)  # noqa: S301 - written by `note_read`
        cursor.execute(zlib.decompress(packed).decode(), params)
        return _hash_rows(cursor)


def _hash_rows(cursor: Any) -> bytes:
    """Hash the rows that a cursor is about to give, and let it still give them. Too many never count as the same."""
    rows = cursor.fetchmany(MOST_ROWS)
    if len(rows) == MOST_ROWS:
        cursor.cursor = FetchedCursor(cursor.cursor, chain(rows, cursor.cursor))
        return token_bytes(16)
    cursor.cursor = FetchedCursor(cursor.cursor, iter(rows))
    try:  # quicker, for numbers and texts alone; later versions also write which objects are shared
        packed = marshal.dumps(rows, 2)
    except ValueError:
        packed = pickle.dumps(rows)
    return blake2b(packed, digest_size=16).digest()


class FetchedCursor:
    """Stands in for a cursor whose rows were fetched already."""

    def __init__(self, real: Any, rows: Iterator[Any]) -> None:
        self.real, self._rows = real, rows

    def __getattr__(self, name: str) -> Any:
        return getattr(self.real, name)

    def __iter__(self) -> Iterator[Any]:
        return self._rows

    def fetchone(self) -> Any:
        """Return the next row."""
        return next(self._rows, None)

    def fetchmany(self, size: int = 1) -> list[Any]:
        """Return the next rows."""
        return list(islice(self._rows, size))

    def fetchall(self) -> list[Any]:
        """Return the rest."""
        return list(self._rows)
