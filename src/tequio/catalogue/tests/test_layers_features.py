"""OGC API Features: what the standard's test suite asserts, untidy layers, wrong questions, and what is not public."""

from __future__ import annotations

import json
from datetime import UTC, datetime, timedelta, timezone
from decimal import Decimal

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st

from tequio.catalogue.actions import WORKFLOW, withdraw_version
from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.layers import queries
from tequio.catalogue.layers.exports import features
from tequio.catalogue.layers.forms import Misasked, read_parameters
from tequio.catalogue.layers.vocab import PARAMETERS
from tequio.catalogue.maps.queries import features as matching
from tequio.catalogue.queries.copies import copies_folder
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.test_maps import publish_layer
from tequio.kit.clock import now
from tequio.people.actions.places import choose_parts
from tequio.people.tests import worlds as people
from tests.chance import tries

BROWSER = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"
WELLS = """id,clave,perforado,litros,costo,latitud,longitud
1,007,2023-01-31,5000000000,1250000.10,25.68,-100.32
2,012,2023-02-01,1,0.50,25.67,-100.28
3,020,2023-03-15,3,7.00,66,-178
4,031,2023-03-16,4,8.00,,
5,044,,2,,66,178
"""
FRAME = [[[0, 0], [9, 0], [9, 9], [0, 9], [0, 0]], [[2, 2], [2, 7], [7, 7], [7, 2], [2, 2]]]
TWO = [{"type": "Point", "coordinates": [20, 20, 1500]}, {"type": "MultiPoint", "coordinates": [[30, 30]]}]
SHAPES = [
    ('a "},[ \x07\n<b>', "2023-05-01 10:00:00", {"type": "Polygon", "coordinates": FRAME}),
    ("b", "2023-05-01 23:30:00", {"type": "LineString", "coordinates": [[0, 9], [9, 0]]}),
    ("c", "2023-05-02 00:00:01", {"type": "GeometryCollection", "geometries": TWO}),
    ("d", "2023-05-03 08:00:00", {"type": "Point", "coordinates": [20.00000001, 5]}),
]


@pytest.fixture
def world(db, at, settings, tmp_path):
    settings.COPIES_ROOT = tmp_path / "copies"
    return people.nuevo_leon(at)


@pytest.fixture
def wells(world, at):
    return worlds.published(world, at, WELLS, title="Pozos <b>", source="Padrón de pozos")


@pytest.fixture
def shapes(world, at):
    rows = [(name, moment, json.dumps(shape)) for name, moment, shape in SHAPES]
    return publish_layer(world, at, rows, header=("nombre", "visto", "forma")).dataset


def locate(dataset, tail: str = "") -> str:
    return reverse("catalogue:layer", args=["nl", dataset.public_id]) + tail


def find_links(document) -> dict[str, dict[str, str]]:
    assert all(one["rel"] and one["type"] and one["href"].startswith("http") for one in document["links"])
    return {one["rel"]: one for one in document["links"]}


def select_ids(client, dataset, query: str) -> list[int]:
    """Follow every page, of one feature each."""
    found, address = [], locate(dataset, f"/items?limit=1&{query}")
    while address:
        page = client.get(address).json()
        assert page["numberReturned"] == len(page["features"]) <= 1
        found += [one["id"] for one in page["features"]]
        address = find_links(page).get("next", {}).get("href")
    assert page["numberMatched"] == len(found)
    return found


def assert_problem(answer, status: int) -> None:
    assert (answer.status_code, answer["Content-Type"]) == (status, "application/problem+json")
    assert answer["Access-Control-Allow-Origin"] == "*"


def test_the_landing_page_leads_to_all_that_the_standard_asks(client, world) -> None:
    links = find_links(client.get("/nl/capas", follow=True).json())

    described = client.get(links["service-desc"]["href"], headers={"Accept": links["service-desc"]["type"]})
    assert described["Content-Type"] == links["service-desc"]["type"] == "application/vnd.oai.openapi+json;version=3.0"
    assert (document := json.loads(described.content))["openapi"].startswith("3.0.")
    declared = document["components"]["parameters"]
    for one in (declared["limit"], declared["bbox"], declared["datetime"]):
        assert (one["in"], one["required"], one["style"], one["explode"]) == ("query", False, "form", False)
    assert (declared["bbox"]["schema"]["minItems"], declared["bbox"]["schema"]["maxItems"]) == (4, 6)
    assert client.get(links["conformance"]["href"]).json()["conformsTo"] == [
        f"http://www.opengis.net/spec/ogcapi-features-1/1.0/conf/{one}" for one in ("core", "oas30", "geojson")
    ]
    assert client.get(links["data"]["href"]).json()["collections"] == []


