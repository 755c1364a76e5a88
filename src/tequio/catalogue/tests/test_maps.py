"""The map of a version: drawn by the server, told in a table, and moved about in when its reader asks."""

from __future__ import annotations

import csv
import io
import json
import re
from decimal import Decimal
from unittest.mock import Mock

import pyogrio
import pytest
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st

from tequio.catalogue.actions.versions import describe_columns, publish_version, withdraw_version
from tequio.catalogue.maps import exports, vocab
from tequio.catalogue.maps.checks import read_point, read_shape
from tequio.catalogue.maps.queries import drawing, find_layer
from tequio.catalogue.maps.queries.drawing import draw_map
from tequio.catalogue.queries import copies
from tequio.catalogue.tests import worlds
from tequio.people.tests import worlds as people
from tequio.tables.query.refused import Refused
from tests.browser import axe, overflow
from tests.chance import tries

pytestmark = pytest.mark.django_db
SQUARE = [[-100.4, 25.6], [-100.3, 25.6], [-100.3, 25.7], [-100.4, 25.7], [-100.4, 25.6]]
SHAPES = [
    ("Centro <b>", "1250000.10", {"type": "Polygon", "coordinates": [SQUARE]}),
    ("Canal", "30.00", {"type": "LineString", "coordinates": [[-100.2, 25.6], [-100.1, 25.8]]}),
    ("Pozo", "", {"type": "Point", "coordinates": [-100.15, 25.62]}),
    ("Perdida", "7.00", {"type": "Point", "coordinates": [-100.15, 125]}),
]


@pytest.fixture
def world(at, settings, tmp_path):
    settings.COPIES_ROOT = tmp_path / "copies"  # or what another test made of the same rows would answer
    return people.nuevo_leon(at)


def publish_layer(world, at, rows, header=("zona", "monto", "forma"), roles=(("forma", "geometry"),)):
    csv.writer(text := io.StringIO()).writerows([header, *rows])
    version = worlds.keep(world, worlds.draft(world, at), at, text.getvalue())
    words = {name: {"role": role} for name, role in roles}
    describe_columns(version=version, words=words, actor=world.liaison, at=at)
    return publish_version(version=version, actor=world.liaison, at=at)


@pytest.fixture
def shapes(world, at):
    return publish_layer(world, at, [(name, amount, json.dumps(shape)) for name, amount, shape in SHAPES])


@pytest.mark.slow
def test_it_is_drawn_with_north_above_and_told_in_a_table(client, shapes) -> None:
    answer = client.get(reverse("catalogue:map", args=shapes.address))

    paths = {one["name"]: one for one in answer.context["drawing"]["paths"]}
    assert [(one["kind"], one["tone"]) for one in paths.values()] == [("area", 5), ("line", 4), ("point", 0)]
    west, south, east, north = map(int, re.findall(r"\d+", paths["Canal"]["d"]))
    assert west < east
    assert north < south
    assert [one["text"] for one in answer.context["legend"]] == ["30", "1,250,000.1"]
    assert [row[0][1] for row in answer.context["rows"]] == ["Centro <b>", "Canal", "Perdida", "Pozo"]
    assert "1 fila no aparece en el mapa" in answer.text
    assert "Centro <b>" not in answer.text


def test_gdal_reads_its_geojson_which_keeps_every_row_and_digit(client, shapes, tmp_path) -> None:
    body = b"".join(client.get(reverse("catalogue:geojson", args=shapes.address)))

    found = {one["properties"]["zona"]: one for one in json.loads(body, parse_float=Decimal)["features"]}
    assert str(found["Centro <b>"]["properties"]["monto"]) == "1250000.10"
    assert found["Perdida"]["geometry"] is None
    (tmp_path / "datos.geojson").write_bytes(body)
    told = pyogrio.read_info(tmp_path / "datos.geojson", force_total_bounds=True)
    assert (told["features"], told["total_bounds"]) == (4, (-100.4, 25.6, -100.1, 25.8))


