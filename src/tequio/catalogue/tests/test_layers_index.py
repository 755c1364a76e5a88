"""The index of a layer's places, and which of them meet a box."""

from __future__ import annotations

import json
import threading
from concurrent.futures import ThreadPoolExecutor
from unittest.mock import Mock

import pytest
import shapely
from hypothesis import assume, given
from hypothesis import strategies as st
from shapely.geometry import mapping

from tequio.catalogue.maps.checks import meets_box
from tequio.catalogue.maps.queries import bound_layer, find_layer, recall_bounds
from tequio.catalogue.queries import copies
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.test_maps import SHAPES, publish_layer
from tequio.people.tests import worlds as people
from tests.chance import tries


@pytest.fixture
def world(db, at, settings, tmp_path):
    settings.COPIES_ROOT = tmp_path / "copies"
    return people.nuevo_leon(at)


def test_it_knows_the_box_of_the_rows_that_have_a_place(world, at) -> None:
    rows = [(name, amount, json.dumps(shape)) for name, amount, shape in SHAPES]
    layer, lost = (find_layer(publish_layer(world, at, some)) for some in (rows, rows[-1:] * 2))
    assert recall_bounds(layer) is None

    assert bound_layer(layer) == recall_bounds(layer) == (-100.4, 25.6, -100.1, 25.8)
    assert bound_layer(lost) is None


def test_those_who_ask_at_once_wait_for_one_index_while_another_copy_is_made(world, at) -> None:
    version = worlds.published(world, at, worlds.PARKS).current
    stored = Mock(sha256=version.sha256)  # other threads do not see this test's database
    stored.distributions.filter().select_related.return_value = list(version.distributions.select_related("blob"))
    together, written = threading.Barrier(4), []

    def write(parquet, to) -> None:
        written.append(to.write_bytes(parquet.read_bytes()[:4]))

    def ask(_number: int) -> bytes:
        together.wait()
        return copies.provide_index(stored, "one", write, size=0).read_bytes()

    def write_another(_parquet, to) -> None:
        with ThreadPoolExecutor(4) as pool:
            to.write_bytes(b"".join(pool.map(ask, range(4))))

    assert copies.provide_copy(version, "another", write_another).read_bytes() == b"PAR1" * 4
    assert written == [4]


_STEP = st.integers(0, 8)  # on so small a grid, edges and corners often touch
_RUNS = st.lists(st.tuples(_STEP, _STEP), min_size=3, max_size=6, unique=True)
_AREAS = _RUNS.map(lambda run: shapely.MultiPoint(run).convex_hull)
_SHAPES = st.one_of(
    _RUNS.map(shapely.MultiPoint),
    _RUNS.map(shapely.LineString),
    _AREAS,
    _AREAS.map(shapely.box(-1, -1, 9, 9).difference),
)


@tries(300)
@given(st.lists(_SHAPES, min_size=1, max_size=2), _STEP, _STEP, _STEP, _STEP)
def test_a_place_meets_a_box_where_geos_says_so(parts, west, south, width, height) -> None:
    assume(all(one.is_valid for one in parts))
    box = (west, south, west + width // 2, south + height // 2)
    whole = parts[0] if len(parts) == 1 else shapely.GeometryCollection(parts)
    asked = shapely.MultiPoint([box[:2], box[2:], (box[0], box[3]), (box[2], box[1])]).convex_hull

    assert meets_box(json.loads(json.dumps(mapping(whole))), box) == any(one.intersects(asked) for one in parts)
