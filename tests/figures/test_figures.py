"""Every figure of every type of public page is what a stranger works out from the open data."""

from __future__ import annotations

from urllib.parse import parse_qsl, urlsplit

import pytest
from django.apps import apps
from django.db import transaction
from django.test import Client
from django.urls import resolve
from django.utils.timezone import localdate

from tequio.config.api import root
from tests.contracts.opened import open_pages
from tests.contracts.test_pages import ROWS
from tests.figures.checking import NOT_TYPED, SOURCE, check_page, list_texts
from tests.figures.site import RECIPES, Near, OpenData, Page
from tests.house.sources import nobody
from tests.standing import AT

APPS = sorted({row["name"].split(":")[0] for row in ROWS if ":" in row["name"] and row["anonymous"] == "200"} - {"api"})
WITHOUT_PAGES = {"files"}


def download(address):
    with transaction.atomic():
        response = Client().get(urlsplit(address)._replace(scheme="", netloc="").geturl(), follow=True)
        body = b"".join(response)
        transaction.set_rollback(True)
    if response.status_code != 200 or response["Content-Type"].startswith("text/html"):
        raise FileNotFoundError(address)
    return body


def name_page(address):
    path, _mark, query = address.partition("?")
    route = resolve(path)
    return Page(route.view_name, address, dict(parse_qsl(query)) | route.kwargs)


@pytest.fixture(scope="module")
def written(standing, django_db_blocker):
    models = [one for one in apps.get_models() if ".tests." not in one.__module__]
    with django_db_blocker.unblock():
        typed = (one for one in models if not one._meta.db_table.startswith(NOT_TYPED))
        return list_texts(row for one in typed for row in one._base_manager.values_list())


@pytest.mark.slow
@pytest.mark.django_db
@pytest.mark.parametrize("app", APPS)
def test_every_figure_follows_from_the_open_data(standing, written, monkeypatch, caplog, app):
    monkeypatch.setattr(root.throttle, "most", 1_000_000)
    caplog.set_level("ERROR", "django.request")  # not every page has a CSV
    data = OpenData(download, localdate(AT))
    pages = [one for one in open_pages(standing, ["anonymous"], app) if one.is_public]

    found = [(one, line) for one in pages for line in check_page(name_page(one.path), one.text, data, written)]

    assert pages or app in WITHOUT_PAGES
    nobody(
        f"{page.name} {page.path}: {line.rest} ← {line.line}" for page, line in found if line.standing == "unexplained"
    )


@pytest.mark.parametrize(
    ("html", "standing"),
    [
        ("<p>Hay 12 hitos verificados.</p>", "recomputed"),
        ("<p>Hay 112 hitos verificados.</p>", "unexplained"),
        ("<p>Hay 1,012 hitos verificados.</p>", "unexplained"),
        ("<p>Hay 12 hitos verificados y 3 no.</p>", "unexplained"),
        ("<li><h3>Agua</h3><p>40 % de avance</p></li>", "recomputed"),
        ("<li><h3>Luz</h3><p>40 % de avance</p></li>", "unexplained"),
        ("<p>Plantar 500 árboles, el 5 de enero de 2027 a las 10:30.</p>", None),
    ],
)
def test_a_figure_is_explained_only_by_its_own_phrase(monkeypatch, html, standing):
    monkeypatch.setitem(RECIPES, "one:page", [lambda *_: ["12 hitos verificados", Near("Agua", "40 %")]])

    def missing(address):
        raise FileNotFoundError(address)

    page, data = Page("one:page", "/"), OpenData(missing, AT.date())
    found = check_page(page, f"<html><main>{html}</main></html>", data, ["Plantar 500 árboles"])

    assert [one.standing for one in found] == ([standing] if standing else [])


def test_the_recipes_know_nothing_of_the_product():
    folder = SOURCE.parents[1] / "tests" / "figures"
    files = [*(folder / "recipes").glob("*.py"), folder / "site.py"]

    nobody(
        one.name
        for one in files
        if any(f"{word} {name}" in one.read_text() for word in ("import", "from") for name in ("tequio", "django"))
    )
