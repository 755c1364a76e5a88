"""What we cut and write as a vector tile, read by mapbox-vector-tile and held against shapely."""

from __future__ import annotations

import math
from itertools import pairwise

import mapbox_vector_tile
import pytest
import shapely
from hypothesis import given
from hypothesis import strategies as st
from mapbox_vector_tile.Mapbox.vector_tile_pb2 import tile as Message
from shapely.geometry import shape

from tequio.catalogue.maps.queries.tiles.clipping import BUFFER, WORLD, Tile, cut_parts, project, unproject
from tequio.catalogue.maps.queries.tiles.mvt import AREA, EXTENT, LINE, POINT, write_points, write_shape, write_shapes
from tests.chance import dice, tries

HELD = shapely.box(-BUFFER, -BUFFER, EXTENT + BUFFER, EXTENT + BUFFER)
NEAR = st.integers(-BUFFER, EXTENT + BUFFER)
FAR = st.integers(-9000, 9000) | st.sampled_from([-BUFFER - 1, -BUFFER, 0, EXTENT + BUFFER, EXTENT + BUFFER + 1])
RUNS = st.lists(st.tuples(FAR, FAR), min_size=2, max_size=12)
CELLS = [
    st.text(),
    st.text(min_size=130),
    st.integers(-(2**63), 2**63 - 1),
    st.integers(0, 2),
    st.floats(),
    st.booleans(),
]


def decode(tile):
    return mapbox_vector_tile.decode(tile, default_options={"y_coord_down": True})["datos"]["features"]


def read_back(kind, runs):
    return shape(decode(write_shapes("datos", [1], [write_shape(kind, runs)], {}))[0]["geometry"])


@pytest.mark.parametrize(
    ("kind", "runs", "numbers"),
    [
        (POINT, [[(5, 7), (3, 2)]], [17, 10, 14, 3, 9]),
        (LINE, [[(2, 2), (2, 10), (10, 10)], [(1, 1), (3, 5)]], [9, 4, 4, 18, 0, 16, 16, 0, 9, 17, 17, 10, 4, 8]),
        (AREA, [[(3, 6), (8, 12), (20, 34)]], [9, 6, 12, 18, 10, 12, 24, 44, 15]),
    ],
)
def test_the_examples_of_the_specification(kind, runs, numbers) -> None:
    (layer,) = Message.FromString(write_shapes("datos", [7], [write_shape(kind, runs)], {})).layers

    assert (layer.version, layer.extent, layer.name) == (2, 4096, "datos")
    assert [(one.id, one.type, one.geometry) for one in layer.features] == [(7, kind, numbers)]


@pytest.mark.slow
@tries(60)
@given(st.data(), st.lists(st.tuples(st.integers(1, 2**28 - 1), NEAR, NEAR), min_size=1, max_size=6))
def test_points_come_back_with_their_ids_and_typed_cells(data, points) -> None:
    columns = data.draw(st.dictionaries(st.text(), st.sampled_from(CELLS), max_size=5))
    cells = {name: [data.draw(st.none() | kind) for _one in points] for name, kind in columns.items()}
    ids, across, down = zip(*points, strict=True)

    found = decode(write_points("datos", ids, across, down, cells))

    assert found == decode(write_shapes("datos", ids, [write_shape(POINT, [[one[1:]]]) for one in points], cells))
    assert [(one["id"], *one["geometry"]["coordinates"]) for one in found] == points
    for row, one in enumerate(found):
        told = {name: (type(cell), cell) for name, column in cells.items() if (cell := column[row]) is not None}
        finite = {name: pair for name, pair in told.items() if pair[0] is not float or math.isfinite(pair[1])}
        assert {name: (type(cell), cell) for name, cell in one["properties"].items()} == finite


@pytest.mark.slow
def test_more_values_than_two_bytes_count_are_written_once_where_they_repeat() -> None:
    numbers = range(9_000)
    cells = {
        "a": [f"{n:05}" for n in numbers],
        "b": [f"{n // 2:05}" for n in numbers],
        "c": [n - 4_000 for n in numbers],
    }
    cells["a"][-1] = "ñ" * 20_000

    tile = write_points("datos", numbers, [1] * 9_000, [2] * 9_000, cells)

    assert [tuple(one["properties"].values()) for one in decode(tile)] == list(zip(*cells.values(), strict=True))
    assert len(Message.FromString(tile).layers[0].values) == 9_000 + 4_500 + 9_000


