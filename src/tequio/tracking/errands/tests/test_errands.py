"""Offices share tasks so that a milestone advances (C16)."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, datetime
from functools import partial
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.kit.policy import Denied, Refused
from tequio.people.models import Institution
from tequio.people.queries import duties_of
from tequio.people.tests.rows import DAY, assert_has, put
from tequio.tracking.errands import actions, policies, queries
from tequio.tracking.errands.forms import ErrandForm
from tequio.tracking.errands.models import Errand
from tequio.tracking.tests import worlds
from tequio.tracking.tests.checks import allowed, last_trace
from tequio.tracking.tests.worlds_under_way import TODAY
from tests.refusals import refused


@pytest.fixture
def world(db: None, that_day: datetime) -> SimpleNamespace:
    """Culture asks Participation, and itself, for something that its milestone needs."""
    made = worlds.nuevo_leon(that_day)
    made.leaf = worlds.milestone(made.lab, "Convenios")
    bodies = [made.institutions.participation, made.institutions.culture]
    made.errand = actions.ask_errand(
        milestone=made.leaf,
        text="Enviar la lista  de convenios",
        institutions=bodies,
        due_on=date(2023, 6, 30),
        actor=made.liaison,
        at=that_day,
    )
    return made


def owed(actor: Any, at: datetime) -> list[Any]:
    return [one for one in duties_of(actor, at) if one.kind == "errand"]


@pytest.mark.slow
def test_a_task_stands_on_the_desk_of_each_that_shares_it_until_one_has_done_it(
    world: SimpleNamespace, that_day: datetime
) -> None:
    (duty,) = owed(world.other_liaison, that_day)
    assert "Enviar la lista de convenios" in str(duty.what)
    assert (duty.due, duty.is_awaited) == (date(2023, 6, 30), True)
    assert [one.is_awaited for one in owed(world.liaison, that_day)] == [False], "it waits for itself"
    assert owed(world.civil_society, that_day) == []

    actions.finish_errand(errand=world.errand, note="Va por correo.", actor=world.other_liaison, at=that_day)

    assert owed(world.other_liaison, that_day) == owed(world.liaison, that_day) == []
    (done,) = queries.errands_of(world.leaf)
    assert (done.note, done.closed_by.institution) == ("Va por correo.", world.institutions.participation)


@pytest.mark.postgres
def test_only_who_shares_or_asked_it_closes_it_and_once(world: SimpleNamespace, that_day: datetime) -> None:
    with pytest.raises(Denied, match="comparten"):
        actions.finish_errand(errand=world.errand, actor=world.monitoring, at=that_day)
    with pytest.raises(Denied, match="pidió"):
        actions.withdraw_errand(errand=world.errand, actor=world.other_liaison, at=that_day)
    actions.withdraw_errand(errand=world.errand, actor=world.liaison, at=that_day)
    with pytest.raises(Denied, match="cerrada"):
        actions.finish_errand(errand=world.errand, actor=world.other_liaison, at=that_day)


@pytest.mark.slow
def test_a_task_needs_words_and_somebody_of_this_place(world: SimpleNamespace, that_day: datetime) -> None:
    by: dict[str, Any] = {"milestone": world.leaf, "actor": world.liaison, "at": that_day}
    with pytest.raises(Refused):
        actions.ask_errand(text=" ", institutions=[world.institutions.culture], **by)
    with pytest.raises(Refused):
        actions.ask_errand(text="Algo", institutions=[], **by)
    elsewhere = worlds.people.mexico(that_day).institutions.culture
    with pytest.raises(Refused):
        actions.ask_errand(text="Algo", institutions=[elsewhere], **by)
    with pytest.raises(Denied):
        actions.ask_errand(text="Algo", institutions=[world.institutions.culture], **by | {"actor": world.monitoring})


@pytest.mark.slow
@pytest.mark.postgres
def test_it_is_shared_and_closed_on_its_page(world: SimpleNamespace, client_of: Callable[[Any], Client]) -> None:
    url = queries.errands_url(world.leaf)
    own, other = client_of(world.liaison), client_of(world.other_liaison)
    assert client_of(None).get(url).status_code == 403
    sent = {"text": "Revisar el borrador", "institutions": [world.institutions.participation.pk]}
    assert own.post(url, sent).status_code == 302
    made = Errand.objects.get(text="Revisar el borrador")
    assert other.get("/escritorio/").content.decode().count("Revisar el borrador") > 0
    assert other.post(f"{url}{made.public_id}/", {"note": "Sin cambios."}).status_code == 302
    assert "Sin cambios." in own.get(url).content.decode()


@pytest.mark.one_database
def test_its_page_costs_the_same_with_many_tasks(
    world: SimpleNamespace, that_day: datetime, client_of: Callable[[Any], Client]
) -> None:
    browser, url = client_of(world.other_liaison), queries.errands_url(world.leaf)

    def cost() -> int:
        browser.get(url)
        with CaptureQueriesContext(connection) as caught:
            assert browser.get(url).status_code == 200
        return len(caught)

    few = cost()
    for number in range(8):
        bodies = [world.institutions.participation]
        actions.ask_errand(
            milestone=world.leaf, text=f"Tarea {number}", institutions=bodies, actor=world.liaison, at=that_day
        )
    assert cost() == few


def test_a_task_is_asked_of_its_institutions_until_it_closes_with_its_note(story, at):
    assert last_trace(story.counted, "errand-asked")["institutions"] == [story.participation.urn]
    assert [(one.due, one.is_awaited) for one in queries.errand_duties(story.other_liaison, at)] == [(TODAY, True)]
    assert queries.errand_duties(story.liaison, at) == []
    assert allowed(story, policies.can_finish_errand, story.errand) == {"coordination", "liaison", "other_liaison"}
    assert allowed(story, policies.can_withdraw_errand, story.errand) == {"coordination", "liaison"}
    assert not policies.can_see_errands(story.abroad.liaison, story.counted)
    done = actions.finish_errand(errand=story.errand, note="Va.", actor=story.other_liaison, at=at)
    assert_has(done, note="Va.", closed_by=story.other_liaison.office, is_withdrawn=False)
    assert queries.errand_duties(story.other_liaison, at) == []
    assert not policies.can_withdraw_errand(story.liaison, done)
    ask = partial(
        actions.ask_errand,
        milestone=story.counted,
        text="x" * 300,
        institutions=[story.culture] * 12,
        **story.by_liaison,
    )
    with refused("one sentence", "text"):
        ask(text="x" * 301)
    with refused("between 1 and 12", "institutions"):
        ask(institutions=[story.culture] * 13)
    own = ask()
    assert [list(queries.errands_of(one)) for one in (story.counted, story.kept)] == [[own, done], []]
    assert_has(actions.withdraw_errand(errand=own, **story.by), is_withdrawn=True)
    assert last_trace(story.counted, "errand-closed") == {"errand": own.urn, "is_withdrawn": True}


def test_it_is_shared_with_institutions_of_the_place_that_somebody_acts_for(story):
    put(story.institutions.monitoring, ended_on=TODAY - DAY)
    put(story.institutions.civil_society, merged_into=story.culture)
    Institution.objects.create(jurisdiction=story.jurisdiction, name="Vacía", sector="government")
    assert list(ErrandForm(place=story.jurisdiction).fields["institutions"].queryset) == [
        story.culture,
        story.institutions.coordination,
        story.participation,
    ]
