"""What a database keeps of deleted rows.

SQLite zeroes them, but its journal holds pages as they were. PostgreSQL leaves them in their table's files until the
table is written anew, and even then as long as any transaction may still see them.

Up to 3.51.2, SQLite can lose commits if a write begins its journal anew while a checkpoint starts
(sqlite.org/wal.html#walresetbug). So no connection checkpoints by itself, and `checkpoint` holds the write lock.
SQLite's own FULL and TRUNCATE would not do: when they tire of waiting for that lock, they go on without it.
"""

from __future__ import annotations

import os
import sqlite3
from collections.abc import Iterable
from contextlib import closing
from time import monotonic, sleep

from django.db import connection
from django.db.backends.base.base import BaseDatabaseWrapper

LONGEST_JOURNAL = 4 * 1024**2  # bytes: what SQLite itself lets it grow to
_TRIES = 100  # to find an instant at which nobody reads a table
_OLDER = """
    SELECT 1 FROM pg_stat_activity
    WHERE datname = current_database() AND backend_type = 'client backend' AND age(backend_xmin) > age(%s::xid)
"""


class StillKept(Exception):
    """Deleted rows cannot go yet: ask again later."""


def has_reset_fault(version: tuple[int, ...]) -> bool:
    """Tell whether a version of SQLite loses commits to a checkpoint that runs beside a write."""
    return version < {(3, 44): (3, 44, 6), (3, 50): (3, 50, 7)}.get((version[0], version[1]), (3, 51, 3))


def measure_journal(database: BaseDatabaseWrapper) -> int:
    """Return the bytes of SQLite's journal."""
    try:
        return os.stat(f"{database.settings_dict['NAME']}-wal").st_size
    except OSError:
        return 0


def checkpoint(database: BaseDatabaseWrapper) -> bool:
    """Copy SQLite's journal into its database while nobody can write, and wait for nobody. Say whether all went."""
    try:
        # A connection cannot checkpoint inside its own transaction: another holds the lock for it.
        with closing(sqlite3.connect(database.settings_dict["NAME"], timeout=0, isolation_level=None)) as guard:
            guard.execute("BEGIN IMMEDIATE")
            is_busy, pages, copied = database.connection.execute("PRAGMA wal_checkpoint(PASSIVE)").fetchone()
    except sqlite3.Error:
        return False
    return not is_busy and pages == copied


def empty_journal() -> bool:
    """Empty the journal after something was erased; inside a transaction, and on PostgreSQL, do nothing.

    It waits for readers as long as a write waits for the lock, and lets others write meanwhile.
    Returns False if a reader outlasts that.
    """
    if connection.vendor != "sqlite" or connection.in_atomic_block or not measure_journal(connection):
        return True
    end = monotonic() + connection.settings_dict["OPTIONS"]["timeout"]
    with connection.cursor() as cursor:
        page, mark = cursor.execute("SELECT * FROM pragma_page_size, pragma_user_version").fetchone()
        cursor.execute("PRAGMA journal_size_limit=0")
        try:
            while True:
                if checkpoint(connection):
                    cursor.execute(f"PRAGMA user_version={mark}")  # the first write after it cuts off all the rest
                    if measure_journal(connection) < 3 * page:
                        return True
                if monotonic() > end:
                    return False
                sleep(0.02)
        finally:
            cursor.execute(f"PRAGMA journal_size_limit={LONGEST_JOURNAL}")


def find_horizon() -> str:
    """Name the first transaction of PostgreSQL after all that has been committed; nothing on SQLite."""
    if connection.vendor != "postgresql":
        return ""
    with connection.cursor() as cursor:
        cursor.execute("SELECT pg_snapshot_xmax(pg_current_snapshot())::xid::text")
        return str(cursor.fetchone()[0])


def rewrite_tables(tables: Iterable[str], horizon: str) -> None:
    """Write tables of PostgreSQL anew, without what was deleted before a horizon; inside a transaction, do nothing.

    It never queues for a table: all readers would wait behind it. Raises StillKept while others are in the way.
    """
    if connection.vendor != "postgresql" or connection.in_atomic_block:
        return
    with connection.cursor() as cursor:
        cursor.execute(_OLDER, [horizon])
        if cursor.fetchone():
            raise StillKept("an older transaction, such as a backup, still sees the erased rows")
    for table in tables:
        if not any(_rewrite_table(table) for _each in range(_TRIES)):
            raise StillKept(f"{table} is in use, or belongs to another role: run VACUUM FULL on it")


def _rewrite_table(table: str) -> bool:
    with connection.cursor() as cursor:
        cursor.execute("SELECT pg_relation_filenode(%s)", [table])
        before = cursor.fetchone()[0]
        cursor.execute(f"VACUUM (FULL, ANALYZE, SKIP_LOCKED) {connection.ops.quote_name(table)}")
        cursor.execute("SELECT pg_relation_filenode(%s)", [table])
        return bool(cursor.fetchone()[0] != before)
