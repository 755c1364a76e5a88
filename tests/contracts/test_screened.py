"""Whatever a person without an office types is searched for personal data, at every form that she is offered.

A form does so by being a `PublicForm` (web/forms.py). `<room>/tests/unscreened.csv` lists the fields that are not
searched, by the address that takes their form, and says why their words are never published or quoted.
"""

from __future__ import annotations

import csv
from collections.abc import Iterator
from types import SimpleNamespace
from typing import Any
from urllib.parse import urlencode

import pytest
from django.db import connection

from tequio.config.api import root
from tequio.contributions.finds import queries as finds
from tequio.contributions.finds.models import Sweep
from tequio.contributions.finds.tasks import search_typed_texts
from tests.contracts import rooms
from tests.contracts.hurry import Answer, Form, Walk, name_address
from tests.contracts.test_pages import TABLES, asked
from tests.house.sources import nobody

ROLES = ("anonymous", "citizen")
CURP = "QEZE850314MNLWRN09"
TYPED = f"Soy {CURP}"
UNSCREENED = {
    room: list(csv.DictReader(path.read_text().splitlines()))
    for room, path in rooms.find_files("unscreened.csv").items()
}
EXEMPT = {(row["name"], field) for table in UNSCREENED.values() for row in table for field in row["fields"].split()}


def list_public_forms(walk: Walk, room: str) -> list[Form]:
    for row in TABLES[room]:
        for role in [one for one in ROLES if row[one] in ("200", "302>", "422")]:
            path, query = asked(row, walk.world)
            if path.endswith("/"):
                url = f"{path}?{urlencode(query)}" if query and row["method"] == "GET" else path
                walk.note_offers(role, url, walk.ask(role, url).page)
    list(walk.follow_links())
    return [one for alike in walk.forms.values() for one in alike.values() if is_own(one, room) and list_boxes(one)]


def is_own(form: Form, room: str) -> bool:
    return f"{room}:" in f"{form.name} {name_address(form.shown_at)}"


def list_boxes(form: Form) -> list[str]:
    """Name the fields that take any words."""
    boxes = [one for one in form.asked if one.tag == "textarea" or one.tag == "input" and one.type == "text"]
    return [one.name for one in boxes if one.get("inputmode") is None and one.get("readonly") is None]


def send(walk: Walk, form: Form, sent: dict[str, Any]) -> tuple[Answer, bool]:
    """Send a form; tell also whether the CURP was written in any table."""
    written = []

    def watch(execute: Any, sql: str, values: Any, *more: Any) -> Any:
        written.append(not sql.startswith("SELECT") and CURP in str(values))
        return execute(sql, values, *more)

    with connection.execute_wrapper(watch):
        return walk.ask(form.role, form.url, sent), any(written)


def judge_screening(walk: Walk, form: Form, screened: set[tuple[str, str]]) -> Iterator[str]:
    """Send a form twice with a CURP in every box; note in `screened` the boxes in which it was pointed out."""
    boxes = [name for name in list_boxes(form) if (form.name, name) not in EXEMPT]
    first, is_written = send(walk, form, form.fill() | dict.fromkeys(boxes, TYPED))
    if is_written:
        yield f"{form} saves a CURP"
    pointed = {one.name: one.value for one in first.page.xpath("//input[contains(@name, '-pointed')]")}
    for name in boxes:
        shown = first.page.xpath("//input[@name=$name]/@value | //textarea[@name=$name]/text()", name=name)
        if f"{name}-pointed" in pointed and CURP in first.list_wrong().get(name, "") and TYPED in "".join(shown):
            screened.add((form.shown_at, name))
    if pointed:
        second, is_written = send(walk, form, form.fill() | dict.fromkeys(boxes, TYPED) | pointed)
        if is_written or any(CURP in one for one in second.list_errors()):
            yield f"{form} does not mask a CURP that it pointed out"


@pytest.mark.slow
@pytest.mark.django_db
@pytest.mark.parametrize("room", TABLES)
def test_every_public_form_points_out_personal_data_and_masks_it(standing: SimpleNamespace, room: str) -> None:
    walk = Walk(standing)
    forms = list_public_forms(Walk(standing, is_untouched=True), room)
    offered = {(form.name, name) for form in forms for name in list_boxes(form)}
    listed = [(row["name"], field) for row in UNSCREENED.get(room, ()) for field in row["fields"].split()]
    screened: set[tuple[str, str]] = set()

    nobody(sorted({fault for form in forms for fault in judge_screening(walk, form, screened)}))
    nobody(
        f"{form} does not point out a CURP in {name}: make it a PublicForm, or list it in unscreened.csv"
        for form in forms
        for name in list_boxes(form)
        if (form.name, name) not in EXEMPT and (form.shown_at, name) not in screened
    )
    nobody(f"{name} offers no field {field}" for name, field in listed if (name, field) not in offered)


@pytest.mark.slow
@pytest.mark.django_db
def test_a_curp_in_any_table_that_is_searched_comes_before_its_coordination(standing: SimpleNamespace) -> None:
    planted = set()
    for texts in finds.list_typed_texts():
        rows = texts.model._base_manager.filter(**{texts.place: standing.jurisdiction})
        for row in list(texts.keep_public(rows))[:1]:
            rows.filter(pk=row.pk).update(**{texts.columns[0]: TYPED})
            planted.add((texts.table, row.pk))
    Sweep.objects.all().delete()

    search_typed_texts.call()

    found = [one for one in finds.list_found(standing.jurisdiction) if one.data[0].text == CURP]
    assert {(one.texts.table, one.row.pk) for one in found} == planted
    assert len(planted) == len(finds.list_typed_texts())
    walk = Walk(standing)
    assert {walk.ask("coordination", one.texts.address(one.row)).status for one in found} == {200}


def test_what_is_not_searched_says_why() -> None:
    nobody(row["name"] for table in UNSCREENED.values() for row in table if len(row["why"]) < 20)


def test_the_interface_for_programs_takes_no_words() -> None:
    views = [view for _path, router in root._routers for view in router.path_operations.values()]

    assert {method for view in views for one in view.operations for method in one.methods} <= {"GET", "HEAD"}
