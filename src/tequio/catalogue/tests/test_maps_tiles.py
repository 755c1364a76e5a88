"""The tiles of a version, their TileJSON, and its map as a file."""

from __future__ import annotations

import gzip
import json
import math

import mapbox_vector_tile
import pytest
from django.urls import reverse
from lxml import etree, html
from shapely.geometry import shape

from tequio.catalogue.actions.versions import withdraw_version
from tequio.catalogue.maps import views, vocab
from tequio.catalogue.maps.queries import drawing
from tequio.catalogue.maps.queries.tiles.clipping import project
from tequio.catalogue.models import Dataset
from tequio.catalogue.queries.copies import copies_folder
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.test_maps import SQUARE, publish_layer
from tequio.people.tests import worlds as people

pytestmark = pytest.mark.django_db
HOLE = [[-100.36, 25.64], [-100.34, 25.64], [-100.34, 25.66], [-100.36, 25.66], [-100.36, 25.64]]
WELL = {"type": "Point", "coordinates": [-100.15, 25.62, 540]}
CANAL = {"type": "LineString", "coordinates": [[-100.2, 25.6], [-100.1, 25.8]]}
HEADER = ("zona", "clave", "monto", "pozos", "fecha", "forma")
ROWS = [
    ("Perdida", "003", "7.25", "1", "2024-03-01", {"type": "Point", "coordinates": [-100.15, 125]}),
    ("Centro <b>", "001", "1250000.10", "-4", "2024-01-31", {"type": "MultiPolygon", "coordinates": [[SQUARE, HOLE]]}),
    ("Riego", "002", "", "0", "", {"type": "GeometryCollection", "geometries": [WELL, CANAL]}),
    ("Polo", "004", "1.50", "2", "", {"type": "Point", "coordinates": [180, -90]}),
]
POINTS = (("y", "latitude"), ("x", "longitude"))


@pytest.fixture
def world(at):
    return people.nuevo_leon(at)


@pytest.fixture
def layer(world, at):
    return publish_layer(world, at, [(*row[:-1], json.dumps(row[-1])) for row in ROWS], HEADER)


def locate(version, zoom, longitude=-100.35, latitude=25.65):
    x, y = (one >> 30 - zoom for one in project(longitude, latitude))
    return reverse("catalogue:tile", args=[*version.address, zoom, x, y])


def read_tile(client, address):
    answer = client.get(address)
    assert answer["Content-Type"] == "application/vnd.mapbox-vector-tile"
    return mapbox_vector_tile.decode(answer.getvalue())["datos"]["features"] if answer.status_code == 200 else []


def test_a_tile_has_the_ids_of_the_geojson_and_typed_cells(client, layer) -> None:
    whole = json.loads(client.get(reverse("catalogue:geojson", args=layer.address)).getvalue())["features"]

    found = {(one["id"], one["geometry"]["type"]): one for one in read_tile(client, locate(layer, 6))}

    ids = {one["properties"]["zona"]: one["id"] for one in whole}
    area, both = ids["Centro <b>"], ids["Riego"]
    assert found.keys() == {(area, "Polygon"), (both, "Point"), (both, "LineString")}
    assert len(shape(found[area, "Polygon"]["geometry"]).interiors) == 1
    cells = {"zona": "Centro <b>", "clave": "001", "monto": 1250000.1, "pozos": -4, "fecha": "2024-01-31"}
    assert found[area, "Polygon"]["properties"] == cells
    assert found[both, "Point"]["properties"] == {"zona": "Riego", "clave": "002", "pozos": 0}


def test_inside_an_area_in_its_hole_and_at_the_end_of_the_world(client, layer) -> None:
    (inside,) = read_tile(client, locate(layer, 18, -100.39, 25.61))
    (pole,) = read_tile(client, reverse("catalogue:tile", args=[*layer.address, 18, 2**18 - 1, 2**18 - 1]))

    assert shape(inside["geometry"]).area == (4096 + 128) ** 2
    assert pole["properties"]["zona"] == "Polo"
    hole = client.get(locate(layer, 18), headers={"Accept-Encoding": "gzip"})
    assert (hole.status_code, hole.content, hole["Access-Control-Allow-Origin"]) == (204, b"", "*")


