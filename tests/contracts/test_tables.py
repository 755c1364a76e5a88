"""Every CSV of the site keeps its bytes for programs, and opens in Excel with its accents."""

from __future__ import annotations

import csv
import inspect
import io
import re
from types import SimpleNamespace
from typing import Any

import openpyxl
import pytest
from django.core.cache.backends.locmem import LocMemCache
from django.test import Client
from django.urls import URLResolver, get_resolver

from tequio.kit.table import MARK
from tequio.web import excel
from tequio.web.downloads import TYPES
from tests.contracts import world as worlds
from tests.contracts.test_pages import ROWS, Row, asked
from tests.house.sources import nobody, templates

pytestmark = [pytest.mark.slow, pytest.mark.django_db, pytest.mark.one_database]


def reads_the_word(view: Any) -> bool:
    """Tell whether a view asks for `formato`, itself or by a function of its module."""
    view = inspect.unwrap(view)
    called = [getattr(inspect.getmodule(view), name, None) for name in view.__code__.co_names]
    own = [one for one in called if inspect.isfunction(one) and one.__module__ == view.__module__]
    naming = [one for one in (view, *own) if "formato" in inspect.unwrap(one).__code__.co_consts]
    return any('get("formato")' in inspect.getsource(one) for one in naming)


# The pages that give their table when their address says `formato=csv`.
BY_QUERY = {
    f"{room.namespace}:{one.name}"
    for room in get_resolver().url_patterns
    if isinstance(room, URLResolver) and room.namespace not in (None, "api")
    for one in room.url_patterns
    if not isinstance(one, URLResolver) and reads_the_word(one.callback)
}
TABLES = [
    row
    for row in ROWS
    if row["method"] == "GET" and row["coordination"] == "200"
    if "csv" in row["name"] + row["arguments"] or row["name"] in BY_QUERY
]


def signed_in(world: SimpleNamespace) -> Client:
    client = Client()
    client.force_login(worlds.user_of(world, "coordination"))
    return client


def body(answer: Any) -> bytes:
    return b"".join(answer)


def first_sheet(answer: Any) -> list[tuple[Any, ...]]:
    assert answer["Content-Type"] == TYPES["xlsx"]
    return list(openpyxl.load_workbook(io.BytesIO(body(answer))).worksheets[0].values)


def test_both_kinds_of_address_are_walked() -> None:
    assert {"record:csv", "tracking:late", "portal:desk", "people:allies_csv"} <= {row["name"] for row in TABLES}


@pytest.mark.parametrize("row", TABLES, ids=lambda row: f"{row['name']}-{row['arguments']}")
def test_it_has_the_mark_or_a_workbook_beside_it(row: Row, standing: SimpleNamespace, settings: Any) -> None:
    settings.BASE_URL = "http://testserver"
    client, (url, sent) = signed_in(standing), asked(row, standing)

    table = client.get(url, sent | ({"formato": "csv"} if row["name"] in BY_QUERY else {}))
    book = client.get(url, sent | {"formato": "xlsx"})

    assert table["Content-Type"] == TYPES["csv"]
    if (text := body(table).decode()).startswith(MARK):
        return
    _names, *rows = csv.reader(io.StringIO(text, newline=""))
    headings, *lines = first_sheet(book)
    assert len(lines) == len(rows)
    assert book["Content-Disposition"] == table["Content-Disposition"].replace(".csv", ".xlsx")
    assert book["Cache-Control"] == table["Cache-Control"]
    accented = {word for one in rows for word in re.findall(r"\w*[áéíóúñ]\w*", " ".join(one))}
    assert accented <= set(re.findall(r"\w+", " ".join(str(cell) for line in lines for cell in line)))
    assert len(set(headings)) == len(headings)
    assert [one for one in headings if "_" in one or not one.lstrip("¿")[0].isupper()] == []
    pages = [line[at] for at, one in enumerate(headings) if re.match("Dirección|Página$", one) for line in lines]
    assert [one for one in pages if str(one).startswith("/")] == []


def test_no_page_offers_a_csv_without_its_workbook() -> None:
    """`{% table_links url %}` offers both."""
    bare = re.compile(r">\s*CSV\s*</a>")

    nobody(str(path) for path, text in templates().items() if bare.search(text) and "xlsx" not in text)


def test_a_program_still_finds_the_first_column_by_its_name(standing: SimpleNamespace) -> None:
    assert Client().get(f"{standing.lab.get_absolute_url()}hitos.csv").content.startswith(b"plan,")
    assert first_sheet(Client().get("/nl/instituciones.xlsx"))[0][:2] == ("id", "name")


def test_whoever_may_not_have_the_csv_gets_no_workbook(standing: SimpleNamespace) -> None:
    assert Client().get(f"{standing.draft.get_absolute_url()}hitos.csv?formato=xlsx").status_code == 404
    assert Client().get("/escritorio/?formato=xlsx")["Location"].endswith("formato%3Dxlsx")


def test_an_old_address_leads_to_the_workbook(standing: SimpleNamespace) -> None:
    old = f"/nl/compromisos/{standing.lab.public_id}-antes/hitos.csv?formato=xlsx"

    assert first_sheet(Client().get(old, follow=True))


def test_a_remembered_csv_is_never_taken_for_the_workbook(standing: SimpleNamespace, monkeypatch) -> None:
    monkeypatch.setattr("tequio.kit.cache.caches", {"pages": LocMemCache("tables", {})})
    url = f"{standing.lab.get_absolute_url()}hitos.csv"

    kinds = [Client().get(one)["Content-Type"] for one in (url, excel.workbook_address(url)) * 2]

    assert kinds == [TYPES["csv"], TYPES["xlsx"]] * 2


@pytest.mark.parametrize("url", ["/nl/instituciones.csv", "/registro/registro.csv"])
def test_what_is_too_large_for_a_workbook_comes_whole_with_the_mark(standing, monkeypatch, url: str) -> None:
    monkeypatch.setattr(excel, "MOST_BYTES", 200)

    assert body(Client().get(excel.workbook_address(url))) == MARK.encode() + body(Client().get(url))


def test_the_csv_that_answers_a_form_has_the_mark(standing: SimpleNamespace) -> None:
    (row,) = [one for one in ROWS if one["name"] == "portal:take_handover"]

    assert signed_in(standing).post(*asked(row, standing)).content.startswith(MARK.encode())
