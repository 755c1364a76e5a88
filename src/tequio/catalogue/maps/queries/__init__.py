"""Reads of a version as a map."""

from tequio.catalogue.maps.checks import Box, Place, meets_box, read_shape
from tequio.catalogue.maps.queries.features import Span, match_features, write_features
from tequio.catalogue.maps.queries.indexing import bound_layer, recall_bounds
from tequio.catalogue.maps.queries.layer import (
    Layer,
    ask_layer,
    find_layer,
    make_layer,
    read_places,
    says_where,
    write_value,
)

__all__ = [
    "Box",
    "Layer",
    "Span",
    "says_where",
    "Place",
    "meets_box",
    "read_shape",
    "ask_layer",
    "bound_layer",
    "find_layer",
    "make_layer",
    "match_features",
    "read_places",
    "recall_bounds",
    "write_features",
    "write_value",
]