@pytest.mark.slow
@pytest.mark.postgres
def test_a_collection_is_what_the_list_says_and_the_list_makes_no_copy(client, wells, shapes, settings) -> None:
    def list_collections():
        return {one["id"]: one for one in client.get("/nl/capas/collections").json()["collections"]}

    before, listed = set(settings.COPIES_ROOT.rglob("*")), list_collections()

    assert set(settings.COPIES_ROOT.rglob("*")) == before
    assert listed[wells.public_id] == (told := client.get(locate(wells)).json())
    assert told["extent"]["spatial"]["bbox"] == [[-178, 25.67, 178, 66]]
    assert told["extent"]["temporal"]["interval"] == [["2023-01-31T00:00:00Z", "2023-03-16T23:59:59Z"]]
    assert (told["title"], told["attribution"].endswith("Nuevo León")) == ("Pozos <b>", True)
    assert "Padrón de pozos" in told["description"]
    assert find_links(told)["license"]["href"] == wells.licence_url
    assert listed[shapes.public_id]["extent"]["spatial"]["bbox"] == [[0, 0, 30, 30]]
    shapes.current.columns.filter(name="forma").update(summary={})  # as an earlier release left it
    assert "spatial" not in list_collections()[shapes.public_id]["extent"]
    assert client.get(locate(shapes)).json() == listed[shapes.public_id] == list_collections()[shapes.public_id]


@pytest.mark.slow
@pytest.mark.postgres
def test_the_list_has_pages_which_cost_the_same_however_long(client, world, at, wells, monkeypatch) -> None:
    def count_queries() -> int:
        with CaptureQueriesContext(connection) as made:
            client.get("/datos/capas/collections")
        return len(made)

    count_queries()
    few, more = count_queries(), [worlds.published(world, at, worlds.PARKS) for _ in range(2)]
    worlds.published(world, at)  # it has no map
    assert count_queries() == few
    monkeypatch.setattr(queries, "MOST_LAYERS", 2)

    first = client.get("/datos/capas/collections").json()
    second = client.get(find_links(first)["next"]["href"]).json()

    assert "next" not in find_links(second)
    found = [one["id"] for one in first["collections"] + second["collections"]]
    assert found == sorted(one.public_id for one in (wells, *more))


@pytest.mark.slow
def test_features_are_those_of_the_geojson_to_the_digit(client, wells, shapes) -> None:
    for dataset in (wells, shapes):
        whole = b"".join(client.get(reverse("catalogue:geojson", args=dataset.current.address)))
        answer = client.get(locate(dataset, "/items?f=json&limit=99999999999999999999"))

        page = json.loads(answer.content, parse_float=str)
        assert page["features"] == json.loads(whole, parse_float=str)["features"]
        assert answer["Content-Type"] == "application/geo+json"
        assert {"self", "collection"} <= find_links(page).keys()
        assert page["timeStamp"].endswith("Z")
        assert abs(datetime.fromisoformat(page["timeStamp"]) - now()) < timedelta(minutes=5)
    one = json.loads(client.get(locate(wells, "/items/1")).content, parse_float=Decimal)
    assert (one["id"], one["properties"]["clave"], str(one["properties"]["costo"])) == (1, "007", "1250000.10")
    assert find_links(one)["self"]["href"].endswith("/items/1")
    assert find_links(one)["collection"]["href"].endswith(locate(wells))


def test_the_schema_gives_gdal_types_that_hold_every_cell(client, wells) -> None:
    told = json.loads(client.get(locate(wells, "/schema")).content)["properties"]["properties"]["properties"]

    types = {name: one.get("format", one["type"]) for name, one in told.items()}
    assert types == {"clave": "string", "perforado": "date", "litros": "number", "costo": "number"}


