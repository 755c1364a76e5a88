"""CKAN's Action API: its envelope, packages, searches and records, and that only what is public leaves."""

from __future__ import annotations

import json
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import resolve

from tequio.catalogue import actions
from tequio.catalogue.ckan import names
from tequio.catalogue.ckan.answering.offer import ACTIONS
from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.models import Dataset
from tequio.catalogue.queries import copies
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_shelf import keep_apart, rows
from tequio.catalogue.usage.counters import write_counts
from tequio.catalogue.usage.models import UseDay
from tequio.kit.clock import now
from tequio.people.models import Institution, Jurisdiction

pytestmark = pytest.mark.django_db
JSON, FORM = "application/json", "application/x-www-form-urlencoded"
WORKS = """cve_mun,obra,monto,inicio,terminada
007,Puente Ñandú,1250.50,2023-01-16,true
019,"=1+1",123456789012345678.25,2023-02-20,false
007,Drenaje pluvial,,2023-02-27,true
039,Puente peatonal,80.10,2023-04-11,true
"""


@pytest.fixture
def world(settings: Any, tmp_path: Path) -> SimpleNamespace:
    return keep_apart(settings, tmp_path, now() - timedelta(days=30))


def post(action: str, sent: Any, base: str = "") -> Any:
    return Client(enforce_csrf_checks=True).post(f"{base}/api/action/{action}", json.dumps(sent), JSON)


def call(action: str, base: str = "", **sent: Any) -> Any:
    answer = post(action, sent, base)
    assert answer.status_code == 200, answer.text
    return answer.json()["result"]


def refuse(action: str, base: str = "", **sent: Any) -> tuple[int, str]:
    answer = post(action, sent, base)
    assert not answer.json()["success"]
    assert answer.json()["error"]["message"]
    return answer.status_code, answer.json()["error"]["__type"]


def find(**sent: Any) -> list[str]:
    return [one["title"].split()[0] for one in call("package_search", **sent)["results"]]


def table_of(dataset: Dataset) -> str:
    return names.make_id("csv", dataset.public_id)


def test_every_way_of_calling_gets_the_same_answer_and_every_wrong_one_an_error(world: SimpleNamespace) -> None:
    client, sent = Client(enforce_csrf_checks=True), {"name": "package_show"}
    url, text = "/nl/api/3/action/help_show", json.dumps(sent)
    got = client.get(url, sent, headers={"Accept-Language": "en"})
    others = [client.post(url, sent), client.post(url, "name=package_show", FORM), client.post(url, text, JSON)]
    others += [
        client.post(url, text, FORM),
        client.post(url, {text: "1"}),
        client.post(f"{url}?name=package_show", "", JSON),
    ]
    others += [world.browser.get("/api/action/help_show/", sent)]

    assert "package_show(id) lee" in got.json()["result"]
    assert {one.content for one in others} == {got.content}
    assert not any(one.cookies for one in (got, *others))
    assert client.get(got.json()["help"]).json()["success"]
    held = client.get(url, sent, headers={"If-None-Match": got["ETag"]})
    assert (held.status_code, held["Access-Control-Allow-Origin"]) == (304, "*")
    assert client.head(url, sent)["Content-Length"] == str(len(got.content))
    assert "POST" in client.options(url)["Access-Control-Allow-Methods"]
    assert client.put(url).status_code == 405
    unknown = post("package_create", {})
    assert (unknown.status_code, unknown.json()) == (400, "Bad request - Action name not known: package_create")
    for body in (
        "{",
        "[]",
        "[" * 9999,
        '{"name": "\\ud800"}',
        '{"name": "\\u0000"}',
        b"\xff",
        " " * 100_001,
        '{"callback": "f"}',
    ):
        assert client.post(url, body, JSON).json().startswith("Bad request - JSON Error"), body
    assert client.generic("POST", url, headers={"Transfer-Encoding": "chunked"}).status_code == 400
    assert "json" in client.get(f"{url}?name=%00")["Content-Type"]
    assert post("package_show", {}).json()["error"]["id"] == ["Missing value"]
    assert refuse("status_show", "/otro") == refuse("help_show", name="x") == (404, "Not Found Error")