@pytest.mark.slow
@pytest.mark.parametrize("numbers", [(19, 0, 0), (1, 2, 0), (1, 0, -1), (-1, 0, 0), (10**30, 0, 0)])
def test_a_tile_beyond_the_world_is_a_problem(client, layer, numbers) -> None:
    answer = client.get(reverse("catalogue:tile", args=[*layer.address, *numbers]))

    assert (answer.status_code, answer["Content-Type"]) == (404, "application/problem+json")


def test_it_is_packed_where_asked_and_not_made_for_whoever_holds_it(client, layer, monkeypatch) -> None:
    address, told = locate(layer, 0), reverse("catalogue:tilejson", args=layer.address)
    plain, packed = (client.get(address, headers={"Accept-Encoding": one}) for one in ("gzip;q=0", "br, gzip"))
    tags, files = {address: plain["ETag"], told: client.get(told)["ETag"]}, set(copies_folder(layer).rglob("*"))

    assert gzip.decompress(packed.getvalue()) == plain.getvalue()
    assert (packed["Content-Encoding"], packed["ETag"] != plain["ETag"]) == ("gzip", True)
    assert "Accept-Encoding" in plain["Vary"]
    assert not plain.cookies
    assert client.head(address)["Content-Length"] == plain["Content-Length"]
    assert all(read_tile(client, locate(layer, zoom)) for zoom in range(12))
    assert set(copies_folder(layer).rglob("*")) == files
    monkeypatch.setattr(views, "make_tile", None)
    monkeypatch.setattr(views, "bound_places", None)
    assert [client.get(one, headers={"If-None-Match": tag}).status_code for one, tag in tags.items()] == [304, 304]