@pytest.mark.slow
def test_many_points_are_all_counted_and_drawn_once_in_few_paths(client, world, at, monkeypatch) -> None:
    rows = [(f"{20 + n % 50 / 10:.1f}", f"{-101 - n // 50 / 10:.1f}", n) for n in range(2_500)]
    version = publish_layer(world, at, rows, ("y", "x", "arboles"), (("y", "latitude"), ("x", "longitude")))
    monkeypatch.setattr(exports, "AT_ONCE", 0)
    address = reverse("catalogue:map", args=version.address)

    drawn = client.get(address).context["drawing"]

    assert [one["count"] for one in drawn["legend"]] == [500] * 5
    assert (len(drawn["paths"]), drawn) == (5, draw_map(find_layer(version), "arboles"))
    page = client.get(version.dataset.get_absolute_url(), {"estado": "01"}).text
    assert (">Calvillo</text>" in page, "en una cuadrícula" in page) == (True, False)
    assert "en una cuadrícula" in client.get(address).text
    monkeypatch.setattr(exports, "draw_map", None)
    assert client.get(address).context["drawing"] == drawn


@pytest.mark.postgres
def test_past_its_limit_a_drawing_shows_some_places_and_says_so(client, world, at, monkeypatch) -> None:
    rows = [(f"{20 + n % 50 / 10:.1f}", f"{-101 - n // 50 / 10:.1f}", n) for n in range(2_500)]
    version = publish_layer(world, at, rows, ("y", "x", "arboles"), (("y", "latitude"), ("x", "longitude")))
    monkeypatch.setattr(drawing, "MOST_PLACES", 2_000)
    monkeypatch.setattr(vocab, "SAMPLE_PLACES", 1_000)

    answer = client.get(reverse("catalogue:map", args=version.address))

    drawn = answer.context["drawing"]
    assert 500 <= drawn["placed"] == 2_500 - drawn["left_out"] <= 1_000
    assert f"una muestra de {drawn['placed']}," in answer.text
    assert answer.context["rows"][0][0][1] == "2,499"


@pytest.mark.slow
def test_the_numbers_that_a_gis_gives_its_rows_colour_a_map_only_when_asked(client, world, at) -> None:
    rows = [(n, 10 * n, json.dumps(shape)) for n, (_name, _amount, shape) in enumerate(SHAPES, 1)]
    address = reverse("catalogue:map", args=publish_layer(world, at, rows, ("fid", "monto", "forma")).address)

    assert [client.get(address + asked).context["amount"].name for asked in ("", "?color=fid")] == ["monto", "fid"]


def test_a_table_without_places_says_what_a_map_needs(client, world, at) -> None:
    version = worlds.published(world, at).current

    assert "Ninguna fila trae su ubicación" in client.get(reverse("catalogue:map", args=version.address)).text
    assert client.get(reverse("catalogue:geojson", args=version.address)).status_code == 404


def test_a_withdrawn_version_has_no_map(client, world, shapes, at) -> None:
    addresses = [reverse(f"catalogue:{name}", args=shapes.address) for name in ("map", "geojson")]
    assert [client.get(one).status_code for one in addresses] == [200, 200]

    withdraw_version(version=shapes, reason="Los montos eran de otro año.", actor=world.liaison, at=at)

    assert [client.get(one).status_code for one in addresses] == [410, 410]


NUMBERS = st.floats() | st.integers() | st.floats(-80, 80) | st.booleans() | st.none() | st.text(max_size=2)
TYPES = st.sampled_from(["Point", "MultiPoint", "LineString", "MultiLineString", "Polygon", "MultiPolygon", "X", []])
NESTED = st.recursive(st.lists(NUMBERS, max_size=3), lambda inner: st.lists(inner, max_size=5), max_leaves=12)
GEOMETRIES = st.fixed_dictionaries({"type": TYPES, "coordinates": NESTED})
COLLECTIONS = st.fixed_dictionaries(
    {"type": st.just("GeometryCollection"), "geometries": st.lists(GEOMETRIES | NESTED)}
)


