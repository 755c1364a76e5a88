"""What is a place, which versions are layers, and how they are framed."""

from __future__ import annotations

import json
from decimal import Decimal

import pytest
import shapefile
import shapely

from tequio.catalogue.layers import queries
from tequio.catalogue.layers.exports.documents import describe_collection
from tequio.catalogue.layers.forms import read_parameters
from tequio.catalogue.maps.checks import meets_box, read_point, read_shape
from tequio.catalogue.maps.queries import drawing, find_layer, make_layer, match_features, shapefiles
from tequio.catalogue.maps.queries.tiles import pyramid
from tequio.catalogue.maps.queries.tiles.clipping import Tile, cut_parts, project
from tequio.catalogue.maps.queries.tiles.mvt import AREA, LINE, write_points
from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.test_maps_encoding import HELD, decode, read_back, throw_star
from tequio.catalogue.tests.worlds_rows import (
    AT,
    POINTS,
    TODAY,
    add_dataset,
    add_decoys,
    add_version,
    assert_has,
    change,
    read_context,
)
from tequio.people.models import Jurisdiction
from tests.chance import dice


def test_the_earth_ends_at_180_and_90_degrees():
    for position, is_place in (([-180, -90], True), ([-180.1, 0], False), ([0, -90.1], False), ([None, 0], False)):
        assert (
            bool(read_point(*position))
            == bool(read_shape(json.dumps({"type": "Point", "coordinates": position})))
            == is_place
        )
    assert read_shape('{"type": "LineString", "coordinates": [[0, 0]]}') is None
    assert read_parameters([("limit", ["10001"])], ["limit"]).limit == 10_000


def test_a_service_lists_the_maps_in_force_of_its_place_with_their_extent(nl):
    ends = {"x": ("-180", "3"), "y": ("2", "90"), "dia": ("2023-01-01", "2023-02-01")}
    columns = {
        name: {"kind": "number" if name in POINTS else "date", "summary": {"least": low, "most": high}}
        | POINTS.get(name, {})
        for name, (low, high) in ends.items()
    }
    dataset, service = add_dataset(nl.culture), queries.find_service("nl")
    older, *_others, foreign = (add_version(one, 1, POINTS) for one in (dataset, *add_decoys(nl)))
    current = add_version(dataset, 2, columns)
    add_version(dataset, 3, POINTS, standing="withdrawn")
    (offered,), _following = queries.list_layers(service, "")
    extent = describe_collection(service, offered.layer, offered.box)["extent"]
    assert extent["spatial"]["bbox"] == [(-180, 2, 3, 90)]
    assert extent["temporal"]["interval"] == [["2023-01-01T00:00:00Z", "2023-02-01T23:59:59Z"]]
    assert [queries.find_served(service, dataset.public_id, one) for one in (1, None)] == [older, current]
    assert make_layer(current, current.columns.exclude(name="x"), 0) is None
    Jurisdiction.objects.filter(slug="nl").update(unused_parts=["catalogue"])
    assert queries.find_service("nl") is None
    assert [one.layer.version for one in queries.list_layers(queries.find_service("datos"), "")[0]] == [foreign]


def test_a_drawing_frames_its_places_and_counts_their_amounts():
    places = [(read_point(x, y).strokes, {"n": n}) for x, y, n in ((0, -1, 5), (8, 1, 0), (2, 0, None), (3, 0, 1))]
    frame, amounts, placed = drawing.survey_places(places, "n")
    assert (frame.box, amounts, placed) == ((0, -1, 8, 1), [0, 1, 5], 4)
    assert [frame.project(one) for one in ((0, 1), (8, -1))] == [(24, 36), (976, 274)]  # 119 for a degree
    assert_has(drawing.choose_ruler(frame), km="200", length=214)
    assert [(one["least"], one["most"], one["count"]) for one in drawing.write_legend(amounts, [1, 5])] == [
        (0, 1, 2),
        (5, 5, 1),
    ]


def test_what_leaves_a_tile_is_cut_at_its_edge():
    chance = dice(18)
    for x, y in ((0, 0), (4096, 0), (4096, 4096), (0, 2000), (2000, 2000), (2000, 6000)):
        shell, hole = throw_star(chance, x, y, 2200, 5000), throw_star(chance, x, y, 300, 900)
        area, line = shapely.Polygon(shell, [hole]) & HELD, shapely.LineString(shell) & HELD
        assert (read_back(AREA, cut_parts(AREA, [[shell, hole]])) ^ area).area <= area.length
        assert shapely.MultiLineString(cut_parts(LINE, [[shell]])).length == pytest.approx(line.length, abs=30)