@pytest.mark.slow
def test_no_value_of_any_parameter_breaks_an_action(world: SimpleNamespace) -> None:
    dataset = worlds.published(world, now(), WORKS)
    odd = [-1, 10**18 - 1, 10**400, 1e308, True, ["a", 1], {"monto": {}}, {"monto": "NaN"}, '["', "\x1b\n'\"", ",", " "]
    for action, (_answer, parameters) in ACTIONS.items():
        base = {"resource_id": table_of(dataset)} if "resource_id" in parameters else {}
        for name, value in ((name, value) for name in parameters for value in odd):
            assert post(action, base | {name: value}).status_code in (200, 400, 404, 409), (action, name, value)


@pytest.mark.slow
def test_names_and_ids_outlast_a_correction_and_a_version(world: SimpleNamespace) -> None:
    dataset = worlds.published(world, world.by["at"], rows("Cine"), keywords=["agua, luz", "x", "Niñez"])
    before, client = call("package_search")["results"][0], Client()
    actions.change_dataset(dataset=dataset, values={"title": "Talleres"}, reason="Mal.", actor=world.liaison, at=now())
    corrected = call("package_show", id=before["name"])
    assert corrected["metadata_modified"] > before["metadata_modified"]
    assert find(fq=f"metadata_modified:{{{before['metadata_modified']}Z TO *] name:{before['name']}") == ["Talleres"]
    worlds.publish(world, dataset, now(), rows("Cine", "Ópera"))
    table = call("resource_show", id=before["resources"][0]["id"])

    assert [one["name"] for one in before["tags"]] == call("tag_list") == ["Niñez", "agua luz"]
    assert (corrected["id"], call("package_show", id=before["id"])["title"]) == (before["id"], "Talleres")
    assert table["url"].endswith("/v2/datos.csv")
    assert table["size"] == len(b"".join(client.get(table["url"])))
    assert call("datastore_search", resource_id=table["id"])["total"] == 2
    page, body = f"/dataset/{before['name']}", before["organization"]["name"]
    assert client.get(page)["Location"] == client.get(f"/nl{page}/")["Location"] == dataset.get_absolute_url()
    assert client.get(f"{page}/resource/{table['id']}/download/a.csv")["Location"] == table["url"]
    assert "Talleres" in client.get(f"/dataset/{before['id']}.ttl", follow=True).text
    for address in (f"/organization/{body}", "/group/gobierno", "/nl/group/gobierno"):
        assert "Talleres" in client.get(address, follow=True).text
    for address in ("/dataset/", "/dataset/datos/", "/group/planes/", "/organization/datos-que-faltan/"):
        assert "ckan" not in resolve(address).view_name


def publish_three(world: SimpleNamespace) -> Institution:
    """Publish datasets of three ages, and return the institution that has only the oldest."""
    days = [now() - timedelta(days=one) for one in (20, 10, 1)]
    water = worlds.published(world, days[0], rows("A"), title="Agua potable", theme="envi", keywords=["red de agua"])
    worlds.published(world, days[1], worlds.PARKS, title="Parques", description="Riego con agua.", theme="envi")
    worlds.published(world, days[2], rows("C"), title="Clínicas", theme="heal", licence="cc0-1.0")
    other = Institution.objects.create(jurisdiction=water.jurisdiction, name="Aguas", sector="government")
    Dataset.objects.filter(pk=water.pk).update(institution=other)
    return other


@pytest.mark.slow
def test_a_search_narrows_and_sorts_in_as_many_queries_whatever_it_shows(world: SimpleNamespace) -> None:
    publish_three(world)
    find()
    with CaptureQueriesContext(connection) as few:
        find(rows=1)
    with CaptureQueriesContext(connection) as more:
        assert find() == ["Clínicas", "Parques", "Agua"]
    own, culture = (f"organization:{one}" for one in call("organization_list", sort="name"))

    assert len(more) == len(few)
    assert find(q="el agua") == find(q="agu*") == ["Agua", "Parques"]
    assert find(q="agua -riego") == find(q="title:aguas") == find(fq='tags:"red de agua"') == find(fq=own) == ["Agua"]
    assert find(q="clinica OR riego", sort="title_string desc") == ["Parques", "Clínicas"]
    assert find(fq=f"{own} OR {culture} -groups:salud metadata_modified:[NOW-15DAYS TO NOW]") == ["Parques"]
    assert find(fq=["res_format:GeoJSON", "tags:[* TO *] OR license_id:cc-by"]) == ["Parques"]
    assert find(q="*:*", sort="name asc", start=1, rows=1) == find(fq="-tags:* -groups:medio*") == ["Clínicas"]
    assert find(q="漢字") == find(fq="organization:otra") == find(start=3) == []
    assert call("package_search", q="riego", fl="title,groups")["results"] == [
        {"title": "Parques", "groups": ["medio-ambiente"]}
    ]
    assert Client().get("/catalog.ttl?fq=groups:salud").text.count("dcat:Dataset") == 1