def test_a_box_and_a_time_select_what_truly_meets_them(client, wells, shapes) -> None:
    expected = {
        (wells, "bbox=-100.32,25.68,-100.32,25.68"): [1, 4],
        (wells, "bbox=-101,25,0,-100,26,9000"): [1, 2, 4],
        (wells, "bbox=177,65,-177,70"): [3, 4, 5],
        (wells, "bbox=-178,25.67,178,66"): [1, 2, 3, 4, 5],
        (wells, "bbox=-180,85,180,90"): [4],
        (wells, "datetime=2023-02-01T18:00:00Z"): [2, 5],
        (wells, "datetime=2023-01-31T20:00:00-06:00"): [2, 5],
        (wells, "datetime=2023-02-01T00:00:00Z/2023-03-15T00:00:00Z"): [2, 3, 5],
        (wells, "datetime=../2023-01-31T23:59:60Z"): [1, 5],
        (wells, "datetime=/2023-01-31T"): [1, 5],
        (wells, "datetime=2023-03-15T00:00:00.000/.."): [3, 4, 5],
        (wells, "datetime=2023-03-16T00:00:00+00:00/"): [4, 5],
        (wells, "datetime=2023-03-15&bbox=177,65,-177,70"): [3, 5],
        (shapes, "bbox=3,3,4,4"): [],  # in the hole, and beside the line
        (shapes, "bbox=4,4,5,5"): [2],
        (shapes, "bbox=0.5,0.5,1,1"): [1],
        (shapes, "bbox=21,21,29,29"): [],
        (shapes, "bbox=19,4,20,20"): [3],  # the last lies a millimetre outside
        (shapes, "bbox=1,-1,0.5,10"): [1, 2, 4],
        (shapes, "datetime=2023-05-01"): [1, 2],
        (shapes, "datetime=2023-05-01T10:00:00Z"): [1],
        (shapes, "datetime=2023-05-01T10:00:00.5Z/2023-05-02T00:00:00Z"): [2],
    }

    assert {asked: select_ids(client, *asked) for asked in expected} == expected


def test_a_page_of_large_features_ends_early_and_a_slow_selection_is_refused(client, shapes, monkeypatch) -> None:
    monkeypatch.setattr(features, "MOST_LETTERS", 10)
    monkeypatch.setattr(matching, "PATIENCE", -1)
    monkeypatch.setattr(matching, "_STEPS", 1)

    page = client.get(locate(shapes, "/items")).json()

    assert (page["numberReturned"], page["numberMatched"]) == (1, 4)
    assert find_links(page)["next"]["href"].endswith("after=1")
    assert_problem(client.get(locate(shapes, "/items?bbox=1,1,2,2")), 503)


@pytest.mark.slow
def test_pages_stay_on_their_version_until_it_is_taken_back(client, world, at, wells) -> None:
    first, following = wells.current, find_links(client.get(locate(wells, "/items?limit=3")).json())["next"]["href"]
    worlds.publish(world, wells, at, worlds.PARKS)

    assert [one["properties"]["clave"] for one in client.get(following).json()["features"]] == ["031", "044"]
    assert client.get(locate(wells, "/items")).json()["numberMatched"] == 2
    withdraw_version(version=first, reason="Tenía un error.", actor=world.liaison, at=at)
    assert_problem(client.get(following), 410)
    assert_problem(client.get(locate(wells, "/items/1?version=1")), 410)


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize("how", ["erased", "withdrawn", "unused", "draft"])
def test_only_what_is_public_is_offered(client, world, at, wells, how, django_capture_on_commit_callbacks) -> None:
    version, who = wells.current, {"actor": world.coordination, "at": at}
    assert client.get(locate(wells, "/items?bbox=0,0,1,1")).status_code == 200
    if how == "erased":
        with django_capture_on_commit_callbacks(execute=True):
            erase_version(version=version, reason="Tenía datos personales.", **who)
        assert not copies_folder(version).exists()
    elif how == "withdrawn":
        WORKFLOW.withdraw(item=wells, reason="Ya no se produce.", **who)
    elif how == "unused":
        choose_parts(jurisdiction=world.jurisdiction, used=[], **who)
    else:
        wells = worlds.keep(world, worlds.draft(world, at), at, WELLS).dataset

    assert wells.public_id not in client.get("/datos/capas/collections").text
    for place in ("nl", "datos"):
        here = f"/{place}/capas/collections/{wells.public_id}"
        for tail in ("", "/schema", "/items?bbox=0,0,1,1", "/items/1"):
            assert_problem(client.get(here + tail), 404)
        assert_problem(client.get(f"{here}/items?version=1"), 410 if how in ("erased", "withdrawn") else 404)
    assert client.get("/nl/capas/").status_code == (404 if how == "unused" else 200)


