"""The scripts of any page may ask the interface, and ask again with the tag that they hold."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from django.test import Client

pytestmark = [pytest.mark.django_db, pytest.mark.one_database]


@pytest.mark.parametrize("path", ["/api/v1/plans", "/api/v1/openapi.json"])
def test_a_browser_is_told_beforehand_that_it_may_ask(standing: SimpleNamespace, path: str) -> None:
    asked = {"Origin": "https://otro.example", "Access-Control-Request-Headers": "if-none-match"}

    told = Client().options(path, headers=asked)

    assert told.status_code == 204
    assert (told["Access-Control-Allow-Origin"], told["Access-Control-Allow-Headers"]) == ("*", "*")


def test_what_has_not_changed_may_be_read_as_such(standing: SimpleNamespace) -> None:
    first = Client().get("/api/v1/plans")

    again = Client().get("/api/v1/plans", headers={"If-None-Match": first["ETag"]})

    assert (again.status_code, again["Access-Control-Allow-Origin"]) == (304, "*")
    assert '<http://testserver/api/v1/openapi.json>; rel="service-desc"' in first["Link"]


def test_whoever_writes_is_refused_with_a_problem(standing: SimpleNamespace) -> None:
    told = Client(enforce_csrf_checks=True).post("/api/v1/plans")

    assert (told.status_code, told["Allow"]) == (405, "GET, HEAD, OPTIONS")
    assert told["Content-Type"] == "application/problem+json"
