"""In the rooms that invite, during an electoral period…"""

from __future__ import annotations

import json
from collections.abc import Iterator
from datetime import date, datetime, timedelta
from smtplib import SMTPException
from types import SimpleNamespace
from typing import Any

import pytest
from django.core import mail
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.config.dating import fill_dates
from tequio.config.living import TELLERS
from tequio.consultations.tests import worlds as calls
from tequio.gatherings import actions as gatherings
from tequio.gatherings.registration.actions import offer_registration
from tequio.gatherings.registration.tasks import remind_of_gatherings
from tequio.gatherings.tests import worlds as meetings
from tequio.gatherings.tests.worlds_forum import register
from tequio.jobs import queries as jobs
from tequio.jobs import worker
from tequio.jobs.actions import send_mail
from tequio.kit.clock import frozen, now
from tequio.kit.policy import Held
from tequio.people.electoral.models import HeldItem
from tequio.people.electoral.queries import outlets
from tequio.people.tests import worlds
from tequio.people.tests.worlds_electoral import legal, period, sign
from tequio.plans.tests import worlds as plans
from tequio.practices.tests.worlds import browse
from tequio.questionnaires import actions as questionnaires
from tequio.questionnaires.tests import worlds as surveys
from tequio.training.invitations.actions import map_people, send_invitations
from tequio.training.invitations.queries import Mapped
from tequio.training.surveys.actions import offer_survey
from tequio.training.tests import worlds as workshops
from tequio.web.letters import Letter
from tests.contracts.test_pages import ROWS
from tests.house.sources import ROOT
from tests.scenarios.calendars import by

pytestmark = pytest.mark.slow


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[SimpleNamespace]:
    with frozen(at):
        yield worlds.nuevo_leon(at)


def ban(world: SimpleNamespace, first: int = 0, last: int = 20) -> None:
    period(world, now(), now().date() + timedelta(first), now().date() + timedelta(last))


def open_list(world: SimpleNamespace, days: int) -> Any:
    met = workshops.announced(world, now(), days).gathering
    return offer_registration(gathering=met, places=30, closes_on=met.on, **by(world))


def count_mails(words: str) -> int:
    worker.drain()
    return sum(words in one.subject for one in mail.outbox)


@pytest.mark.postgres
def test_what_a_page_refuses_is_rolled_back_and_stays_on_the_legal_desk(world: SimpleNamespace, at: datetime) -> None:
    met, client = workshops.announced(world, at, 5, is_for_servants=True), browse(world.coordination)
    ban(world)
    typed = {"is_for_servants": "", "purpose": "Palabras reservadas", "reason": "Para todos."}

    assert "Veda electoral del" in client.get(met.address("edit")).text
    assert "Retenido por la veda" in workshops.send_form(client, met.address("edit"), **typed).text

    held, lawyer = HeldItem.objects.get(), browse(legal(world, at))
    assert held.get_absolute_url() in lawyer.get("/escritorio/").text
    assert "Palabras reservadas" in lawyer.get(held.get_absolute_url()).text
    assert "Palabras reservadas" not in Client().get(met.get_absolute_url()).text
    lawyer.post(f"{held.get_absolute_url()}negar/", {"reason": "Presume logros."})
    assert "Presume logros." in workshops.send_form(client, met.address("edit"), **typed).text
    lawyer.post(f"{held.get_absolute_url()}dar/", {"ground": "education", "reason": "Es un curso."})
    assert "Con visto bueno" in client.get("/escritorio/").text
    workshops.send_form(client, met.address("edit"), **typed)
    assert "Palabras reservadas" in Client().get(met.get_absolute_url()).text


