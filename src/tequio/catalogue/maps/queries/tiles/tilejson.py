"""What is said of the tiles of a layer: TileJSON 3.0.0. Its words are the publisher's, in no language of ours."""

from __future__ import annotations

from html import escape
from typing import Any

from tequio.catalogue.maps.checks import Box
from tequio.catalogue.maps.queries import Layer
from tequio.catalogue.maps.queries.tiles.clipping import FARTHEST, choose_zoom
from tequio.catalogue.maps.vocab import DEEPEST, TILE_LAYER
from tequio.catalogue.models import Column
from tequio.files.vocab import LICENCE_URL, Licence

_ZOOMS = {"minzoom": 0, "maxzoom": DEEPEST}


def describe_tiles(layer: Layer, template: str) -> dict[str, Any]:
    """Return all of a TileJSON that is known without reading a row."""
    dataset = layer.version.dataset
    credited = [layer.version.author.current.name, dataset.title, LICENCE_URL[Licence(dataset.licence)]]
    fields = {one.name: _name_type(one) for one in layer.told}
    return {
        "tilejson": "3.0.0",
        "tiles": [template],
        "scheme": "xyz",
        "name": dataset.title,
        "description": dataset.description,
        "version": f"{layer.version.number}.0.0",
        "attribution": escape(" · ".join(filter(None, credited))),  # clients take it for HTML
        **_ZOOMS,
        "vector_layers": [{"id": TILE_LAYER, "description": dataset.title, "fields": fields, **_ZOOMS}],
    }


def frame_tiles(box: Box | None) -> dict[str, Any]:
    """Return the rest: where the tiles are, and from where all their places are seen."""
    if box is None:
        return {}
    south, north = (min(max(one, -FARTHEST), FARTHEST) for one in box[1::2])
    middle = [(box[0] + box[2]) / 2, (south + north) / 2, choose_zoom(box)]
    return {"bounds": [box[0], south, box[2], north], "center": middle}


def _name_type(column: Column) -> str:
    """Describe a field by the words from which GDAL takes its type."""
    if column.kind == "boolean":
        return "Boolean"
    return "Number" if column.kind == "number" or column.type == "BIGINT" else "String"