def test_names_of_dbase_stay_apart_and_those_that_fit_stay():
    assert shapefiles.shorten_names(["año", "Ano", "ano", "2020", "a" * 11, "A" * 10]) == [
        "ano_2",
        "Ano",
        "ano_3",
        "c2020",
        "aaaaaaaa_2",
        "A" * 10,
    ]


def test_a_place_meets_a_box_that_it_only_touches():
    corners = [[0, 2], [2, 0], [4, 2], [2, 4], [0, 2]]
    for kind, coordinates in (("LineString", corners[:2]), ("LineString", corners[2:4]), ("Polygon", [corners])):
        true = shapely.from_geojson(json.dumps(geometry := {"type": kind, "coordinates": coordinates}))
        for box in ((x / 2, y / 2, x / 2 + 0.5, y / 2 + 0.5) for x in range(-2, 10) for y in range(-2, 10)):
            assert meets_box(geometry, box) == true.intersects(shapely.box(*box)), (kind, box)


def test_a_tile_lies_in_the_world_and_keeps_every_kind_of_cell():
    assert not any(Tile(*one).is_in_world for one in ((19, 0, 0), (1, 2, 0), (1, 0, -1)))
    cells = {"a": [True, False], "b": [2**40, -1], "c": [0.5, float("nan")]}
    found = [one["properties"] for one in decode(write_points("datos", [1, 2], [0, 1], [0, 1], cells))]
    assert found == [{"a": True, "b": 2**40, "c": 0.5}, {"a": False, "b": -1}]


def test_a_layer_of_points_is_read_by_box_tile_and_row_until_it_is_withdrawn(nl, client):
    version = worlds.published(nl, AT, worlds.PARKS).current
    layer, items = find_layer(version), f"/nl/capas/collections/{version.dataset.public_id}/items"
    assert [list(match_features(layer, (-101, -90, *corner), None)) for corner in ((-100.3, 26), (-100, 25.675))] == [
        [1],
        [2],
    ]
    tile = Tile(18, *(one >> 12 for one in project(-100.32, 25.68)))
    assert [one["id"] for one in decode(pyramid.make_tile(layer, tile))] == [1]
    assert client.get(f"{items}/2").json()["properties"] == {"parque": "Fundidora", "arboles": 1200}
    assert read_context(f"{version.get_absolute_url()}mapa/?color=-")["amount"] is None
    change(version.dataset, state="withdrawn")
    assert [client.get(items + one).status_code for one in ("", "?version=1")] == [404, 410]


def test_a_shapefile_of_each_kind_keeps_its_cells_and_winds_its_rings(tmp_path):
    shell, hole = [[0, 0], [9, 0], [9, 9], [0, 0]], [[5, 1], [8, 4], [8, 1], [5, 1]]
    rings = [
        ring for _kind, ring in shapefiles._split_geometry({"type": "MultiPolygon", "coordinates": [[shell, hole]]})
    ]
    assert rings == [shell[::-1], hole[::-1]]
    cells, exact = [-7, Decimal("12.25"), TODAY, True, "ñ" * 127], "12345678901234.5678"
    shapes = ({"puntos": [[1, 2], [3, 4]]}, {"poligonos": rings}, {})
    rows = [(parts, [*cells, "ñ" * 128, Decimal(exact)]) for parts in shapes]
    survey = shapefiles._survey_rows(rows, "abcdefg")
    assert (survey.kinds, survey.unplaced, [one.cut for one in survey.fields[4:6]]) == (
        ["puntos", "poligonos"],
        1,
        [0, 3],
    )
    shapefiles._write_shapefiles(Version(dataset=Dataset(title="a"), number=1, created_at=AT), survey, rows, tmp_path)
    for kind, corners in (("puntos", [2, 0]), ("poligonos", [8])):
        with shapefile.Reader(tmp_path / f"a_v1_{kind}.shp") as read:
            assert [len(one.points) for one in read.shapes()] == corners
            assert list(read.record(0)) == [*cells, "ñ" * 125 + "…", exact]
