"""How duties are grouped, narrowed and handed over, whichever room they come from."""

from __future__ import annotations

import csv
import io
from datetime import date, timedelta
from urllib.parse import urljoin

import openpyxl
import pytest
from django.urls import reverse
from lxml import html

from tequio.kit import clock
from tequio.kit.duty import Duty
from tequio.notices.actions import open_calendar
from tequio.people.models import Tenure
from tequio.people.tests.rows import rewrite
from tequio.portal import actions, queries
from tequio.portal.forms import DutySearch
from tequio.portal.queries.desk import line_of
from tequio.record import queries as record
from tequio.tracking.tests import worlds

DUTIES = [
    Duty("draft", "draft", "Escribir", "/a"),
    Duty("old", "milestone", "Medir pozos", "/b", due=date(2023, 5, 12), about="Agua"),
    Duty("late", "milestone", "Medir postes", "/c", due=date(2023, 5, 13), about="Luz"),
    Duty("awaited", "review", "Revisar", "/d", due=date(2023, 6, 12), about="Agua", is_awaited=True),
]


@pytest.fixture
def world(country, monkeypatch):
    monkeypatch.setattr(queries.duties, "_fillers", [lambda officer, at: DUTIES])
    return country


def test_the_most_overdue_comes_first_and_then_what_is_awaited(world, at, client_of):
    desk = queries.desk_of(world.liaison, at)
    old, overdue, awaited, draft = desk.lines
    assert [(one.group, one.days_late) for one in desk.lines] == [
        ("late", 31),
        ("late", 30),
        ("awaited", 0),
        ("draft", 0),
    ]
    assert (desk.abouts, desk.counts["late"], desk.counts["week"], desk.total) == (["Agua", "Luz"], 2, 0, 4)
    assert (desk.overdue, queries.desk_of(world.liaison, at.replace(year=2024)).overdue) == (2, 3)
    listed, (folded,) = queries.fold_lines(desk.lines)
    assert (listed, folded.lines) == ([overdue, awaited, draft], [old])
    for asked, lines in (
        ({}, desk.lines),
        ({"kind": "review"}, [awaited]),
        ({"about": "Luz"}, [overdue]),
        ({"old": "on"}, [old]),
        ({"q": "MEDIR agua"}, [old]),
    ):
        search = DutySearch(asked, desk=desk)
        assert (search.narrow(desk.lines), search.is_narrowed) == (lines, bool(asked))
    answer = client_of(world.liaison).get(reverse("portal:desk"), {"q": "pozos", "formato": "csv"})
    assert [row[:5] for row in csv.reader(answer.text.splitlines()[1:])] == [
        ["Medir pozos", "Pasos", "Agua", "2023-05-12", "31"]
    ]


@pytest.mark.slow
@pytest.mark.parametrize(("days", "counted"), [(0, [2, 1, 4]), (1, [3, 4])])
def test_each_count_leads_to_as_many_lines_as_it_says(world, at, client_of, days, counted):
    def read(url):
        return html.fromstring(browser.get(urljoin(reverse("portal:desk"), url)).content)

    with clock.frozen(at + timedelta(days=days)):
        browser = client_of(world.liaison)
        links = read("").xpath("//*[contains(@class, 'duty-counts')]//a")

        assert [int(one.text_content().split()[0]) for one in links] == counted
        assert [len(read(one.get("href")).xpath("//main//tbody/tr")) for one in links] == counted


def test_a_title_does_not_run_into_its_text():
    line = line_of(Duty("asked", "answer", "Baches reparados\n\nPara saber dónde.", "/a"), date(2023, 6, 12))
    assert line.what == "Baches reparados · Para saber dónde."


def test_a_desk_is_beginning_while_its_own_place_has_no_plan(country, at, monkeypatch):
    monkeypatch.setattr(queries.duties, "_fillers", [])
    assert not queries.desk_of(country.liaison, at).is_beginning
    rewrite(country.plan, jurisdiction=country.gto)
    assert queries.desk_of(country.liaison, at).is_beginning


def test_a_handover_has_private_contacts_only_for_the_coordination_and_leaves_a_trace(world, at):
    tenure = Tenure.objects.get(user=world.liaison.user)
    successor = worlds.also(world, "liaison", world.institutions.culture, at)
    for actor, rows in ((world.coordination, [5, 4]), (successor, [5, 1])):
        book = openpyxl.load_workbook(io.BytesIO(actions.take_handover(tenure=tenure, form="xlsx", actor=actor, at=at)))
        assert [sum(map(any, sheet.values)) for sheet in book.worksheets[:2]] == rows
    assert record.trail_of(tenure.office.urn)[0].data == {
        "office": tenure.office.urn,
        "tenure": tenure.public_id,
        "form": "xlsx",
        "count": 4,
    }


def test_a_calendar_has_what_is_dated_while_its_account_holds_the_office(world, at, client):
    user = world.liaison.user
    address = reverse("portal:calendar_ics", args=[open_calendar(officer=world.liaison, actor=world.liaison, at=at)])
    assert client.get(address).text.count("BEGIN:VEVENT") == 3
    rewrite(user, is_active=False)
    assert client.get(address).status_code == 404
    rewrite(user, is_active=True)
    Tenure.objects.filter(user=user).update(user=world.citizen.user)
    Tenure.objects.filter(user=world.monitoring.user).update(user=user)
    assert client.get(address).status_code == 404