@pytest.mark.slow
@tries(200)
@given((GEOMETRIES | COLLECTIONS | NESTED).map(json.dumps) | st.text(), NUMBERS, NUMBERS)
def test_whatever_a_cell_holds_is_a_place_on_the_earth_or_none(cell, longitude, latitude) -> None:
    for place in filter(None, (read_shape(cell), read_point(longitude, latitude))):
        assert json.dumps(place.geometry, allow_nan=False)
        assert place.strokes
        assert all(abs(x) <= 180 and abs(y) <= 90 for stroke in place.strokes for x, y in stroke.positions)


@pytest.mark.parametrize(
    ("kind", "coordinates", "strokes"),
    [("MultiPoint", SQUARE, 1), ("MultiLineString", [SQUARE] * 2, 2), ("MultiPolygon", [[SQUARE] * 2, [SQUARE]], 3)],
)
def test_shapes_of_several_parts_are_read(kind, coordinates, strokes) -> None:
    shape = {"type": "GeometryCollection", "geometries": [{"type": kind, "coordinates": coordinates}]}

    assert len(read_shape(json.dumps(shape)).strokes) == strokes


BUSY_AT_FIRST = """() => {
    const [ask, asked] = [fetch, new Set()];
    const refuse = (address) => asked.add(address) && new Response("", { status: 503, headers: { "Retry-After": 1 } });
    window.fetch = async (address, more) => (asked.has(address) ? ask(address, more) : refuse(address));
}"""


@pytest.mark.browser
@pytest.mark.django_db(transaction=True)
def test_maplibre_comes_only_when_its_reader_asks(visit, world, at) -> None:
    hole = [[-100.39, 25.61], [-100.39, 25.69], [-100.31, 25.69], [-100.31, 25.61], [-100.39, 25.61]]
    around = ("Alrededor", "9.00", {"type": "Polygon", "coordinates": [SQUARE, hole]})
    centre = ("Centro <b>", "8.00", {"type": "Polygon", "coordinates": [hole]})
    rows = [(name, amount, json.dumps(shape)) for name, amount, shape in (around, centre, *SHAPES[1:])]
    shapes = publish_layer(world, at, rows)
    page = visit(reverse("catalogue:map", args=shapes.address))
    assert (axe(page), overflow(page)) == ([], 0)
    assert page.evaluate("typeof maplibregl") == "undefined"

    page.evaluate(BUSY_AT_FIRST)

    page.get_by_role("button", name="Abrir el mapa interactivo").click()
    page.locator("canvas").wait_for()
    page.get_by_text("Se está preparando el mapa").wait_for()
    page.get_by_text("Toca un lugar").wait_for()
    box = page.locator("canvas").bounding_box()
    page.locator("canvas").click(position={"x": box["width"] * 0.25, "y": box["height"] * 0.7})

    assert "Centro <b>" in page.locator(".maplibregl-popup-content").inner_text()
    page.keyboard.press("Escape")
    assert (page.locator(".maplibregl-popup").count(), page.evaluate("document.activeElement.tagName")) == (0, "CANVAS")


def test_a_busy_site_asks_the_reader_of_a_map_to_wait(world, at, monkeypatch, client):
    version = worlds.published(world, at, worlds.PARKS).current
    monkeypatch.setattr(copies._SERVING, "answer", Mock(side_effect=Refused("busy")))

    answers = [client.get(reverse(f"catalogue:{name}", args=version.address)) for name in ("map", "geojson")]

    assert [(one.status_code, "Retry-After" in one) for one in answers] == [(503, True)] * 2


@pytest.mark.parametrize("corners", [SQUARE[:-1], SQUARE[:3]])
def test_a_ring_that_was_left_open_is_closed(corners: list[list[float]]) -> None:
    place = read_shape(json.dumps({"type": "Polygon", "coordinates": [corners]}))

    assert place.geometry["coordinates"] == [[*corners, corners[0]]]