@pytest.mark.slow
@pytest.mark.postgres
def test_datasets_are_counted_by_groups_and_a_wrong_search_is_refused(world: SimpleNamespace) -> None:
    other = publish_three(world)
    own = f"organization:aguas-{other.public_id}"
    counted = call("package_search", rows=0, q="agua", **{"facet.field": '["groups", "organization"]'})
    assert counted["facets"]["groups"] == {"medio-ambiente": 2}
    assert {"name": own.partition(":")[2], "display_name": "Aguas", "count": 1} in counted["search_facets"][
        "organization"
    ]["items"]
    assert call("group_list", sort="package_count") == ["medio-ambiente", "salud"]
    assert [one["title"] for one in call("group_show", id="salud", include_datasets=True)["packages"]] == ["Clínicas"]
    assert [one["title"] for one in call("current_package_list_with_resources", limit=1, page=2)] == ["Parques"]
    for wrong in (
        {"sort": "views desc"},
        {"sort": "name"},
        {"ext_bbox": "1,2,3,4"},
        {"facet.field": ["x"]},
        {"fl": "x"},
    ):
        assert refuse("package_search", **wrong) == (400, "Search Query Error")
    for text in (
        "notes:agua",
        "title:[a TO b]",
        "metadata_modified:2026",
        "title:agua~",
        " OR ".join(["name:[a TO *]", "name:a*"] * 11),
        " ".join(map(str, range(13))),
    ):
        assert refuse("package_search", q=text) == (409, "Search Error")
    assert Client().get("/catalog.ttl?fq=notes:a").status_code == 400

    Institution.objects.with_unlisted().filter(pk=other.pk).update(merged_into=world.institutions.culture)
    actions.change_dataset(
        dataset=Dataset.objects.get(title="Parques"), values={"unit": "Otra"}, reason="Cambió.", **world.by
    )
    assert len(find(fq=own)) == call("organization_show", id=other.public_id)["package_count"] == 3


def test_records_are_the_rows_with_their_types(world: SimpleNamespace) -> None:
    dataset = worlds.published(world, now(), WORKS)
    words = {"monto": {"title": "Monto", "unit": "pesos"}}
    actions.describe_columns(version=dataset.current, words=words, reason="Faltaba.", **world.by)
    table = {"resource_id": table_of(dataset)}

    def number(**sent: Any) -> list[int]:
        return [one["_id"] for one in call("datastore_search", **table, **sent)["records"]]

    first = call("datastore_search", "/nl", **table, limit=2, fields=["cve_mun", "monto"], filters={"terminada": True})
    write_counts()
    assert UseDay.objects.get(dataset=dataset).calls == 1
    assert Client().get(first["_links"]["next"]).json()["result"]["records"] == [{"cve_mun": "039", "monto": 80.1}]
    assert (first["total"], first["fields"][1]["info"]["unit"]) == (3, "pesos")
    whole = call("datastore_search", **table, records_format="lists", limit=10**9, include_total=False)
    assert [one["type"] for one in whole["fields"]] == ["int", "text", "text", "numeric", "date", "bool"]
    assert whole["records"][:2] == [
        [1, "007", "Puente Ñandú", 1250.5, "2023-01-16", True],
        [2, "019", "=1+1", "123456789012345678.25", "2023-02-20", False],
    ]
    assert (whole["limit"], "total" in whole) == (32_000, False)
    assert number(q="puente nandu") == number(filters='{"monto": 1250.50}') == number(q={"inicio": "2023-01-16"}) == [1]
    assert number(filters={"cve_mun": ["007", "039"], "_id": [2, 3, 4]}) == number(offset=2) == [3, 4]
    assert number(q="2023-01-16") == number(q="puente 1250.500") == [1]
    assert number(q="1250.501") == number(q="2023-02-31") == number(q="9" * 38) == []
    assert number(filters={"monto": None}) == number(q='{"obra": "pluvial dren"}') == [3]
    assert number(sort='cve_mun, "inicio" DESC') == [3, 1, 2, 4]
    assert number(sort="_id desc", offset=1, q="puente") == [1]
    assert number(limit=0) == number(offset=10**17) == number(q="4") == []
    keys = call("datastore_search", **table, distinct=True, fields="cve_mun", sort="cve_mun desc", offset=1, limit=1)
    assert (keys["records"], keys["total"]) == ([{"cve_mun": "019"}], 3)


