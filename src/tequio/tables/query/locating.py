"""Where the database of a version stands that somebody asks about."""

from __future__ import annotations

from pathlib import Path

import duckdb

from tequio.tables.limits import Unreadable
from tequio.tables.query.refused import Refused
from tequio.tables.store import files


def require_database(path: Path) -> None:
    """Have the database of a version there, made again from its Parquet if it is missing. Raises Refused."""
    try:
        is_there = files.provide_database(path).is_file()
    except Unreadable, duckdb.Error, OSError:
        is_there = False
    if not is_there:
        raise Refused("no-version")
