"""The file from which the tiles of a version are made: SQLite, written in flat memory.

A hash of its number puts each row in a tier: half of them in the last, a quarter in the one before, and so on. Within
a tier, neighbours stand together in blocks, column by column. A shape stands apart, with the detail of several zooms.
"""

from __future__ import annotations

import marshal
import sqlite3
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby
from operator import itemgetter
from pathlib import Path
from typing import Any

from tequio.tables.store.indexes import create_index

EDITION = (1, marshal.version)
# The columns of a block: ids, boxes in whole units, the bytes of each row's cells, and from there on the cells.
ID, WEST, NORTH, EAST, SOUTH, BYTES, CELLS = range(7)
_TIERS = 16
_BLOCK_ROWS, _BLOCK_BYTES, _PER_CELL = 512, 100_000, 8
_TABLES = """
    PRAGMA work.journal_mode = OFF; PRAGMA work.synchronous = OFF;
    CREATE TABLE work.places (tier, nearness, place);
    CREATE TABLE blocks (id INTEGER PRIMARY KEY, tier, west, north, east, south);
    CREATE TABLE contents (id INTEGER PRIMARY KEY, columns);
    CREATE TABLE shapes (id, zoom, corners, parts, PRIMARY KEY (id, zoom));
    CREATE TABLE extent (west, south, east, north, placed);
"""
_BLOCKS = """
    SELECT tier, west >= ?1 AND north >= ?2 AND east <= ?3 AND south <= ?4, columns FROM blocks JOIN contents USING (id)
    WHERE east >= ?1 AND south >= ?2 AND west <= ?3 AND north <= ?4 ORDER BY id
"""
_SHAPE = "SELECT corners, parts FROM shapes WHERE id = ? AND zoom >= ? ORDER BY zoom LIMIT 1"


@dataclass(slots=True)
class Placed:
    """A row with a place. Its box is given in degrees, and in units from the north-west: a plain point has no end.

    Each of its `details` is the deepest zoom that it serves, how many corners it has, and the shape.
    """

    number: int
    degrees: tuple[float, float, float, float]
    start: tuple[int, int]
    end: tuple[int, int] | None
    cells: list[Any]
    details: Iterable[tuple[int, int, Any]]


def write_tiers(to: Path, places: Iterable[Placed]) -> None:
    """Write the file; another stands beside it meanwhile."""
    work = to.with_suffix(".work")
    try:
        with create_index(to) as file:
            file.execute("ATTACH ? AS work", [str(work)])
            file.executescript(_TABLES)
            _keep_places(file, places)
            file.execute("CREATE INDEX work.in_order ON places (tier, nearness)")  # so no cell is sorted elsewhere
            ordered = file.execute("SELECT tier, place FROM places ORDER BY tier, nearness")
            for tier, same in groupby(ordered, itemgetter(0)):
                for rows in _gather_blocks(_unmarshal(place) for _tier, place in same):
                    _keep_block(file, tier, rows)
    finally:
        work.unlink(missing_ok=True)


def read_extent(file: sqlite3.Connection) -> tuple[tuple[float, float, float, float] | None, int]:
    """Return the box of all places in degrees, if there are any, and how many they are."""
    found = file.execute("SELECT * FROM extent").fetchone()
    return (found[:4], found[4]) if found else (None, 0)


def read_tiers(file: sqlite3.Connection, box: Sequence[int]) -> Iterator[Iterator[tuple[list[Any], bool]]]:
    """Yield the blocks of each tier that meet a box of units, and whether each lies within it."""
    for _tier, blocks in groupby(file.execute(_BLOCKS, box), itemgetter(0)):
        yield ((_unmarshal(columns), is_within) for _same, is_within, columns in blocks)


def read_detail(file: sqlite3.Connection, number: int, zoom: int) -> tuple[int, Any]:
    """Return how many corners the shape of a row has for a zoom, and that shape."""
    corners, kept = file.execute(_SHAPE, (number, zoom)).fetchone()
    return corners, _unmarshal(kept)


def _unmarshal(kept: bytes) -> Any:
    return marshal.loads(kept)  # noqa: S302 (this machine wrote it, of plain values only)


def _keep_places(file: sqlite3.Connection, places: Iterable[Placed]) -> None:
    box = None
    for one in places:
        west, south, east, north = one.degrees
        box = (min(box[0], west), min(box[1], south), max(box[2], east), max(box[3], north)) if box else one.degrees
        for zoom, corners, shape in one.details:
            file.execute("INSERT INTO shapes VALUES (?, ?, ?, ?)", (one.number, zoom, corners, marshal.dumps(shape)))
        size = _PER_CELL * len(one.cells) + sum(len(cell.encode()) for cell in one.cells if isinstance(cell, str))
        tier = (one.number * 2654435761 % 2**32 >> 33 - _TIERS).bit_length()  # Knuth's multiplicative hash
        nearness = int(f"{one.start[0]:b}", 4) * 2 + int(f"{one.start[1]:b}", 4)  # the bits of both by turns
        kept = marshal.dumps((one.number, *one.start, *(one.end or (None, None)), size, *one.cells))
        file.execute("INSERT INTO places VALUES (?, ?, ?)", (tier, nearness, kept))
    if box:
        file.execute("INSERT INTO extent SELECT ?, ?, ?, ?, count(*) FROM places", box)


def _gather_blocks(rows: Iterable[Sequence[Any]]) -> Iterator[list[Sequence[Any]]]:
    block, size = [], 0
    for row in rows:
        block.append(row)
        size += row[BYTES]
        if len(block) >= _BLOCK_ROWS or size >= _BLOCK_BYTES:
            yield block
            block, size = [], 0
    if block:
        yield block


def _keep_block(file: sqlite3.Connection, tier: int, rows: list[Sequence[Any]]) -> None:
    columns = list(zip(*rows, strict=True))
    east, south = max(row[EAST] or row[WEST] for row in rows), max(row[SOUTH] or row[NORTH] for row in rows)
    box = (min(columns[WEST]), min(columns[NORTH]), east, south)
    block = file.execute("INSERT INTO blocks VALUES (NULL, ?, ?, ?, ?, ?)", (tier, *box)).lastrowid
    same: dict[str, str] = {}  # a text that repeats is then written, read and hashed once
    columns[CELLS:] = [
        tuple(same.setdefault(cell, cell) if isinstance(cell, str) else cell for cell in one) for one in columns[CELLS:]
    ]
    file.execute("INSERT INTO contents VALUES (?, ?)", (block, marshal.dumps(columns)))
