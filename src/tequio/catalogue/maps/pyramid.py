"""A layer as tiles need it: a SQLite file among the copies of its version, from which any tile has a bounded cost.

A hash of its number puts each row in a tier: half of them in the last, a quarter in the one before, and so on. A tile
takes whole tiers, from the first, as long as they fit: so it is thinned evenly, and keeps its places at deeper zooms.
Within a tier, neighbours stand together in blocks, column by column. A shape is kept with the detail of several zooms.
"""

from __future__ import annotations

import errno
import json
import marshal
import os
import sqlite3
from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from functools import partial
from itertools import compress, groupby
from operator import itemgetter
from pathlib import Path
from typing import Any

from django.utils.translation import gettext as _

from tequio.catalogue.maps import mvt, vocab
from tequio.catalogue.maps.checks import Box, Stroke, bound_place
from tequio.catalogue.maps.clipping import Part, Run, Tile, cut_parts, project, unproject
from tequio.catalogue.maps.queries.layer import Layer, choose_place
from tequio.catalogue.maps.vocab import DEEPEST
from tequio.catalogue.models import Column
from tequio.catalogue.queries.copies import provide_index
from tequio.kit.canonical import hash_text
from tequio.tables.store.exporting import read_rows
from tequio.web.problems import Unavailable

_EDITION = 2  # raise it when the file or a tile holds something else
_TIERS = 16
_BLOCK_ROWS, _BLOCK_BYTES = 512, 100_000
_DETAILS = (DEEPEST, 14, 12, 10, 8, 6, 4, 2)  # zooms; the deepest has every corner
_PIXEL = 3  # bits of the units of a tile that are one of its 512 pixels
_KINDS = {"Point": mvt.POINT, "LineString": mvt.LINE, "Polygon": mvt.AREA}
_STROKES = {mvt.POINT: "point", mvt.LINE: "line", mvt.AREA: "area"}
_PER_ROW, _PER_CELL = 50, 8  # bytes
_AGAIN = 5  # seconds
_TABLES = """
    PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA work.journal_mode = OFF; PRAGMA work.synchronous = OFF;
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
# The columns of a block, before those of its cells. A plain point has no east and no south: it has no shape.
_ID, _WEST, _NORTH, _EAST, _SOUTH, _BYTES, _CELLS = range(7)
Shape = dict[int, list[Part]]  # by kind


@dataclass
class _Room:
    """What a tile may still take."""

    places: int
    cell_bytes: int
    corners: int

    @property
    def is_passed(self) -> bool:
        return min(self.places, self.cell_bytes, self.corners) < 0


def name_tiles(layer: Layer) -> str:
    """Return what tells the tiles of a version apart, without making any: the columns that say where may change."""
    return hash_text(json.dumps([_EDITION, marshal.version, layer.where], sort_keys=True))[:16]


def bound_places(layer: Layer) -> tuple[Box | None, int]:
    """Return the box of all places, if there are any, and how many they are. Raises Unavailable."""
    with _open_pyramid(layer) as pyramid:
        found = pyramid.execute("SELECT * FROM extent").fetchone()
    return (found[:4], found[4]) if found else (None, 0)


def sample_places(layer: Layer, zoom: int, names: Sequence[str]) -> list[tuple[list[Stroke], dict[str, Any]]]:
    """Return as many tiers as one drawing holds, with the detail of a zoom, and some cells. Raises Unavailable."""
    at = {one.name: number for number, one in enumerate(layer.told, _CELLS) if one.name in names}
    room, found = _Room(vocab.SAMPLE_PLACES, 0, vocab.SAMPLE_CORNERS), list[tuple[list[Stroke], dict[str, Any]]]()
    with _open_pyramid(layer) as pyramid:
        for _tier, blocks in groupby(pyramid.execute(_BLOCKS, Tile(0, 0, 0).box), itemgetter(0)):
            before = len(found)
            for row in (row for _same, _is_within, block in blocks for row in zip(*_load(block), strict=True)):
                found.append((_read_strokes(pyramid, row, zoom, room), {name: row[n] for name, n in at.items()}))
                if room.is_passed:
                    return found[: before or None]
    return found


def _read_strokes(pyramid: sqlite3.Connection, row: Sequence[Any], zoom: int, room: _Room) -> list[Stroke]:
    room.places -= 1
    if row[_EAST] is None:
        return [Stroke("point", [unproject(row[_WEST], row[_NORTH])])]
    corners, kept = pyramid.execute(_SHAPE, (row[_ID], zoom)).fetchone()
    room.corners -= corners
    runs = ((kind, run) for kind, parts in _load(kept).items() for part in parts for run in part)
    return [Stroke(_STROKES[kind], list(map(unproject, *run))) for kind, run in runs]


def make_tile(layer: Layer, tile: Tile) -> bytes:
    """Return a tile; nothing if no place is in it. Raises Unavailable."""
    more = vocab.DEEPEST_ROOM if tile.zoom == DEEPEST else 1
    room = _Room(vocab.TILE_PLACES * more, vocab.TILE_CELL_BYTES * more, vocab.TILE_CORNERS * more)
    columns: list[list[Any]] = [[] for _column in range(_CELLS + len(layer.told))]
    with _open_pyramid(layer) as pyramid:
        for _tier, blocks in groupby(pyramid.execute(_BLOCKS, tile.box), itemgetter(0)):
            before = len(columns[_ID])
            for _same, is_within, block in blocks:
                rows = _load(block) if is_within else _choose_rows(_load(block), tile, room)
                for column, taken in zip(columns, _take_block(pyramid, tile, rows, room), strict=True):
                    column += taken
                if room.is_passed:
                    return _write_features(layer, tile, [column[: before or None] for column in columns])
    return _write_features(layer, tile, columns)


def _choose_rows(block: list[Any], tile: Tile, room: _Room) -> list[Any]:
    """Return the columns of those rows of a block whose boxes meet a tile."""
    room.corners -= len(block[_ID])  # looking costs too
    left, top, right, bottom = tile.box
    meets = [
        west <= right and north <= bottom and (east or west) >= left and (south or north) >= top
        for west, north, east, south in zip(*block[_WEST:_BYTES], strict=True)
    ]
    return [list(compress(column, meets)) for column in block]


def _take_block(pyramid: sqlite3.Connection, tile: Tile, block: list[Any], room: _Room) -> list[Any]:
    """Return the columns of some rows' features. Where a row has a shape, what the tile has of it stands for east."""
    room.places -= len(block[_ID])
    if block[_EAST].count(None) < len(block[_EAST]):
        cut = [_cut_row(pyramid, tile, row, room) for row in zip(*block[:_SOUTH], strict=True)]
        block = [[cell for cell, some in zip(column, cut, strict=True) for _shape in some] for column in block]
        block[_EAST] = [shape for some in cut for shape in some]
    room.cell_bytes -= sum(block[_BYTES])
    return block


