"""The file that finds the rows of a version by where they are: SQLite, for its R*Tree. Written in flat memory."""

from __future__ import annotations

import errno
import json
import os
import sqlite3
from collections.abc import Iterable
from contextlib import closing
from pathlib import Path
from typing import Any

# A row as text, its moment, and where it has a place the type of that and its box (west, south, east, north).
Indexed = tuple[str, str | None, tuple[str, tuple[float, float, float, float]] | None]
_TABLES = """
    PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA cache_size = -16000;
    CREATE TABLE places (id INTEGER PRIMARY KEY, moment TEXT, row TEXT);
    CREATE TABLE unplaced (id INTEGER PRIMARY KEY);
    CREATE VIRTUAL TABLE boxes USING rtree (id, west, east, south, north);
    CREATE TABLE survey (told TEXT);
"""


def write_places(to: Path, rows: Iterable[Indexed]) -> None:
    """Write some rows, numbered from 1, and as JSON the `box` of all, how many are `placed`, and their `types`."""
    try:
        with closing(sqlite3.connect(to)) as index:
            index.executescript(_TABLES)
            index.execute("INSERT INTO survey VALUES (?)", [json.dumps(_fill_index(index, rows))])
            index.commit()
    except sqlite3.OperationalError as error:
        if error.sqlite_errorcode != sqlite3.SQLITE_FULL:
            raise
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC), str(to)) from error


def _fill_index(index: sqlite3.Connection, rows: Iterable[Indexed]) -> dict[str, Any]:
    box, placed, types = (180.0, 90.0, -180.0, -90.0), 0, set()
    for number, (text, moment, place) in enumerate(rows, start=1):
        index.execute("INSERT INTO places VALUES (?, ?, ?)", (number, moment, text))
        if place is None:
            index.execute("INSERT INTO unplaced VALUES (?)", (number,))
            continue
        kind, (west, south, east, north) = place
        index.execute("INSERT INTO boxes VALUES (?, ?, ?, ?, ?)", (number, west, east, south, north))
        box = min(box[0], west), min(box[1], south), max(box[2], east), max(box[3], north)
        placed += 1
        types.add(kind)
    return {"box": box if placed else None, "placed": placed, "types": sorted(types)}
