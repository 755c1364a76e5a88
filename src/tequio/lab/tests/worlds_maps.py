"""Layers and maps for tests."""

from __future__ import annotations

import csv
import io
import json
from datetime import datetime
from types import SimpleNamespace
from typing import Any

from tequio.catalogue.models import Version
from tequio.kit.actor import SYSTEM
from tequio.lab.maps import actions, queries
from tequio.lab.maps.imports.tidying import copy_layer
from tequio.lab.maps.models import Map, Reading
from tequio.lab.maps.vocab import GEOJSON, Brought
from tequio.lab.tests import worlds

NEIGHBOURHOODS = [("El Nogal", "Centro", 24), ("Ébano Alto", "Norte", 6), ("Los Sauces", "Norte", 12), ("Olmo", "", "")]
CREDITED = {"source": "Instituto de Ejemplo", "licence": "cc-by-4.0"}


def make_square(number: int) -> dict[str, Any]:
    """Return an area in a row of them, from the west."""
    west, east = round(-100.4 + number / 50, 2), round(-100.38 + number / 50, 2)
    return {
        "type": "Polygon",
        "coordinates": [[[west, 25.6], [east, 25.6], [east, 25.62], [west, 25.62], [west, 25.6]]],
    }


def write_neighbourhoods(rows: Any = NEIGHBOURHOODS) -> str:
    """Return them as CSV."""
    placed = [(*row, json.dumps(make_square(number))) for number, row in enumerate(rows)]
    csv.writer(text := io.StringIO()).writerows([("colonia", "sector", "horas_con_agua", "geometria"), *placed])
    return text.getvalue()


def publish_neighbourhoods(world: SimpleNamespace, at: datetime, rows: Any = NEIGHBOURHOODS) -> Version:
    """Publish a small layer of areas."""
    return worlds.publish_data(world, at, write_neighbourhoods(rows), title="Colonias de Villa Ejemplo")


def publish_map(world: SimpleNamespace, at: datetime, version: Version | None = None, **more: Any) -> Any:
    """Publish a map of one layer."""
    layers = [queries.pin_version(version or publish_neighbourhoods(world, at))]
    return worlds.publish(world, at, Map, **{"title": "El agua en las colonias", "layers": layers} | more)


def keep_copy(work: Map, by: Any, at: datetime, features: Any = None) -> Reading:
    """Keep some features as if a server had given them: by default, an area without columns."""
    reading = actions.ask_reading(work=work, url="https://mapas.example/parques.geojson", actor=by, at=at)
    copied = copy_layer(Brought(GEOJSON, "Parques", features=features or [{"geometry": make_square(0)}]), None)
    actions.keep_reading(reading=reading, copied=copied, actor=SYSTEM, at=at)
    return Reading.objects.get(pk=reading.pk)
