"""Reads of a version as a map."""

from tequio.catalogue.maps.checks import Box
from tequio.catalogue.maps.queries.features import Span, match_features, write_features
from tequio.catalogue.maps.queries.indexing import Survey, recall_survey, survey_layer
from tequio.catalogue.maps.queries.layer import Layer, ask_layer, find_layer, make_layer, read_places, write_value
from tequio.catalogue.maps.queries.places import Found, count_places, find_places

__all__ = [
    "Box",
    "Found",
    "Layer",
    "Span",
    "Survey",
    "ask_layer",
    "count_places",
    "find_layer",
    "find_places",
    "make_layer",
    "match_features",
    "read_places",
    "recall_survey",
    "survey_layer",
    "write_features",
    "write_value",
]
