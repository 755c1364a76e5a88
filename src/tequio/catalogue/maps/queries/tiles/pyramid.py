"""The tiles of a layer, each at a bounded cost, from its file of tiers (tables/store/tiers.py).

A tile takes whole tiers, from the first, as long as they fit: so it is thinned evenly, and what it shows is still there
at deeper zooms. Up to zoom 14 a shape has about one corner for each pixel that it crosses; beyond, all its corners.
"""

from __future__ import annotations

import json
import sqlite3
from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from itertools import compress, groupby
from pathlib import Path
from typing import Any

from tequio.catalogue.maps import vocab
from tequio.catalogue.maps.checks import Box, Stroke, bound_place
from tequio.catalogue.maps.queries.indexing import open_index, provide_layer_index
from tequio.catalogue.maps.queries.layer import Layer, read_stored_places
from tequio.catalogue.maps.queries.tiles import mvt
from tequio.catalogue.maps.queries.tiles.clipping import Part, Run, Tile, cut_parts, project, unproject
from tequio.catalogue.maps.vocab import DEEPEST
from tequio.catalogue.models import Column
from tequio.kit.canonical import hash_text
from tequio.tables.store import tiers
from tequio.tables.store.tiers import BYTES, CELLS, EAST, ID, NORTH, SOUTH, WEST

_EDITION = 1  # raise it when a tile holds something else
_DETAILS = (DEEPEST, 14, 12, 10, 8, 6, 4, 2)  # zooms; the deepest has every corner
_PIXEL = 3  # bits of the units of a tile that are one of its 512 pixels
_KINDS = {"Point": mvt.POINT, "LineString": mvt.LINE, "Polygon": mvt.AREA}
_STROKES = {mvt.POINT: "point", mvt.LINE: "line", mvt.AREA: "area"}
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
    return hash_text(json.dumps([_EDITION, tiers.EDITION, layer.where], sort_keys=True))[:16]


def bound_places(layer: Layer) -> tuple[Box | None, int]:
    """Return the box of all places, if there are any, and how many they are. Raises Unavailable."""
    with _open_pyramid(layer) as pyramid:
        return tiers.read_extent(pyramid)


def sample_places(layer: Layer, zoom: int, names: Sequence[str]) -> list[tuple[list[Stroke], dict[str, Any]]]:
    """Return as many tiers as one drawing holds, with the detail of a zoom, and some cells. Raises Unavailable."""
    at = {one.name: number for number, one in enumerate(layer.told, CELLS) if one.name in names}
    room, found = _Room(vocab.SAMPLE_PLACES, 0, vocab.SAMPLE_CORNERS), list[tuple[list[Stroke], dict[str, Any]]]()
    with _open_pyramid(layer) as pyramid:
        for blocks in tiers.read_tiers(pyramid, Tile(0, 0, 0).box):
            before = len(found)
            for row in (row for block, _is_within in blocks for row in zip(*block, strict=True)):
                found.append((_read_strokes(pyramid, row, zoom, room), {name: row[n] for name, n in at.items()}))
                if room.is_passed:
                    return found[: before or None]
    return found


def _read_strokes(pyramid: sqlite3.Connection, row: Sequence[Any], zoom: int, room: _Room) -> list[Stroke]:
    room.places -= 1
    if row[EAST] is None:
        return [Stroke("point", [unproject(row[WEST], row[NORTH])])]
    corners, kept = tiers.read_detail(pyramid, row[ID], zoom)
    room.corners -= corners
    runs = ((kind, run) for kind, parts in kept.items() for part in parts for run in part)
    return [Stroke(_STROKES[kind], list(map(unproject, *run, strict=False))) for kind, run in runs]


def make_tile(layer: Layer, tile: Tile) -> bytes:
    """Return a tile; nothing if no place is in it. Raises Unavailable."""
    more = vocab.DEEPEST_ROOM if tile.zoom == DEEPEST else 1
    room = _Room(vocab.TILE_PLACES * more, vocab.TILE_CELL_BYTES * more, vocab.TILE_CORNERS * more)
    columns: list[list[Any]] = [[] for _column in range(CELLS + len(layer.told))]
    with _open_pyramid(layer) as pyramid:
        for blocks in tiers.read_tiers(pyramid, tile.box):
            before = len(columns[ID])
            for block, is_within in blocks:
                rows = block if is_within else _choose_rows(block, tile, room)
                for column, taken in zip(columns, _take_block(pyramid, tile, rows, room), strict=True):
                    column += taken
                if room.is_passed:
                    return _write_features(layer, tile, [column[: before or None] for column in columns])
    return _write_features(layer, tile, columns)