def _write_features(layer: Layer, tile: Tile, columns: list[list[Any]]) -> bytes:
    if not columns[_ID]:
        return b""
    cells = dict(zip((one.name for one in layer.told), columns[_CELLS:], strict=True))
    across, down = tile.place(columns[_WEST], columns[_NORTH])
    if not any(columns[_EAST]):
        return mvt.write_points(vocab.TILE_LAYER, columns[_ID], across, down, cells)
    rows = zip(columns[_EAST], across, down, strict=True)
    shapes = [shape or mvt.write_shape(mvt.POINT, [[(x, y)]]) for shape, x, y in rows]
    return mvt.write_shapes(vocab.TILE_LAYER, columns[_ID], shapes, cells)


def _cut_row(pyramid: sqlite3.Connection, tile: Tile, row: Sequence[Any], room: _Room) -> list[bytes]:
    """Return what a tile has of a row: a feature has one kind, so a collection may be up to three."""
    if row[_EAST] is None:
        return [b""]
    if room.is_passed:
        return []
    corners, kept = pyramid.execute(_SHAPE, (row[_ID], tile.zoom)).fetchone()
    room.corners -= corners
    shapes = []
    for kind, parts in _load(kept).items():
        placed = [[list(zip(*tile.place(*run), strict=True)) for run in part] for part in parts]
        if runs := cut_parts(kind, placed):
            shapes.append(mvt.write_shape(kind, runs))
    return shapes


def _load(kept: bytes) -> Any:
    return marshal.loads(kept)  # noqa: S302 (this machine wrote it, and JSON takes four times as long)


@contextmanager
def _open_pyramid(layer: Layer) -> Iterator[sqlite3.Connection]:
    size = layer.size + _PER_ROW * layer.version.rows
    path = provide_index(layer.version, f"{name_tiles(layer)}.tiles", partial(_write_pyramid, layer), size=size)
    try:
        pyramid = sqlite3.connect(f"{path.absolute().as_uri()}?mode=ro&immutable=1", uri=True)
    except sqlite3.OperationalError as error:  # it was removed just now
        raise Unavailable(_("These data cannot be read now"), "", seconds=_AGAIN) from error
    with closing(pyramid):
        yield pyramid


def _write_pyramid(layer: Layer, parquet: Path, to: Path) -> None:
    try:
        with closing(sqlite3.connect(to)) as pyramid:
            pyramid.execute("ATTACH ? AS work", [str(to.with_suffix(".work"))])
            pyramid.executescript(_TABLES)
            _keep_places(pyramid, layer, parquet)
            pyramid.execute("CREATE INDEX work.in_order ON places (tier, nearness)")  # so no cell is sorted elsewhere
            ordered = pyramid.execute("SELECT tier, place FROM places ORDER BY tier, nearness")
            for tier, places in groupby(ordered, itemgetter(0)):
                for rows in _gather_blocks(_load(place) for _tier, place in places):
                    _keep_block(pyramid, tier, rows)
            pyramid.commit()
    except sqlite3.OperationalError as error:
        if error.sqlite_errorcode != sqlite3.SQLITE_FULL:
            raise
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC), str(to)) from error