@pytest.mark.postgres
def test_a_retry_asks_again_and_waiting_is_no_failure(
    world: SimpleNamespace, at: datetime, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(_letter: Letter) -> None:
        raise SMTPException

    seating = open_list(world, 60)
    map_people(seating=seating, people=[Mapped("invitada@nl.example", "")], **by(world))
    send_invitations(seating=seating, **by(world))
    with monkeypatch.context() as broken:
        broken.setattr(Letter, "send", fail)
        worker.drain()
    assert jobs.count_failing_mails() == 1
    ban(world, 1, 42)

    for days in (1, 2, 42, 43, 44):
        with frozen(at + timedelta(days)):
            assert count_mails("Te invitamos") == (days > 42)
            assert (jobs.count_failing_mails(), jobs.state().oldest_at) == (0, None)
        assert all(len(one.worker_ids) == 1 for one in jobs.Row.objects.filter(queue_name="mail"))


@pytest.mark.postgres
@pytest.mark.parametrize("then", ["signed", "cancelled", "passed"])
def test_a_reminder_waits_and_leaves_only_while_it_is_true(world: SimpleNamespace, at: datetime, then: str) -> None:
    seating = open_list(world, 1)
    ban(world, 0, 1)
    register(seating, at, 1)
    remind_of_gatherings.enqueue()
    assert (count_mails("Tienes"), count_mails("Recordatorio")) == (1, 0)

    if then == "cancelled":
        gatherings.WORKFLOW.withdraw(item=seating.gathering, reason="Por la veda.", **by(world))
    if then != "passed":
        sign(world, seating.gathering.urn, at)

    with frozen(at + timedelta(2 if then == "passed" else 0)):
        assert (count_mails("Recordatorio"), count_mails("cancel")) == (then == "signed", then == "cancelled")


def test_a_mail_that_an_older_release_queued_still_goes(world: SimpleNamespace) -> None:
    send_mail.enqueue(to="a@nl.example", subject="Acuse", text="Llegó.", until=None, is_asked=False, calendar="")
    ban(world)

    assert count_mails("Acuse") == 1


def test_what_was_announced_for_its_days_is_listed_and_stays_readable(world: SimpleNamespace, at: datetime) -> None:
    july = gatherings.WORKFLOW.publish(item=meetings.session(world, at, on=date(2023, 7, 1)), **by(world))
    workshops.announced(world, at, 5)

    ban(world, 30, 40)
    worker.drain()

    assert HeldItem.objects.get().subject == july.urn
    assert Client().get(july.get_absolute_url()).status_code == 200


@pytest.mark.postgres
def test_the_cached_front_page_learns_of_a_period_above_and_costs_the_same_for_many(
    world: SimpleNamespace, at: datetime
) -> None:
    country = worlds.mexico(at)
    world.jurisdiction.parent = country.jurisdiction
    world.jurisdiction.save()
    costs = []
    for days, many in ((0, 1), (2, 9)):
        with frozen(at + timedelta(days)):
            for _one in range(many):
                calls.published(world, now())
            assert "Consulta pública" in Client().get("/nl/").text
            ban(country, 0, 0)
            with CaptureQueriesContext(connection) as asked:
                shown = Client().get("/nl/").text
            costs.append(len(asked))
        assert ("Consulta pública" in shown, "Veda electoral del" in shown) == (False, True)
    assert costs[0] == costs[1]


def test_results_reports_and_the_survey_of_who_attended_go_on(world: SimpleNamespace, at: datetime) -> None:
    call, workshop = calls.asking(world, at), workshops.announced(world, at)
    ban(world)

    calls.answer(world, call, at)

    assert calls.conclude(world, call, at).results
    assert offer_survey(workshop=workshop, closes_on=at.date(), **by(world)).questionnaire.is_open
    assert (
        meetings.report(
            meetings.report(workshop.gathering, world, at), world, at, summary="Otro.", reason="Errata."
        ).summary
        == "Otro."
    )


@pytest.mark.postgres
def test_a_questionnaire_may_be_kept_and_closed_but_not_opened_again(world: SimpleNamespace, at: datetime) -> None:
    asked = surveys.questionnaire(world, at, sections=calls.SECTIONS, audience="anybody", is_public=False)
    surveys.publish(asked, world, at)
    ban(world)
    questionnaires.change_questionnaire(questionnaire=asked, values={"retention_days": 30}, **by(world))
    questionnaires.close_questionnaire(questionnaire=asked, **by(world))

    with pytest.raises(Held) as held:
        questionnaires.reopen_questionnaire(questionnaire=asked, **by(world))

    held.value.note()
    assert HeldItem.objects.get().words[:3] == ["Tu colonia", "¿Qué es lo más urgente?", "Agua"]


def test_every_page_that_warns_exists() -> None:
    assert {name for one in outlets.ask() for name in one.pages} <= {row["name"] for row in ROWS}


@pytest.mark.postgres
def test_the_demo_gives_fourteen_workshops_and_says_what_is_invented(db: None, at: datetime) -> None:
    world = plans.nuevo_leon(at)
    legal(world, at)

    for day, who, what, told in json.loads((ROOT / "demo/electoral/nuevo-leon.json").read_bytes()):
        TELLERS[what](world.plan, told, {"actor": getattr(world, who), "at": datetime.fromisoformat(f"{day}T17:00Z")})

    assert world.jurisdiction.gatherings.filter(is_for_servants=True, state="reported").count() == 14
    assert [(one.state, "inventad" in one.reason) for one in HeldItem.objects.all()] == [("signed", True)]


@pytest.mark.postgres
def test_the_demo_refuses_a_workshop_in_its_invented_town(db: None, at: datetime) -> None:
    world = plans.nuevo_leon(at)
    legal(world, at)

    told_town = {"story": json.loads((ROOT / "demo/electoral/ejemplo.json").read_bytes())}
    for day, who, what, told in fill_dates(told_town, date(2025, 3, 3))["story"]:
        TELLERS[what](world.plan, told, {"actor": getattr(world, who), "at": datetime.fromisoformat(f"{day}T17:00Z")})

    assert [one.state for one in HeldItem.objects.all()] == ["refused"]
