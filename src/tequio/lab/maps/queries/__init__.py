"""Reads of maps."""

from tequio.lab.maps.queries.painting import Drawn, draw_maps
from tequio.lab.maps.queries.pinning import offer_layers, pin_reading, pin_version

__all__ = ["Drawn", "draw_maps", "offer_layers", "pin_reading", "pin_version"]
