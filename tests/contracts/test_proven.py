"""Each public page declares what proves it (`<app>/proven.csv`), says so in its foot, and says the truth."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress
from datetime import date, timedelta
from types import SimpleNamespace
from typing import Any, NamedTuple

import pytest
from django.apps import apps
from django.db import IntegrityError, connection, models, transaction
from django.db.models import F, Value
from django.db.models.functions import Concat
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import resolve, reverse
from lxml import html

from tequio.config.api import root
from tequio.kit import clock
from tequio.kit.days import write_day
from tequio.kit.held import find_held
from tequio.record.queries import proven
from tequio.record.queries.proven import Declaration, list_declarations, map_pages
from tequio.record.vocab import GAPS
from tequio.replay import pages
from tequio.replay.compare import places_in
from tequio.replay.monitor import book
from tequio.replay.values import canonical_text
from tequio.web.lists import FILES, PAGE, Column, PublicList, Urn
from tequio.web.navigation import MenuEntry, list_all_sections
from tests.chance import IS_SOAK
from tests.contracts.opened import Shown, open_pages
from tests.contracts.test_pages import ROWS, names
from tests.house.sources import nobody
from tests.scenarios.unseen import DERIVED, UNHELD

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

ENTRIES = "entries"  # held whole (replay/entries.py)
NAMING = frozenset({"id", "urn", "url"})
COMPARED = {one.name: one for one in places_in(book())}


class Listed(NamedTuple):
    """The page of a list, what it declares, and what its view was asked."""

    page: Shown
    declared: Declaration
    listing: PublicList
    rows: list[Any]


@pytest.fixture
def public(standing: SimpleNamespace) -> list[Shown]:
    """The pages that everybody gets: not those of accounts, nor those at a secret address."""
    opened = open_pages(standing, ["anonymous"])
    secret = {row["name"] for row in ROWS if "token=" in row["arguments"]}
    return [one for one in opened if ":" in one.name and one.name not in secret]


@pytest.fixture
def listed(public: list[Shown], monkeypatch: pytest.MonkeyPatch) -> list[Listed]:
    monkeypatch.setattr(root.throttle, "most", 1_000_000)
    found = {}
    for one in public:
        is_list = one.name not in found and "<caption>" in one.text
        if is_list and "listing" in (context := Client().get(one.path).context or {}):
            found[one.name] = Listed(one, map_pages()[one.name], context["listing"], list(context["page_obj"]))
    assert len(found) > 70
    return list(found.values())


def read_line(page: str) -> list[str]:
    return [" ".join(one.text_content().split()) for one in html.fromstring(page).xpath("//*[@id='proven']")]


def test_each_public_page_is_declared_once(public: list[Shown]) -> None:
    declared = [page for one in list_declarations() for page in one.pages]

    assert len({one.name for one in public}) > 300
    nobody({f"{one.name} lacks a line in its app's proven.csv" for one in public if one.name not in declared})
    nobody(one for one in declared if declared.count(one) > 1)
    nobody(set(declared) - set(names()))


def test_a_declaration_names_what_exists_and_what_the_monitor_compares() -> None:
    sections = {"", *MenuEntry.values, *(one.route for one in list_all_sections())}
    for one in list_declarations():
        assert one.section in sections, one
        assert bool(one.section) == bool(one.lists or one.gaps), one
        assert one.gaps or not one.unproven, one
        assert all(name == ENTRIES or (name in COMPARED and find_held(name).facts) for name in one.lists), one
    assert {code for one in list_declarations() for code in one.gaps} == set(GAPS)


def test_only_a_list_claims_to_be_proven_wholly(listed: list[Listed], public: list[Shown]) -> None:
    """Only of a list is it known what it shows."""
    lists = {one.page.name for one in listed} | {one.name for one in public if 'class="empty' in one.text}
    whole = (one for one in list_declarations() if one.lists and not one.gaps and one.lists != (ENTRIES,))

    nobody(page for one in whole for page in one.pages if page not in lists)


def test_each_page_with_figures_says_once_what_proves_it_and_leads_to_its_row(public: list[Shown]) -> None:
    rows = set(html.fromstring(Client().get(reverse("record:proven")).text).xpath("//tr/@id"))

    assert rows == {one.anchor for one in list_declarations() if one.section}
    for one in public:
        declared, lines = map_pages()[one.name], read_line(one.text)
        if not declared.section:
            assert not lines, one.path
            assert one.name.startswith("web:") or 'class="figure' not in one.text, one.path
        elif '<footer class="site"' in one.text:
            (line,) = lines
            assert re.match(r"Cifras al \d+ de \w+ de \d{4}", line), one.path
            assert ("No se pueden cotejar" in line) == (not declared.lists), one.path
            assert ("salvo" in line) == bool(declared.lists and declared.gaps), one.path
            assert f'#{declared.anchor}"' in one.text, one.path
            assert "queda anotado y nadie puede borrarlo" not in one.text.partition('<footer class="site"')[2]


def test_a_page_that_nobody_declared_says_that_it_is_not_proven(standing: SimpleNamespace, monkeypatch: Any) -> None:
    monkeypatch.setattr(proven, "map_pages", dict)
    today = write_day(standing.jurisdiction.day_of(clock.now()))

    assert read_line(Client().get("/nl/reconocimientos/?text=olvido").text) == [
        f"Cifras al {today}, si no dicen otra fecha. No se pueden cotejar con el historial de cambios. "
        "Qué se demuestra."
    ]


def test_what_is_private_claims_nothing(standing: SimpleNamespace, client: Client) -> None:
    client.force_login(standing.coordination.user)
    own = client.get("/nl/reconocimientos/").text  # with the drafts

    assert "data-says" not in own
    assert not read_line(own) + read_line(client.get("/escritorio/").text)
    assert not read_line(Client().get(reverse("account_login")).text)
    assert read_line(client.get("/nl/").text)


def list_columns(listing: PublicList) -> list[Column]:
    return [one for one in listing.columns if one.where & (PAGE | FILES) and not one.is_internal]


def list_unproven(one: Listed) -> dict[str, str]:
    """Return the columns of a list that are owned up to, with the gap of each where the interface has it too."""
    unheld = UNHELD.get(one.listing.rows_name, {}) if one.listing.programs.one else {}
    gaps = {name: gap for fields, gap in unheld.items() for name in fields.split()}
    return gaps | dict.fromkeys(one.declared.unproven, "")


def test_each_column_is_held_or_worked_out_or_owned_up_to(listed: list[Listed]) -> None:
    wrong = []
    for one in (one for one in listed if one.declared.lists):
        held, owned = find_held(one.declared.lists[0]).fields | NAMING, list_unproven(one)
        for column in list_columns(one.listing):
            if column.name in held or column.name in one.declared.derived or column.type is Urn:
                continue
            if owned.get(column.name) not in ("", DERIVED, *one.declared.gaps):
                wrong.append(f"{one.page.name} {column.name}: {owned.get(column.name, 'derived, or unproven?')}")
    nobody(wrong)


def read_list(name: str) -> list[dict[str, Any]]:
    return list(Client().get(f"/api/v1/{name}?limit=100").json()["items"])


def test_a_cell_tells_the_monitor_what_the_interface_says(listed: list[Listed]) -> None:
    wrong, count = [], 0
    for one in (one for one in listed if pages.read(one.page.text)):
        items = {item["urn"]: item for item in read_list(one.listing.rows_name)}
        for urn, name, value in pages.read(one.page.text):
            count, told = count + 1, items[urn][name]
            if canonical_text(value) != canonical_text(told) and value != str(told):
                wrong.append(f"{one.page.name} {name}: {value!r}, {told!r}")
        if one.declared.lists[0] != one.listing.rows_name:
            wrong.append(f"{one.page.name} is read as {one.declared.lists[0]}")

    assert count > 300
    nobody(wrong)


def read_compared(declared: Declaration) -> Iterator[Any]:
    """Yield, list by list, all that the monitor holds against facts: some fields of each row, and its text."""
    for name in declared.lists:
        items, text = read_list(name), COMPARED[name].text
        yield [{field: one.get(field) for field in find_held(name).fields} for one in items]
        if text is None:
            continue
        for item in items:
            given = {field: value.rstrip("/") for field, value in item.items() if isinstance(value, str)}
            yield Client(raise_request_exception=False).get(text.at.format_map(given)).content


def read_claimed(one: Listed) -> dict[str, list[str]]:
    """Return what stands in the columns of a list that claim to be proven, read anew."""
    unproven = {name for name, gap in list_unproven(one).items() if gap != DERIVED} | NAMING
    place = one.listing.place_of(one.rows[0])
    rows = list(one.listing.find(place))
    if one.listing.prepares:
        one.listing.prepares(rows)
    columns = [column for column in list_columns(one.listing) if column.name not in unproven]
    return {
        column.name: sorted(read_words(column, row) for row in rows) for column in columns if column.type is not Urn
    }


def read_words(column: Column, row: Any) -> str:
    cell = column.show_value(row) if PAGE in column.where else column.read_value(row)
    return " ".join(str(getattr(part, "text", part)) for part in (cell if isinstance(cell, list | tuple) else [cell]))


def falsify(field: Any) -> Any:
    """Return another value for a column of days, numbers or words; None for any other."""
    if field.primary_key or field.choices or field.name in ("public_id", "slug", "time_zone"):
        return None
    if isinstance(field, models.DateField):
        return date(2041, 1, 1) if type(field) is models.DateField else F(field.name) + timedelta(days=400)
    if isinstance(field, models.IntegerField | models.DecimalField):
        return F(field.name) + 7
    is_text = isinstance(field, models.CharField | models.TextField)
    return Concat(field.name, Value("x"), output_field=field) if is_text else None


def list_tables(one: Listed) -> list[Any]:
    """Return the table of a list's rows; in a soak, every table that it reads."""
    with CaptureQueriesContext(connection) as asked:
        read_claimed(one)
    sql = " ".join(query["sql"] for query in asked)
    read = [model for model in apps.get_models() if f'"{model._meta.db_table}"' in sql]
    return read if IS_SOAK else [type(one.rows[0])]


def find_unseen(one: Listed) -> Iterator[str]:
    """Change each column of the database in turn, and yield those that change the list and nothing that is compared."""
    claimed, compared = read_claimed(one), list(read_compared(one.declared))
    for model in list_tables(one):
        for field in (field for field in model._meta.concrete_fields if falsify(field) is not None):
            with suppress(IntegrityError, ValueError, LookupError), transaction.atomic():  # what breaks is seen
                model._base_manager.update(**{field.name: falsify(field)})
                changed = [name for name, cells in read_claimed(one).items() if cells != claimed[name]]
                if changed and all(now == was for now, was in zip(read_compared(one.declared), compared, strict=False)):
                    yield f"{one.page.name} {changed} shows {model._meta.label}.{field.name}, and nothing holds that"
                transaction.set_rollback(True)


@pytest.mark.one_database
def test_no_column_that_claims_proof_changes_unless_something_changes_that_is_compared(listed: list[Listed]) -> None:
    tried = [one for one in listed if one.declared.lists and one.rows and isinstance(one.rows[0], models.Model)]
    tried = [one for one in tried if "public_id" not in resolve(one.page.path.partition("?")[0]).kwargs]

    assert len(tried) > 55
    nobody(wrong for one in tried for wrong in find_unseen(one))