def _choose_rows(block: list[Any], tile: Tile, room: _Room) -> list[Any]:
    """Return the columns of those rows of a block whose boxes meet a tile."""
    room.corners -= len(block[ID])  # looking costs too
    left, top, right, bottom = tile.box
    meets = [
        west <= right and north <= bottom and (east or west) >= left and (south or north) >= top
        for west, north, east, south in zip(*block[WEST:BYTES], strict=True)
    ]
    return [list(compress(column, meets)) for column in block]


def _take_block(pyramid: sqlite3.Connection, tile: Tile, block: list[Any], room: _Room) -> list[Any]:
    """Return the columns of some rows' features. Where a row has a shape, what the tile has of it stands for east."""
    room.places -= len(block[ID])
    if block[EAST].count(None) < len(block[EAST]):
        cut = [_cut_row(pyramid, tile, row, room) for row in zip(*block[:SOUTH], strict=True)]
        block = [[cell for cell, some in zip(column, cut, strict=True) for _shape in some] for column in block]
        block[EAST] = [shape for some in cut for shape in some]
    room.cell_bytes -= sum(block[BYTES])
    return block


def _write_features(layer: Layer, tile: Tile, columns: list[list[Any]]) -> bytes:
    if not columns[ID]:
        return b""
    cells = dict(zip((one.name for one in layer.told), columns[CELLS:], strict=True))
    across, down = tile.place(columns[WEST], columns[NORTH])
    if not any(columns[EAST]):
        return mvt.write_points(vocab.TILE_LAYER, columns[ID], across, down, cells)
    rows = zip(columns[EAST], across, down, strict=True)
    shapes = [shape or mvt.write_shape(mvt.POINT, [[(x, y)]]) for shape, x, y in rows]
    return mvt.write_shapes(vocab.TILE_LAYER, columns[ID], shapes, cells)


def _cut_row(pyramid: sqlite3.Connection, tile: Tile, row: Sequence[Any], room: _Room) -> list[bytes]:
    """Return what a tile has of a row: a feature has one kind, so a collection may be up to three."""
    if row[EAST] is None:
        return [b""]
    if room.is_passed:
        return []
    corners, kept = tiers.read_detail(pyramid, row[ID], tile.zoom)
    room.corners -= corners
    shapes = []
    for kind, parts in kept.items():
        placed = [[list(zip(*tile.place(*run), strict=True)) for run in part] for part in parts]
        if runs := cut_parts(kind, placed):
            shapes.append(mvt.write_shape(kind, runs))
    return shapes


def _open_pyramid(layer: Layer) -> AbstractContextManager[sqlite3.Connection]:
    def write(parquet: Path, to: Path) -> None:
        tiers.write_tiers(to, _list_placed(layer, parquet))

    return open_index(provide_layer_index(layer, f"{name_tiles(layer)}.tiles", write))


def _list_placed(layer: Layer, parquet: Path) -> Iterator[tiers.Placed]:
    for number, place, row in read_stored_places(layer, parquet):
        if place:
            west, south, east, north = box = bound_place(place)
            cells = list(map(_plain_cell, row, layer.told, strict=False))
            is_point = place.geometry["type"] == "Point"
            end, details = (None, ()) if is_point else (project(east, south), _list_details(place.geometry))
            yield tiers.Placed(number, box, project(west, north), end, cells, details)


def _plain_cell(cell: Any, column: Column) -> Any:
    """Return a cell as a tile can hold it. Whole numbers of a column that 64 bits do not hold are text."""
    if isinstance(cell, Decimal):
        return format(cell, "f") if column.kind == "integer" else float(cell)
    return cell.isoformat() if isinstance(cell, date) else cell


def _list_details(geometry: dict[str, Any]) -> Iterator[tuple[int, int, Any]]:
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
            yield zoom, corners, axes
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
