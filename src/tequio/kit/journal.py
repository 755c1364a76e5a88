"""What a database keeps of deleted rows.

SQLite zeroes them, but its journal holds pages as they were. PostgreSQL leaves them in their table's files until the
table is written anew, and even then as long as any transaction may still see them.
"""

from __future__ import annotations

from collections.abc import Iterable

from django.db import connection

_TRIES = 100  # to find an instant at which nobody reads a table
_OLDER = """
    SELECT 1 FROM pg_stat_activity
    WHERE datname = current_database() AND backend_type = 'client backend' AND age(backend_xmin) > age(%s::xid)
"""


class StillKept(Exception):
    """Deleted rows cannot go yet: ask again later."""


def empty_journal() -> None:
    """Empty the journal after something was erased; inside a transaction, and on PostgreSQL, do nothing."""
    if connection.vendor == "sqlite" and not connection.in_atomic_block:
        with connection.cursor() as cursor:
            cursor.execute("PRAGMA wal_checkpoint(TRUNCATE)")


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
