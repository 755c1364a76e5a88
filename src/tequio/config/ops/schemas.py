"""The schemas of PostgreSQL that a restore builds in and leaves behind.

A transaction locks all that it drops, constraints and triggers too, and a server as it comes promises fewer locks
than a whole site needs for that. So a schema is first put out of the way by its name, and then goes table by table.
"""

from __future__ import annotations

from django.db import connection, transaction

APART, _BEFORE = "tequio_restoring", "tequio_before_restore"


def find_current() -> str:
    """Name the schema of this installation."""
    return next(iter(_fetch_names("SELECT current_schema()")), None) or "public"


def make_apart() -> None:
    """Make an empty schema to build in, without what a killed restore left."""
    drop_replaced()
    drop_apart()
    _execute_all(f"CREATE SCHEMA {APART}")


def put_in_place(place: str) -> None:
    """Let what was built apart take the place of a schema, at once. That one waits for `drop_replaced`."""
    quoted = connection.ops.quote_name(place)
    _execute_all(f"ALTER SCHEMA {quoted} RENAME TO {_BEFORE}", f"ALTER SCHEMA {APART} RENAME TO {quoted}")


def drop_apart() -> None:
    """Drop what was built, and took no place."""
    _drop_schema(APART)


def drop_replaced() -> None:
    """Drop the site that a restore replaced, if it is still there."""
    if connection.vendor == "postgresql":
        _drop_schema(_BEFORE)


def _drop_schema(name: str) -> None:
    if _fetch_names("SELECT nspname FROM pg_namespace WHERE nspname = %s", name):
        # Not those of an extension, which only go with it.
        tables = """SELECT oid::regclass::text FROM pg_class WHERE relnamespace = %s::regnamespace AND relkind = 'r'
            AND oid NOT IN (SELECT objid FROM pg_depend WHERE classid = 'pg_class'::regclass AND deptype = 'e')"""
        for table in _fetch_names(tables, name):
            _execute_all(f"DROP TABLE IF EXISTS {table} CASCADE")
        _execute_all(f"DROP SCHEMA IF EXISTS {name} CASCADE")


def _execute_all(*statements: str) -> None:
    """Execute statements together: all or none."""
    with transaction.atomic(), connection.cursor() as cursor:
        for statement in statements:
            cursor.execute(statement)


def _fetch_names(question: str, *values: str) -> list[str]:
    with connection.cursor() as cursor:
        cursor.execute(question, values)
        return [name for (name,) in cursor.fetchall()]
