"""The scripts of any page may ask the interface, and ask again with the tag that they hold."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from django.test import Client

from tequio.catalogue.actions import WORKFLOW
from tests.standing import AT

pytestmark = [pytest.mark.django_db, pytest.mark.one_database]


@pytest.mark.parametrize("path", ["/api/v1/plans", "/api/v1/openapi.json"])
def test_a_browser_is_told_beforehand_that_it_may_ask(standing: SimpleNamespace, path: str) -> None:
    asked = {"Origin": "https://otro.example", "Access-Control-Request-Headers": "if-none-match"}

    told = Client().options(path, headers=asked)

    assert told.status_code == 204
    assert told["Access-Control-Allow-Origin"] == "*"
    assert {"If-None-Match", "*"} <= set(told["Access-Control-Allow-Headers"].split(", "))


def test_what_has_not_changed_may_be_read_as_such(standing: SimpleNamespace) -> None:
    first = Client().get("/api/v1/plans")

    again = Client().get("/api/v1/plans", headers={"If-None-Match": first["ETag"]})

    assert (again.status_code, again["Access-Control-Allow-Origin"]) == (304, "*")
    assert '<http://testserver/api/v1/openapi.json>; rel="service-desc"' in first["Link"]


def test_whoever_writes_is_refused_with_a_problem(standing: SimpleNamespace) -> None:
    told = Client(enforce_csrf_checks=True).post("/api/v1/plans")

    assert (told.status_code, told["Allow"]) == (405, "GET, HEAD, OPTIONS")
    assert told["Content-Type"] == "application/problem+json"


def test_every_way_to_a_dataset_answers_a_script_alike(standing: SimpleNamespace) -> None:
    """Its preflight, its conditions and its refusals; no date is compared, since none is given."""
    known, script = standing.layer.public_id, Client(headers={"Accept": "*/*"})
    files = ("datos.csv", "datos.geojson", "schema.json", "tabla.json", "teselas.json", "teselas/0/0/0.mvt")
    below = [*(f"/nl/datos/{known}/v1/{one}" for one in files), f"/nl/datos/{known}/dcat.ttl"]
    services = [f"/nl/capas/collections/{known}/items", f"/api/3/action/package_show?id={known}"]

    def ask(url: str, method: str = "GET", **headers: str) -> int:
        answer = script.generic(method, url, headers=headers)
        assert answer["Access-Control-Allow-Origin"] == "*", url
        assert {"ETag", "Retry-After"} <= set(answer["Access-Control-Expose-Headers"].split(", ")), url
        assert answer.status_code < 400 or "json" in answer["Content-Type"], url
        return answer.status_code

    for url in (*below, *services):
        held = [ask(url, if_none_match=script.get(url)["ETag"]), ask(url, if_match='"otra"')]
        assert [ask(url, "OPTIONS"), *held, ask(url, "DELETE")] == [204, 304, 412, 405], url
        assert ask(url, if_unmodified_since="Sat, 01 Jan 2000 00:00:00 GMT") == 200, url
        assert ask(url.replace(known, "0" * 10)) == 404, url
    WORKFLOW.withdraw(item=standing.layer, reason="Se repite.", actor=standing.coordination, at=AT)
    assert {ask(url) for url in below} == {410}


@pytest.mark.parametrize(
    "path", ["/sitemap-999.xml", "/nadie/novedades.atom", "/nl/api/", "/nl/datos/0000000000/v1/datos.csv"]
)
def test_a_browser_is_refused_with_a_page(standing: SimpleNamespace, path: str) -> None:
    told = Client().get(path, headers={"Accept": "text/html,*/*"})

    assert (told.status_code, told["Content-Type"]) == (404, "text/html; charset=utf-8")