def _keep_places(pyramid: sqlite3.Connection, layer: Layer, parquet: Path) -> None:
    names, box = [*layer.where.values(), *(one.name for one in layer.told)], None
    for number, row in enumerate(read_rows(parquet, names), start=1):
        if not (place := choose_place(dict(zip(layer.where, row, strict=False)))):
            continue
        west, south, east, north = own = bound_place(place)
        box = (min(box[0], west), min(box[1], south), max(box[2], east), max(box[3], north)) if box else own
        start, end = project(west, north), (None, None)
        if place.geometry["type"] != "Point":
            end = project(east, south)  # type: ignore[assignment]
            pyramid.executemany("INSERT INTO shapes VALUES (?, ?, ?, ?)", _list_details(number, place.geometry))
        cells = list(map(_plain_cell, row[len(layer.where) :], layer.told))
        size = _PER_CELL * len(cells) + sum(len(cell.encode()) for cell in cells if isinstance(cell, str))
        # Knuth's multiplicative hash, and the bits of both axes by turns (Morton's order).
        tier = (number * 2654435761 % 2**32 >> 33 - _TIERS).bit_length()
        nearness = int(f"{start[0]:b}", 4) * 2 + int(f"{start[1]:b}", 4)
        kept = marshal.dumps((number, *start, *end, size, *cells))
        pyramid.execute("INSERT INTO places VALUES (?, ?, ?)", (tier, nearness, kept))
    if box:
        pyramid.execute("INSERT INTO extent SELECT ?, ?, ?, ?, count(*) FROM places", box)


def _plain_cell(cell: Any, column: Column) -> Any:
    """Return a cell as a tile can hold it. Whole numbers of a column that 64 bits do not hold are text."""
    if isinstance(cell, Decimal):
        return format(cell, "f") if column.kind == "integer" else float(cell)
    return cell.isoformat() if isinstance(cell, date) else cell


def _list_details(number: int, geometry: dict[str, Any]) -> Iterator[tuple[int, int, int, bytes]]:
    """Yield a shape for the deepest zoom, and for each coarser one at which it has a quarter less."""
    shape: Shape = {}
    _project_shape(geometry, shape)
    before = 0
    for zoom in _DETAILS:
        if zoom < DEEPEST:
            shape = {kind: _simplify_parts(parts, DEEPEST - zoom + _PIXEL) for kind, parts in shape.items()}
        corners = sum(len(run) for parts in shape.values() for part in parts for run in part)
        if not before or corners <= before * 3 // 4:
            axes = {
                kind: [[list(zip(*run, strict=True)) for run in one] for one in parts] for kind, parts in shape.items()
            }
            yield number, zoom, corners, marshal.dumps(axes)
            before = corners


def _project_shape(geometry: dict[str, Any], shape: Shape) -> None:
    if geometry["type"] == "GeometryCollection":
        for one in geometry["geometries"]:
            _project_shape(one, shape)
        return
    kind = _KINDS[geometry["type"].removeprefix("Multi")]
    parts = geometry["coordinates"] if geometry["type"].startswith("Multi") else [geometry["coordinates"]]
    for part in parts:
        runs = {mvt.POINT: [[part]], mvt.LINE: [part], mvt.AREA: part}[kind]
        shape.setdefault(kind, []).append([[project(one[0], one[1]) for one in run] for run in runs])


def _simplify_parts(parts: list[Part], bits: int) -> list[Part]:
    return [[_simplify_run(run, bits) for run in part] for part in parts]


def _simplify_run(run: Run, bits: int) -> Run:
    """Keep the ends of a run, and the corner with which it enters each pixel; a small ring stays a ring."""
    if len(run) <= 5:
        return run
    kept = [next(same) for _pixel, same in groupby(run[:-1], lambda spot: (spot[0] >> bits, spot[1] >> bits))]
    return [*(kept if len(kept) >= 4 else [run[len(run) * n // 4] for n in range(4)]), run[-1]]


def _gather_blocks(rows: Iterable[Sequence[Any]]) -> Iterator[list[Sequence[Any]]]:
    block, size = [], 0
    for row in rows:
        block.append(row)
        size += row[_BYTES]
        if len(block) >= _BLOCK_ROWS or size >= _BLOCK_BYTES:
            yield block
            block, size = [], 0
    if block:
        yield block


def _keep_block(pyramid: sqlite3.Connection, tier: int, rows: list[Sequence[Any]]) -> None:
    columns = list(zip(*rows, strict=True))
    east = max(row[_EAST] or row[_WEST] for row in rows)
    south = max(row[_SOUTH] or row[_NORTH] for row in rows)
    box = (min(columns[_WEST]), min(columns[_NORTH]), east, south)
    block = pyramid.execute("INSERT INTO blocks VALUES (NULL, ?, ?, ?, ?, ?)", (tier, *box)).lastrowid
    same: dict[str, str] = {}  # a text that repeats is then written, read and hashed once
    columns[_CELLS:] = [
        tuple(same.setdefault(cell, cell) if isinstance(cell, str) else cell for cell in one)
        for one in columns[_CELLS:]
    ]
    pyramid.execute("INSERT INTO contents VALUES (?, ?)", (block, marshal.dumps(columns)))
