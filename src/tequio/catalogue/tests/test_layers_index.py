"""The index of a layer's places, and which of them meet a box."""

from __future__ import annotations

import json
import shutil
import threading
from concurrent.futures import ThreadPoolExecutor, as_completed
from functools import partial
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
from tequio.web.problems import Unavailable
from tests.chance import tries


@pytest.fixture
def world(db, at, settings, tmp_path):
    settings.COPIES_ROOT = tmp_path / "copies"
    return people.nuevo_leon(at)


@pytest.mark.slow
def test_it_knows_the_box_of_the_rows_that_have_a_place(world, at) -> None:
    rows = [(name, amount, json.dumps(shape)) for name, amount, shape in SHAPES]
    layer, lost = (find_layer(publish_layer(world, at, some)) for some in (rows, rows[-1:] * 2))
    assert recall_bounds(layer) is None

    assert bound_layer(layer) == recall_bounds(layer) == (-100.4, 25.6, -100.1, 25.8)
    assert bound_layer(lost) is None


@pytest.fixture
def version(world, at):
    return worlds.published(world, at, worlds.PARKS).current


@pytest.fixture
def stored(version):
    """Other threads do not see this test's database."""
    stored = Mock(sha256=version.sha256)
    stored.distributions.filter().select_related.return_value = list(version.distributions.select_related("blob"))
    return stored


def test_those_who_ask_at_once_wait_for_one_index_while_another_copy_is_made(version, stored) -> None:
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


def test_large_indexes_leave_half_of_the_threads_to_others(stored, settings) -> None:
    settings.WEB_THREADS, may_end = 4, threading.Event()

    def write(_parquet, to) -> None:
        assert may_end.wait(30)
        to.write_text("made")

    def ask(name: str) -> str:
        return copies.provide_index(stored, name, write, size=copies._SOON + 1).read_text()

    with ThreadPoolExecutor(6) as pool:
        answers = as_completed([pool.submit(ask, name) for name in ("tiles", "features") * 3], timeout=30)
        refused = [next(answers).exception() for _one in range(4)]
        may_end.set()

        assert [(type(one), one.seconds) for one in refused] == [(Unavailable, 5)] * 4
        assert [one.result() for one in answers] == ["made"] * 2
    assert ask("another") == "made"


@pytest.mark.parametrize("provide", [copies.provide_copy, partial(copies.provide_index, size=0)])
def test_whoever_makes_a_copy_of_what_is_erased_meanwhile_is_told_to_ask_again(version, provide) -> None:
    def write(_parquet, to) -> None:
        to.write_text("made")
        shutil.rmtree(copies.copies_folder(version))

    with pytest.raises(ZeroDivisionError):
        provide(version, "one", lambda *_paths: 1 / 0)
    with pytest.raises(Unavailable):
        provide(version, "one", write)

    assert not copies.copies_folder(version).exists()


_STEP = st.integers(0, 8)  # on so small a grid, edges and corners often touch
_RUNS = st.lists(st.tuples(_STEP, _STEP), min_size=3, max_size=6, unique=True)
_AREAS = _RUNS.map(lambda run: shapely.MultiPoint(run).convex_hull)
_SHAPES = st.one_of(
    _RUNS.map(shapely.MultiPoint),
    _RUNS.map(shapely.LineString),
    _AREAS,
    _AREAS.map(shapely.box(-1, -1, 9, 9).difference),
)


@pytest.mark.slow
@tries(300)
@given(st.lists(_SHAPES, min_size=1, max_size=2), _STEP, _STEP, _STEP, _STEP)
def test_a_place_meets_a_box_where_geos_says_so(parts, west, south, width, height) -> None:
    assume(all(one.is_valid for one in parts))
    box = (west, south, west + width // 2, south + height // 2)
    whole = parts[0] if len(parts) == 1 else shapely.GeometryCollection(parts)
    asked = shapely.MultiPoint([box[:2], box[2:], (box[0], box[3]), (box[2], box[1])]).convex_hull

    assert meets_box(json.loads(json.dumps(mapping(whole))), box) == any(one.intersects(asked) for one in parts)
