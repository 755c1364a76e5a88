"""The file that finds the rows of a version by where they are: SQLite, for its R*Tree. Written in flat memory."""

from __future__ import annotations

import errno
import os
import sqlite3
from collections.abc import Iterable
from contextlib import closing
from pathlib import Path

# A row as text, its moment, and the box of its place: west, south, east, north.
Indexed = tuple[str, str | None, tuple[float, float, float, float] | None]
_TABLES = """
    PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA cache_size = -16000;
    CREATE TABLE places (id INTEGER PRIMARY KEY, moment TEXT, row TEXT);
    CREATE TABLE unplaced (id INTEGER PRIMARY KEY);
    CREATE VIRTUAL TABLE boxes USING rtree (id, west, east, south, north);
    CREATE TABLE bounds (west REAL, south REAL, east REAL, north REAL);
"""


def write_places(to: Path, rows: Iterable[Indexed]) -> None:
    """Write some rows, numbered from 1, and the box of all if any has a place."""
    try:
        with closing(sqlite3.connect(to)) as index:
            index.executescript(_TABLES)
            _fill_index(index, rows)
            index.commit()
    except sqlite3.OperationalError as error:
        if error.sqlite_errorcode != sqlite3.SQLITE_FULL:
            raise
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC), str(to)) from error


def _fill_index(index: sqlite3.Connection, rows: Iterable[Indexed]) -> None:
    box = (180.0, 90.0, -180.0, -90.0)
    for number, (text, moment, place) in enumerate(rows, start=1):
        index.execute("INSERT INTO places VALUES (?, ?, ?)", (number, moment, text))
        if place is None:
            index.execute("INSERT INTO unplaced VALUES (?)", (number,))
            continue
        west, south, east, north = place
        index.execute("INSERT INTO boxes VALUES (?, ?, ?, ?, ?)", (number, west, east, south, north))
        box = min(box[0], west), min(box[1], south), max(box[2], east), max(box[3], north)
    if box[0] <= box[2]:
        index.execute("INSERT INTO bounds VALUES (?, ?, ?, ?)", box)
