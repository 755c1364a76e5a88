"""The file that finds the rows of a version by where they are: SQLite, for its R*Tree. Written in flat memory."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterable
from itertools import chain, islice
from pathlib import Path
from typing import Any

from tequio.tables.store.indexes import create_index

# A row as text, its moment, and the box of its place: west, south, east, north.
Indexed = tuple[str, str | None, tuple[float, float, float, float] | None]
# Rows of one statement. Each lets go of the interpreter, and beside a busy thread waits milliseconds to have it back.
_PIECE = 128
_TABLES = """
    PRAGMA cache_size = -16000;
    CREATE TABLE places (id INTEGER PRIMARY KEY, moment TEXT, row TEXT);
    CREATE TABLE unplaced (id INTEGER PRIMARY KEY);
    CREATE VIRTUAL TABLE boxes USING rtree (id, west, east, south, north);
    CREATE TABLE bounds (west REAL, south REAL, east REAL, north REAL);
"""


def write_places(to: Path, rows: Iterable[Indexed]) -> None:
    """Write some rows, numbered from 1, and the box of all if any has a place."""
    with create_index(to) as index:
        index.executescript(_TABLES)
        _fill_index(index, rows)


def _fill_index(index: sqlite3.Connection, rows: Iterable[Indexed]) -> None:
    whole, numbered = (180.0, 90.0, -180.0, -90.0), enumerate(rows, start=1)
    while piece := list(islice(numbered, _PIECE)):
        boxes = [(number, box[0], box[2], box[1], box[3]) for number, (_text, _moment, box) in piece if box]
        _insert_rows(index, "places", [(number, moment, text) for number, (text, moment, _box) in piece])
        _insert_rows(index, "unplaced", [(number,) for number, (_text, _moment, box) in piece if not box])
        _insert_rows(index, "boxes", boxes)
        if boxes:
            _ids, west, east, south, north = zip(*boxes, strict=True)
            whole = min(whole[0], *west), min(whole[1], *south), max(whole[2], *east), max(whole[3], *north)
    _insert_rows(index, "bounds", [whole] if whole[0] <= whole[2] else [])


def _insert_rows(index: sqlite3.Connection, table: str, rows: list[Any]) -> None:
    if rows:
        marks = ",".join([f"({','.join('?' * len(rows[0]))})"] * len(rows))
        index.execute(f"INSERT INTO {table} VALUES {marks}", list(chain.from_iterable(rows)))
