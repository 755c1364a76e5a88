"""What is made of a layer and kept among the copies of its version: its GeoJSON (RFC 7946), and its drawings."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from tequio.catalogue.maps.queries import Layer, read_places, write_value
from tequio.catalogue.maps.queries.drawing import draw_map
from tequio.catalogue.maps.vocab import AT_ONCE
from tequio.catalogue.queries.copies import provide_copy
from tequio.kit.canonical import hash_text
from tequio.web.large import Tell, count_stream


def name_geojson(layer: Layer) -> str:
    """Return what the file of a layer is called among the copies."""
    return f"{_name_copy(layer)}.geojson"


def provide_geojson(layer: Layer, tell: Tell = int) -> Path:
    """Return the file of a layer. Raises Unavailable while this machine makes another."""

    def write(_parquet: Path, to: Path) -> None:
        with to.open("wb") as file:
            file.writelines(count_stream(_write_features(layer), layer.version.rows, tell))

    return provide_copy(layer.version, name_geojson(layer), write)


def provide_drawing(layer: Layer, amount: str, state: str = "") -> dict[str, Any]:
    """Return what `draw_map` does. Raises Unavailable while this machine makes another file."""
    if layer.size <= AT_ONCE:
        return draw_map(layer, amount, state)

    def write(_parquet: Path, to: Path) -> None:
        to.write_text(json.dumps(draw_map(layer, amount, state)), encoding="utf-8")

    name = _name_copy(layer, amount, layer.label.name if layer.label else "", f"outlines{state}")
    return dict(json.loads(provide_copy(layer.version, f"{name}.drawing.json", write).read_bytes()))


def _name_copy(layer: Layer, *columns: str) -> str:
    """Name a file by the columns that it was made of: which of them say where may be corrected."""
    return hash_text(json.dumps([layer.where, *columns], sort_keys=True))[:16]


def _write_features(layer: Layer) -> Iterator[bytes]:
    """Yield the file, a feature at a time. A row without a place stays, with no geometry."""
    yield b'{"type":"FeatureCollection","features":['
    for number, (place, cells) in enumerate(read_places(layer, [one.name for one in layer.told])):
        properties = ",".join(f"{write_value(name)}:{write_value(cell)}" for name, cell in cells.items())
        geometry = write_value(place and place.geometry)
        feature = f'{{"type":"Feature","id":{number + 1},"geometry":{geometry},"properties":{{{properties}}}}}'
        yield f"{',' if number else ''}\n{feature}".encode()
    yield b"\n]}\n"
