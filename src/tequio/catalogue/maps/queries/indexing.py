"""The index of a layer: a SQLite file among the copies of its version, with every row and an R*Tree of their boxes.

A row is the JSON `[id, longitude, latitude, geometry, cells]`. A plain point has no geometry, any other place has no
longitude and latitude, and a row without a place has none of the three. Ids count from 1, as in `datos.geojson`.
"""

from __future__ import annotations

import json
import sqlite3
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from functools import partial
from pathlib import Path
from typing import Any

from django.utils.translation import gettext as _

from tequio.catalogue.maps.checks import Box, Place, bound_place
from tequio.catalogue.maps.queries.layer import Layer, read_stored_places, write_value
from tequio.catalogue.queries.copies import locate_index, provide_index
from tequio.kit.canonical import hash_text
from tequio.tables.store.places import Indexed, write_places
from tequio.web.problems import Unavailable

_EDITION = 3  # raise it when an index holds something else
_PER_ROW = 50  # bytes that a row takes beside its cells, divided by the three that every copy asks for
_AGAIN = 5  # seconds


def bound_layer(layer: Layer) -> Box | None:
    """Return the box of a layer, if any row has a place; the first time, this makes its index. Raises Unavailable."""
    return _read_bounds(provide_places(layer))


def recall_bounds(layer: Layer) -> Box | None:
    """Return the box of a layer, if this machine has its index already."""
    try:
        return _read_bounds(locate_index(layer.version, _name_index(layer)))
    except Unavailable:
        return None


def _read_bounds(path: Path) -> Box | None:
    with open_index(path) as index:
        box: Box | None = index.execute("SELECT west, south, east, north FROM bounds").fetchone()
    return box


def provide_places(layer: Layer) -> Path:
    """Return the index of a layer. Raises Unavailable."""
    return provide_layer_index(layer, _name_index(layer), partial(_write_index, layer))


def provide_layer_index(layer: Layer, name: str, write: Callable[[Path, Path], None]) -> Path:
    """Return this or another index that holds every row of a layer. Raises Unavailable."""
    return provide_index(layer.version, name, write, size=layer.size + _PER_ROW * layer.version.rows)


@contextmanager
def open_index(path: Path) -> Iterator[sqlite3.Connection]:
    """Lend an index to read. Raises Unavailable."""
    try:
        index = sqlite3.connect(f"{path.absolute().as_uri()}?mode=ro&immutable=1", uri=True)
    except sqlite3.OperationalError as error:  # it is not there, or no longer
        raise Unavailable(_("These data cannot be read now"), "", seconds=_AGAIN) from error
    with closing(index):
        yield index


def _name_index(layer: Layer) -> str:
    """Name it by the columns that say where, which may be corrected."""
    return f"{hash_text(json.dumps([_EDITION, layer.where], sort_keys=True))[:16]}.sqlite3"


def _write_index(layer: Layer, parquet: Path, to: Path) -> None:
    write_places(to, _list_indexed(layer, parquet))


def _list_indexed(layer: Layer, parquet: Path) -> Iterator[Indexed]:
    dated = layer.told.index(layer.dated) if layer.dated else None
    for number, place, cells in read_stored_places(layer, parquet):
        text = f"[{number},{_write_place(place)},[{','.join(map(write_value, cells))}]]"
        moment = cells[dated].isoformat() if dated is not None and cells[dated] else None
        yield text, moment, bound_place(place) if place else None


def _write_place(place: Place | None) -> str:
    geometry: Any = place and place.geometry
    if geometry and geometry["type"] == "Point" and len(geometry["coordinates"]) == 2:
        return "{!r},{!r},null".format(*geometry["coordinates"])
    return f"null,null,{write_value(geometry)}"