def test_a_wide_table_with_many_gaps_keeps_each_cell_in_its_row() -> None:
    chance = dice(4)
    rows = [
        {f"c{n}": chance.randint(-999, 10**6) for n in range(300) if chance.random() < row / 9} for row in range(10)
    ]
    cells = {f"c{n}": [row.get(f"c{n}") for row in rows] for n in range(300)}

    found = decode(write_points("datos", range(10), range(10), range(10), cells))

    assert [one["properties"] for one in found] == rows


def throw_star(chance, x, y, least, most):
    """A ring that does not cross itself, wound either way."""
    corners = chance.randint(8, 30)
    reach = [(chance.uniform(least, most), math.tau * n / corners) for n in range(corners)]
    ring = [(round(x + far * math.cos(angle)), round(y + far * math.sin(angle))) for far, angle in reach]
    return [*ring, ring[0]][:: chance.choice([1, -1])]


@pytest.mark.slow
def test_areas_with_holes_are_cut_as_shapely_cuts_them_and_stay_valid() -> None:
    chance, split = dice(18), 0
    for _try in range(400):
        x, y, size = chance.randint(-3000, 7000), chance.randint(-3000, 7000), chance.choice([2000, 6000, 40_000])
        holes = [throw_star(chance, x + side * size / 6, y, size / 20, size / 8) for side in (-1, 1)]
        rings = [throw_star(chance, x, y, size / 3, size), *holes[: chance.randint(0, 2)]]
        true = shapely.Polygon(rings[0], rings[1:]).intersection(HELD)

        runs = cut_parts(AREA, [rings])

        found = read_back(AREA, runs) if runs else shapely.Polygon()
        assert found.is_valid, shapely.is_valid_reason(found)
        assert found.symmetric_difference(true).area <= true.length / 2 + 1
        assert all(one.exterior.is_ccw for one in shapely.get_parts(found) if runs)  # clockwise, where y goes down
        split += found.geom_type == "MultiPolygon"
    assert split > 10


@pytest.mark.slow
@tries(200)
@given(RUNS)
def test_a_line_is_cut_as_shapely_cuts_it(run) -> None:
    whole = shapely.MultiLineString(list(pairwise(run)))

    runs = cut_parts(LINE, [[run]])

    inner = [one.intersection(HELD.buffer(-2)) for one in whole.geoms if one.length]
    found = read_back(LINE, runs) if runs else shapely.LineString()
    assert all(found.buffer(2).covers(one) for one in inner if not one.is_empty)
    assert all(whole.distance(shapely.Point(spot)) < 2 for one in runs for spot in one)


@pytest.mark.slow
@tries(200)
@given(st.sampled_from([LINE, AREA]), st.lists(st.lists(RUNS, min_size=1, max_size=3), min_size=1, max_size=3))
def test_whatever_crosses_itself_stays_in_the_tile_and_takes_no_empty_step(kind, parts) -> None:
    for run in cut_parts(kind, parts):
        assert len(run) >= kind
        assert all(HELD.covers(shapely.Point(spot)) for spot in run)
        assert all(one != two for one, two in pairwise(run + run[:1] if kind == AREA else run))


def test_what_is_smaller_than_a_unit_stays_as_the_smallest_of_its_kind() -> None:
    speck, elsewhere = [[[(9, 9)] * 4]], [[[(-900, 9)] * 4]]

    assert read_back(AREA, cut_parts(AREA, speck)).equals(shapely.box(9, 9, 10, 10))
    assert read_back(LINE, cut_parts(LINE, speck)).length == 1
    assert cut_parts(AREA, elsewhere) == cut_parts(LINE, elsewhere) == cut_parts(POINT, elsewhere) == []


@given(st.floats(-180, 180), st.floats(-90, 90))
def test_every_position_has_a_tile_and_comes_back_but_near_the_poles(longitude, latitude) -> None:
    x, y = project(longitude, latitude)

    assert Tile(18, x // EXTENT, y // EXTENT).is_in_world
    assert unproject(x, y) == pytest.approx((longitude, max(min(latitude, 85.0511288), -85.0511288)), abs=400 / WORLD)
