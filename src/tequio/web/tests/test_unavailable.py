"""While nothing can be read or saved, a page says so without asking the database, and gives back what was typed."""

from __future__ import annotations

import errno

import pytest
from django.db import OperationalError
from django.http import HttpResponse
from django.test import RequestFactory

from tequio.web import views


def fail(error: Exception, sent: dict[str, str] | None = None) -> HttpResponse:
    """Answer a request during which something failed."""
    request = RequestFactory().get("/nl/") if sent is None else RequestFactory().post("/nl/aportar/", sent)
    try:
        raise error
    except type(error):
        return views.server_error(request)


@pytest.mark.slow
@pytest.mark.parametrize("error", [OperationalError("away"), OSError(errno.ENOSPC, "full"), OSError(errno.EROFS, "")])
def test_what_was_typed_can_be_sent_again(error: Exception) -> None:
    answer = fail(error, {"text": "Falta <agua>\nen mi colonia", "csrfmiddlewaretoken": "x"})

    assert (answer.status_code, answer["Retry-After"]) == (503, "30")
    assert 'name="text" value="Falta &lt;agua&gt;\nen mi colonia"' in answer.content.decode()
    assert 'name="csrfmiddlewaretoken" value="x"' in answer.content.decode()


def test_no_page_repeats_a_password() -> None:
    assert (
        "secreto"
        not in fail(OperationalError("away"), {"login": "a@b.example", "password": "secreto"}).content.decode()
    )


def test_a_page_that_is_only_read_has_no_form() -> None:
    answer = fail(OperationalError("away"))

    assert answer.status_code == 503
    assert 'method="post" action' not in answer.content.decode().partition("<main")[2].partition("</main")[0]


def test_a_fault_of_ours_is_no_pause() -> None:
    assert fail(ValueError("ours")).status_code == 500


@pytest.mark.parametrize(
    ("path", "headers", "is_problem"),
    [
        ("/api/v1/datasets", {}, True),
        ("/nl/datos/x/v1/tabla.json", {"Accept": "*/*"}, True),
        ("/nl/datos/x/archivo/a.csv", {"Authorization": "Bearer tequio_x"}, True),
        ("/nl/datos/x/envios/", {"Tus-Resumable": "1.0.0"}, True),
        ("/nl/datos/x/v1/tabla.json", {"Accept": "text/html,*/*"}, False),
        ("/nl/", {"Accept": "*/*"}, False),
    ],
)
def test_a_program_is_told_as_a_problem(path: str, headers: dict[str, str], is_problem: bool) -> None:
    try:
        raise OperationalError("away")
    except OperationalError:
        answer = views.server_error(RequestFactory().get(path, headers=headers))

    assert (answer.status_code, answer["Retry-After"]) == (503, "30")
    assert (answer["Content-Type"] == "application/problem+json") == is_problem
