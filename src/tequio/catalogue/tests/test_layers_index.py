"""The index of a layer's places."""

from __future__ import annotations

import json

import pytest

from tequio.catalogue.maps.queries import count_places, find_layer, find_places, recall_survey, survey_layer
from tequio.catalogue.tests.test_maps import SHAPES, publish_layer
from tequio.people.tests import worlds as people

pytestmark = pytest.mark.django_db


def test_it_knows_the_extent_and_the_places_near_a_box(at) -> None:
    rows = [(name, amount, json.dumps(shape)) for name, amount, shape in SHAPES]
    layer = find_layer(publish_layer(people.nuevo_leon(at), at, rows))

    survey = survey_layer(layer)

    assert (survey.box, survey.placed) == ((-100.4, 25.6, -100.1, 25.8), 3)
    assert recall_survey(layer) == survey
    assert count_places(layer, (-100.25, 25, -100, 26)) == 2
    assert list(find_places(layer, (-100.25, 25, -100, 26))) == [
        [2, None, None, SHAPES[1][2], ["Canal", 30.0]],
        [3, -100.15, 25.62, None, ["Pozo", None]],
    ]
