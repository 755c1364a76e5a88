"""A value that leaked, and where it is still kept."""

from __future__ import annotations

from pathlib import Path

from django.db import connection

PLANTED = "xilotepetl"


def find_planted(folder: Path) -> set[str]:
    """Name the files and the tables that hold the planted value."""
    found = {one.name for one in folder.rglob("*") if one.is_file() and PLANTED.encode() in one.read_bytes().lower()}
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names():
            cursor.execute(f'SELECT * FROM "{table}"')
            cells = (bytes(one) if isinstance(one, memoryview) else one for row in cursor.fetchall() for one in row)
            found |= {table} if any(PLANTED in str(one).lower() for one in cells) else set()
    return found