@pytest.mark.postgres
def test_records_are_refused_rather_than_guessed_or_cut(
    world: SimpleNamespace, monkeypatch: pytest.MonkeyPatch
) -> None:
    dataset = worlds.published(world, now(), WORKS)
    table = {"resource_id": table_of(dataset)}
    wrongs: list[Any] = [{"filters": one} for one in ({"x": 1}, {"monto": "mucho"}, {"obra": []}, "{", [1])]
    wrongs += [{"sort": one} for one in ("x", "monto desc nulls first", 'monto"; DROP TABLE data')]
    for wrong in (*wrongs, {"limit": -1}, {"fields": "x"}, {"sql": "x"}, {"plain": False}, {"records_format": "xml"}):
        assert refuse("datastore_search", **table, **wrong) == (409, "Validation Error"), wrong
    assert refuse("datastore_search", resource_id=names.make_id("json", dataset.public_id))[0] == 404

    monkeypatch.setattr(copies._SERVING, "most_bytes", 1)  # the engine gives one row at a time
    assert [one["_id"] for one in call("datastore_search", **table, sort="obra")["records"]] == [2, 3, 4, 1]
    monkeypatch.setattr("tequio.catalogue.ckan.answering.records.MOST_PIECES", 3)
    assert "limit" in post("datastore_search", table | {"sort": "obra"}).json()["error"]


@pytest.mark.slow
def test_a_table_from_another_ckan_keeps_its_own_numbers(world: SimpleNamespace) -> None:
    dataset = worlds.published(world, now(), "_id,taller\n17,Cine\n12,Danza\n")

    found = call("datastore_search", resource_id=table_of(dataset), sort="_id")
    assert found["records"] == [{"_id": 12, "taller": "Danza"}, {"_id": 17, "taller": "Cine"}]


@pytest.mark.postgres
def test_only_what_is_public_leaves_and_only_while_it_is(world: SimpleNamespace) -> None:
    draft, dataset = worlds.draft(world, now(), keywords=["secreto"]), worlds.published(world, now(), rows("Cine"))
    worlds.keep(world, draft, now())
    table, place = table_of(dataset), Jurisdiction.objects.filter(slug="nl")
    Jurisdiction.objects.create(slug="son", name="Sonora", level="state")
    Institution.objects.create(jurisdiction=dataset.jurisdiction, name="Oculta", is_listed=False, public_id="a" * 10)

    assert call("datastore_search", resource_id=table)["total"] == len(call("package_list")) == 1
    assert call("tag_list") == call("package_list", "/son") == find(include_drafts=True, fq="state:draft") == []
    for action, base, sent in (
        ("package_show", "", draft.public_id),
        ("datastore_search", "", table_of(draft)),
        ("organization_show", "", "a" * 10),
        ("resource_show", "/son", table),
    ):
        assert refuse(action, base, id=sent) == (404, "Not Found Error")
    assert world.browser.get(f"/dataset/a-{draft.public_id}").status_code == 404

    place.update(unused_parts=["catalogue"])
    assert call("package_list") == call("organization_list") == find() == []
    assert refuse("status_show", "/nl")[0] == refuse("datastore_search", id=table)[0] == 404
    place.update(unused_parts=[])

    erase_version(version=dataset.current, reason="Tenía datos personales.", **world.by)
    assert refuse("datastore_search", id=table)[0] == refuse("resource_show", id=table)[0] == 404
    assert call("package_show", id=dataset.public_id)["resources"] == find(fq="res_format:CSV") == []
    actions.WORKFLOW.withdraw(item=dataset, reason="Se repite.", **world.by)
    assert refuse("package_show", id=dataset.public_id) == (403, "Authorization Error")
    assert call("package_list") == []
