"""The places of a layer within a box, from its index."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

from tequio.catalogue.maps.checks import Box
from tequio.catalogue.maps.queries.indexing import open_index, provide_places
from tequio.catalogue.maps.queries.layer import Layer

# A row's id, the longitude and latitude of a plain point or else a GeoJSON geometry, and its cells as JSON has them,
# in the order of `Layer.told`.
Found = tuple[int, float | None, float | None, dict[str, Any] | None, list[Any]]
_NEAR = "FROM boxes WHERE east >= ? AND north >= ? AND west <= ? AND south <= ?"
_SHUFFLED, _ALL = "id * 2654435761 % 4294967296", 2**32  # Knuth's multiplicative hash
_PIECE = 500_000  # letters of rows that are held at once


def count_places(layer: Layer, box: Box) -> int:
    """Count the places whose own box meets one, give or take a metre or two. Raises Unavailable."""
    with open_index(provide_places(layer)) as index:
        return int(index.execute(f"SELECT count(*) {_NEAR}", box).fetchone()[0])


def find_places(layer: Layer, box: Box, *, share: float = 1.0) -> Iterator[Found]:
    """Yield the places that `count_places` counts, by their ids. Raises Unavailable.

    With a `share` below 1, about that part of them: always the same, and among those of any greater share.
    """
    near = f"SELECT id {_NEAR} AND {_SHUFFLED} < ?"
    with open_index(provide_places(layer)) as index:
        rows = index.execute(f"SELECT row FROM places WHERE id IN ({near}) ORDER BY id", (*box, share * _ALL))  # noqa: S608 (our own words)
        at_once = max(1, _PIECE * layer.version.rows // max(layer.size, 1) // 4)
        while piece := rows.fetchmany(at_once):
            yield from json.loads(f"[{','.join([row for (row,) in piece])}]")