@pytest.mark.slow
def test_a_crowded_tile_is_thinned_evenly_and_deeper_ones_have_the_rest(client, world, at, monkeypatch) -> None:
    rows = [(f"{25.65 + n % 60 / 1e5:.5f}", f"{-100.35 + n // 60 / 1e5:.5f}", n) for n in range(3_000)]
    rows += [(f"{20 + n % 50 / 10:.1f}", f"{-106 + n // 50 / 10:.1f}", n + 3_000) for n in range(3_000)]
    version = publish_layer(world, at, rows, ("y", "x", "arbol"), POINTS)
    monkeypatch.setattr(vocab, "TILE_PLACES", 1_000)

    far, near = ({one["properties"]["arbol"] for one in read_tile(client, locate(version, z))} for z in (0, 12))

    assert 500 <= len(far) <= 1_000
    assert all(abs(sum(n // 1_000 == part for n in far) - len(far) / 6) < 10 for part in range(6))
    assert {n for n in far if n < 3_000} < near
    deepest = {locate(version, 18, float(x), float(y)) for y, x, _n in rows[:3_000]}
    assert {one["properties"]["arbol"] for tile in deepest for one in read_tile(client, tile)} == set(range(3_000))
    monkeypatch.setattr(vocab, "TILE_CELL_BYTES", 800)
    assert 50 <= len(read_tile(client, locate(version, 0))) <= 100


@pytest.mark.slow
def test_detail_goes_with_the_zoom_in_tiles_and_in_a_drawing_past_its_limit(client, world, at, monkeypatch) -> None:
    turns = [(0.0004 + n % 2 * 0.00002, math.tau * n / 400) for n in range(400)]
    rings = [
        [[-100.35 + n / 9 + far * math.cos(to), 25.65 + far * math.sin(to)] for far, to in turns] for n in range(9)
    ]
    areas = [json.dumps({"type": "Polygon", "coordinates": [[*ring, ring[0]]]}) for ring in rings]
    version = publish_layer(world, at, [(f"Lote {n}", n, area) for n, area in enumerate(areas)])
    monkeypatch.setattr(vocab, "TILE_CORNERS", 500)
    monkeypatch.setattr(drawing, "MOST_SHAPE_BYTES", 0)

    far, (near,) = read_tile(client, locate(version, 4)), read_tile(client, locate(version, 15))

    assert [one["geometry"]["type"] for one in far] == ["Polygon"] * 9
    assert len(near["geometry"]["coordinates"][0]) > 300
    drawn = client.get(reverse("catalogue:map", args=version.address)).context["drawing"]
    assert (drawn["placed"], drawn["left_out"], len(drawn["paths"])) == (9, 0, 9)


@pytest.mark.postgres
def test_what_people_wrote_stays_text_in_tilejson_and_in_the_picture(client, layer) -> None:
    Dataset.objects.update(title="Zonas <img src=x> & \x01más")

    told = client.get(reverse("catalogue:tilejson", args=layer.address)).json()
    picture = client.get(reverse("catalogue:map_picture", args=layer.address), {"color": "monto"})

    assert "Zonas &lt;img src=x&gt; &amp;" in told["attribution"]
    assert told["tiles"][0].format(z=0, x=0, y=0) == f"http://testserver{locate(layer, 0)}"
    assert told["bounds"] == pytest.approx([-100.4, -85.0511288, 180, 25.8])
    fields = {"zona": "String", "clave": "String", "monto": "Number", "pozos": "Number", "fecha": "String"}
    assert told["vector_layers"][0]["fields"] == fields
    root = etree.fromstring(picture.getvalue())
    lines = [one.text for one in root.iter("{*}text")]
    assert {"Zonas <img src=x> &  más", "monto", "1,250,000.1 (1)", "Filas sin ubicación: 1."} <= set(lines)
    assert layer.dataset.institution.name in " ".join(lines)
    assert "creativecommons.org" in lines[-1]
    assert {etree.QName(one).localname for one in root.iter()} == {"svg", "title", "rect", "g", "path", "text"}


@pytest.mark.slow
def test_the_page_names_addresses_that_answer_and_the_collection_only_of_the_version_in_force(
    client, world, at
) -> None:
    first = worlds.published(world, at, worlds.PARKS).current
    second = worlds.publish(world, first.dataset, at, worlds.PARKS + "Rufino Tamayo,80,25.64,-100.33\n")

    pages = [html.fromstring(client.get(reverse("catalogue:map", args=one.address)).text) for one in (first, second)]

    old, new = (page.xpath("//section[@aria-labelledby='capa']//@data-copy") for page in pages)
    assert [client.get(one.format(z=0, x=0, y=0)).status_code for one in new] == [200] * 6
    assert old == [one.replace("/v2/", "/v1/") for one in new[2:]]


@pytest.mark.slow
def test_a_layer_without_places_has_empty_tiles_and_a_table_has_none(client, world, at) -> None:
    empty = publish_layer(world, at, [("Sin forma", "1", "pendiente")])
    table = worlds.published(world, at, title="Otra").current

    assert "bounds" not in client.get(reverse("catalogue:tilejson", args=empty.address)).json()
    assert client.get(reverse("catalogue:map_picture", args=empty.address)).status_code == 404
    assert [client.get(locate(one, 0)).status_code for one in (empty, table)] == [204, 404]


def test_nothing_is_left_of_what_is_taken_back_but_all_where_a_place_has_no_catalogue(client, world, layer, at) -> None:
    named = [reverse(f"catalogue:{name}", args=layer.address) for name in ("tilejson", "map_picture")]
    tags = {one: client.get(one)["ETag"] for one in (locate(layer, 0), *named)}
    places = type(layer.dataset.jurisdiction).objects

    places.update(unused_parts=["catalogue"])
    assert [client.get(one).status_code for one in tags] == [200] * 3
    places.update(unused_parts=[])
    withdraw_version(version=layer, reason="Los montos eran de otro año.", actor=world.liaison, at=at)

    answers = [client.get(one, headers={"If-None-Match": tag}) for one, tag in tags.items()]
    assert [one.status_code for one in answers] == [410] * 3
    assert [one["Content-Type"] for one in answers[:2]] == ["application/problem+json"] * 2
