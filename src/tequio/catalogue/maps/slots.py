"""The map of a version on the page of its dataset."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.catalogue.maps.exports import provide_drawing
from tequio.catalogue.maps.queries import make_layer
from tequio.catalogue.maps.vocab import MOST_GLANCED
from tequio.catalogue.models import Version
from tequio.catalogue.reading.queries.versions import Glance, glances
from tequio.catalogue.vocab import Shape
from tequio.tables.mexico.inegi import BY_KEY
from tequio.web.problems import Unavailable


def _offer_glance(version: Version, asked: Mapping[str, Any]) -> Glance | None:
    size = next(one.size for one in version.distributions.all() if one.shape == Shape.CSV)
    layer = make_layer(version, list(version.columns.all()), size)
    if layer is None or size > MOST_GLANCED:
        return None
    state = asked.get("estado", "")
    try:
        drawing = provide_drawing(layer, "", state if state in BY_KEY else "")
    except Unavailable, OSError:
        return None
    return Glance("catalogue/maps/_glance.html", "catalogue/maps/_style.html", drawing) if "paths" in drawing else None


def fill_maps() -> None:
    """Speak in the slot of the dataset's page."""
    glances.add(_offer_glance)
