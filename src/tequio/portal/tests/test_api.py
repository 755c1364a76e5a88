"""The root of the interface for programs…"""

from __future__ import annotations

from urllib.parse import urljoin

import pytest
from django.test import Client

pytestmark = pytest.mark.one_database


def test_names_a_server_at_which_its_paths_answer(site: str) -> None:
    described = Client().get("/api/v1/openapi.json").json()
    (server,) = described["servers"]
    base = urljoin("http://testserver/api/v1/openapi.json", server["url"]).rstrip("/")

    assert Client().get(base + next(one for one in described["paths"] if one.endswith("/plans"))).status_code == 200


@pytest.mark.parametrize("address", ["/api/v1/plans/%00", "/api/v1/plans?jurisdiction=%00", "/api/v9/%00"])
def test_answers_a_nul_with_a_problem_like_any_other(site: str, address: str) -> None:
    answer = Client().get(address)

    assert (answer.status_code, answer["Content-Type"]) == (404, "application/problem+json")
    assert answer.json()["status"] == 404