def test_what_is_wrong_is_a_problem_in_json(client, world, at, wells) -> None:
    wrong = f"""
        limit=unlimited limit=0 limit=-1 limit=1&limit=2 limit=%D9%A3 unknown=1 f=xml %ff=%ff version={"9" * 5000}
        bbox=1,2,3 bbox=1,2,3,4,5 bbox=0,9,1,1 bbox=nan,0,1,1 bbox=0,0,1e999,1 bbox=0,0,9,1,1,0 after=x
        datetime=ayer datetime=../.. datetime=2023-02-30 datetime=2024-01-01/2023-01-01 datetime=
    """.split()
    for query in wrong:
        assert_problem(client.get(locate(wells, f"/items?{query}")), 400)
    assert "limit=1000" in client.get(locate(wells, "/items?limit=x")).json()["detail"]
    assert_problem(client.get("/nl/capas/?limit=1"), 400)
    absent = (locate(wells, one) for one in ("/items/6", "/items/0", "/items/x", "/items?version=2", "/items?f=%00"))
    for address in (*absent, locate(worlds.published(world, at)), "/zz/capas/", "/nl/capas/collections/x%0A"):
        assert_problem(client.get(address), 404)
    refused = Client(enforce_csrf_checks=True).post(locate(wells, "/items"))
    assert_problem(refused, 405)
    assert refused["Allow"] == "GET, HEAD, OPTIONS"


@pytest.mark.slow
def test_any_page_may_read_it_and_ask_whether_it_changed(client, wells) -> None:
    for address in ("/nl/capas/", "/nl/capas/collections", locate(wells), locate(wells, "/items")):
        answer = client.get(address, headers={"Accept": "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2"})
        again = client.get(address, headers={"If-None-Match": answer["ETag"]})

        assert (answer.status_code, again.status_code, client.head(address).status_code) == (200, 304, 200)
        assert answer["Access-Control-Allow-Origin"] == again["Access-Control-Allow-Origin"] == "*"
        assert (answer["Cache-Control"], bool(answer.cookies)) == ("no-cache", False)
        assert {"Accept", "Accept-Language"} <= set(answer["Vary"].split(", "))
        assert "*" in client.options(address)["Access-Control-Allow-Headers"].split(", ")


def test_a_person_is_led_to_the_maps(client, wells) -> None:
    def open_address(address: str):
        return client.get(address, headers={"Accept": BROWSER})

    assert open_address("/nl/capas/").url.endswith("/nl/datos/?map=yes")
    assert open_address("/datos/capas/collections").url.endswith("/datos/catalogo/?map=yes")
    for tail in ("", "/items"):
        assert open_address(locate(wells, tail)).url == reverse("catalogue:map", args=wells.current.address)
        assert open_address(locate(wells, f"{tail}?f=json")).status_code == 200


@pytest.mark.slow
@tries(300)
@given(st.sampled_from(PARAMETERS["layer_items"]), st.text() | st.text("0123456789-+.,:/TZe ", max_size=45))
def test_any_value_is_read_or_refused(name, text) -> None:
    try:
        asked = read_parameters([(name, [text])], [name])
    except Misasked as wrong:
        refusal = str(wrong)
    else:
        refusal = ""
        assert 1 <= asked.limit <= 10_000
    assert not refusal or name in refusal


@pytest.mark.slow
@tries(100)
@given(st.datetimes(), st.integers(-1439, 1439))
def test_a_moment_in_any_zone_is_read_as_utc(moment, minutes) -> None:
    written = moment.replace(tzinfo=timezone(timedelta(minutes=minutes)))

    first, last = read_parameters([("datetime", [written.isoformat()])], ["datetime"]).datetime

    assert first == last
    assert first.replace(tzinfo=UTC) == written or first in (datetime.min, datetime.max)  # noqa: DTZ901
