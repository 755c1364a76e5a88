"""Sensitive answers are asked only where switched on and with consent, and no row says whose they are."""

from __future__ import annotations

import json
from collections.abc import Callable
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.apps import apps
from django.contrib.sessions.models import Session
from django.db import transaction
from django.test import Client
from django.urls import reverse

from tequio.consultations.proposals import queries as proposals
from tequio.consultations.tests import worlds_proposals as calls
from tequio.gatherings.registration import actions as registration
from tequio.gatherings.tables.queries import hear_gathering
from tequio.gatherings.tests import worlds as gatherings
from tequio.gatherings.tests import worlds_forum as forums
from tequio.kit import clock
from tequio.people import tasks
from tequio.people.models import SensitiveCount
from tequio.people.sealing import unseal
from tequio.people.tests import worlds
from tequio.questionnaires.tests import worlds_answering as surveys
from tequio.sendings.tests.forms import NAVIGATION, look_at
from tests.browser import Visit, axe
from tests.dumping import dump_database
from tests.refusals import refused

pytestmark = pytest.mark.postgres

HIV, OLDER = "people-living-with-hiv", "older-persons"
ANA = {"name": "Ana Núñez", "email": "ana@correo.example", "sex": "women"}
NO_CONSENT = "Marca esta casilla para dar el consentimiento"
Door = Callable[[SimpleNamespace, datetime, bool], SimpleNamespace]


def agree(*groups: str, prefix: str = "") -> dict[str, Any]:
    return {f"{prefix}sensitive_groups": list(groups), f"{prefix}sensitive_consent": "on"}


def lead(who: Any, path: str, typed: dict[str, Any], prefix: str = "", to: str = "") -> SimpleNamespace:
    """Return a form as somebody who is signed in sees and sends it."""
    client = forums.browser(who)
    shown = client.get(path).text

    def send(more: dict[str, Any]) -> Any:
        page = client.post(to or path, look_at(client, path) | typed | more, headers=NAVIGATION)
        while "Location" in page:
            page = client.get(page["Location"], headers=NAVIGATION)
        return page

    return SimpleNamespace(shown=shown, send=send, prefix=prefix, typed=typed)


def register(world: SimpleNamespace, at: datetime, is_on: bool) -> SimpleNamespace:
    seating = forums.offer(world, forums.forum(world, at), at, **{"asks_groups": True} if is_on else {})
    return lead(world.citizen, seating.gathering.address("register"), ANA)


def walk_in(world: SimpleNamespace, at: datetime, is_on: bool) -> SimpleNamespace:
    seating = forums.offer(world, forums.forum(world, at), at, **{"asks_groups": True} if is_on else {})
    return lead(world.coordination, seating.gathering.address("walk_in"), {"name": ANA["name"]})


def answer(world: SimpleNamespace, at: datetime, is_on: bool) -> SimpleNamespace:
    version = surveys.open_survey(
        world, at, naming="named", asks_profile=True, **{"asks_groups": True} if is_on else {}
    )
    typed = {"park": "no", "wish": "Más luz", "about.you-name": ANA["name"], "send": "1"}
    return lead(world.citizen, surveys.begin(Client(), version), typed, "about.you-")


def type_sheet(world: SimpleNamespace, at: datetime, is_on: bool) -> SimpleNamespace:
    version = surveys.open_survey(world, at, naming="named", **{"asks_groups": True} if is_on else {})
    typed = {"park": "no", "about.you-name": ANA["name"]}
    return lead(world.coordination, surveys.address_of(version, "paper"), typed, "about.you-")


def propose(world: SimpleNamespace, at: datetime, is_on: bool) -> SimpleNamespace:
    call = calls.open_call(world, at, **{"asks_groups": True} if is_on else {})
    return lead(world.citizen, call.address("propose") + "?que=Luz", ANA | {"title": "Más luz"})


def type_proposal(world: SimpleNamespace, at: datetime, is_on: bool) -> SimpleNamespace:
    call = calls.open_call(world, at, **{"asks_groups": True} if is_on else {})
    return lead(world.coordination, call.address("enter_proposal"), ANA | {"title": "Más luz", "origin": "paper"})


def support(world: SimpleNamespace, at: datetime, is_on: bool) -> SimpleNamespace:
    made = calls.propose(calls.open_call(world, at, **{"asks_groups": True} if is_on else {}), at)[0]
    to = reverse("consultations:support_proposal", args=["nl", made.public_id])
    return lead(world.citizen, made.get_absolute_url(), {}, to=to)


every_form = pytest.mark.parametrize("door", [register, walk_in, answer, type_sheet, propose, type_proposal, support])


@pytest.fixture
def world(db: None, at: datetime) -> Any:
    with clock.frozen(at):
        yield worlds.nuevo_leon(at)


def read_columns() -> dict[str, list[str]]:
    """Return every column of every table, in the order of the rows. Each key of the sessions counts as a column."""
    found = {
        f"{model._meta.label}.{field.attname}": [str(one) for one in rows.values_list(field.attname, flat=True)]
        for model in apps.get_models(include_auto_created=True)
        if (rows := model._base_manager.order_by("pk")).exists()
        for field in model._meta.concrete_fields
    }
    del found["sessions.Session.session_data"]  # signed with the second in which it was written
    sessions = [one.get_decoded() for one in Session.objects.order_by("pk")]
    found |= {f"session.{key}": [str(one.get(key)) for one in sessions] for key in set().union(*sessions)}
    return found | {"what sessions remember": [one.get("last_form", {}).get("typed", "") for one in sessions]}


@every_form
def test_is_not_asked_unless_switched_on(world: SimpleNamespace, at: datetime, door: Door) -> None:
    form = door(world, at, False)

    assert form.send(agree(HIV, prefix=form.prefix)).status_code == 200
    assert "con VIH" not in form.shown
    assert not SensitiveCount.objects.exists()


@every_form
def test_is_refused_without_consent_and_nothing_typed_is_lost(world: SimpleNamespace, at: datetime, door: Door) -> None:
    form = door(world, at, True)
    before = list(SensitiveCount.objects.values())

    page = form.send({f"{form.prefix}sensitive_groups": [HIV]}).text

    box = form.shown.partition(f'name="{form.prefix}sensitive_consent"')[2].partition(">")[0]
    assert box
    assert f'<label for="id_{form.prefix}sensitive_consent" class="choice">' in form.shown
    assert "checked" not in box
    assert NO_CONSENT in page.partition(f'id="id_{form.prefix}sensitive_consent_error"')[2][:900]
    assert "checked" in page.partition(f'value="{HIV}"')[2].partition(">")[0]
    assert (ANA["name"] in page) is (ANA["name"] in form.typed.values())
    assert list(SensitiveCount.objects.values()) == before


@every_form
def test_no_column_tells_what_the_only_person_said(world: SimpleNamespace, at: datetime, door: Door) -> None:
    """A column that differs with her answer must differ as well between two tries with one answer: it is drawn."""
    form, known = door(world, at, True), dump_database().count(HIV)

    def try_out(said: dict[str, Any]) -> dict[str, list[str]]:
        with transaction.atomic():
            before = list(SensitiveCount.objects.values())
            assert form.send(said).status_code == 200
            assert list(SensitiveCount.objects.values()) != before
            assert dump_database().count(HIV) == known
            columns = read_columns()
            transaction.set_rollback(True)
        return columns

    told, again, silent = (try_out(one) for one in (*[agree(HIV, prefix=form.prefix)] * 2, {}))

    assert {name: len(rows) for name, rows in told.items()} == {name: len(rows) for name, rows in silent.items()}
    assert {name for name in told if told[name] == again[name] != silent[name]} == set()
    assert any(told["what sessions remember"]) is (door is not answer)  # a form that saves itself leaves none
    assert told["what sessions remember"] == silent["what sessions remember"]
    assert len(told["people.SensitiveCount.batch"][0]) == len(silent["people.SensitiveCount.batch"][0]) > 0
    assert (told["people.SensitiveCount.counts"], told["people.SensitiveCount.people"]) == (["{}"], ["0"])


def test_an_event_counts_whole_batches_of_whoever_was_asked_until_its_report(world: Any, at: datetime) -> None:
    met, by = forums.forum(world, at), {"actor": world.coordination, "at": at}
    terms = {"places": 30, "closes_on": met.on, "keep_days": 30}
    coordination = forums.browser(world.coordination)
    coordination.post(met.address("seating"), terms)
    assert "con VIH" not in Client().get(met.address("register")).text
    coordination.post(met.address("seating"), terms | {"asks_groups": "on"})
    seating = forums.offer(world, met, at, **terms)
    with refused("Tick this box", "sensitive_consent"):
        forums.register(seating, at, 0, sensitive_groups=[HIV])
    gone, *_absent = (forums.register(seating, at, n, **agree(OLDER, *[HIV] * (n < 2)))[0] for n in range(6))
    registration.cancel_registration(registration=gone, has_link=True, **by)
    forums.walk_in(world, seating, at, 9, sex="men")
    forums.walk_in(world, seating, at, 3, **agree(OLDER))
    assert hear_gathering(met) is None

    met = gatherings.report(met, world, at)
    forums.walk_in(world, seating, at, 5, **agree(OLDER))

    side = hear_gathering(met).balance.sides[-1]
    assert (side.asked, {one.code: one.count for one in side.shares if one.count}) == (15, {OLDER: 6})
    assert "Porcentajes de 15 personas a quienes se preguntó" in Client().get(met.get_absolute_url()).text
    for days, is_waiting in ((30, True), (31, False)):
        with clock.frozen(at + timedelta(days=days)):
            tasks.forget_what_ended.call()
        kept = SensitiveCount.objects.get()
        assert (bool(kept.batch), kept.counts) == (is_waiting, {OLDER: 6, HIV: 2})


def test_what_everybody_said_is_not_told_and_a_supporter_counts_once(world: Any, at: datetime) -> None:
    call = calls.open_call(world, at, asks_groups=True)
    first, second = (calls.propose(call, at, profile=agree(HIV))[0] for _each in range(2))
    calls.support(first, range(8), at, profile=agree(HIV, OLDER))
    calls.support(second, range(8), at, profile=agree(HIV, OLDER))
    assert SensitiveCount.objects.get().counts == {HIV: 10, OLDER: 8}
    assert {one.code: one.count for one in proposals.weigh_participants(call).sides[-1].shares}[HIV] is None

    calls.support(first, range(8, 18), at)
    side = proposals.weigh_participants(call).sides[-1]
    assert (side.asked, side.is_rounded, {one.code: one.count for one in side.shares}[HIV]) == (20, True, 10)
    client, to = forums.browser(world.citizen), reverse("consultations:support_proposal", args=["nl", first.public_id])
    client.post(to)
    assert "con VIH" not in client.get(second.get_absolute_url()).text


def test_a_batch_whose_key_was_lost_is_left_out(world: Any, at: datetime, settings: Any) -> None:
    seating = forums.offer(world, forums.forum(world, at), at, asks_groups=True)
    forums.walk_in(world, seating, at, 3, **agree(HIV))
    settings.SECRET_KEY = "another"
    forums.walk_in(world, seating, at, 5, **agree(OLDER))

    assert list(SensitiveCount.objects.values_list("people", "counts")) == [(5, {OLDER: 5})]


def test_a_need_of_support_reaches_the_organiser_only_with_consent(world: Any, at: datetime) -> None:
    seating = forums.offer(world, forums.forum(world, at), at)
    path, client, typed = seating.gathering.address("register"), Client(), ANA | {"needs": "Rampa\r\nancha"}

    page = client.post(path, typed).text
    assert (NO_CONSENT in page, "ancha" in page, seating.registrations.exists()) == (True, True, False)
    ticket = client.post(path, typed | {"needs_consent": "on"})["Location"]
    assert "ancha" in forums.browser(world.coordination).get(seating.gathering.address("door")).text

    assert client.post(f"{ticket}corregir/", typed | {"name": "Ana Ruiz"}).status_code == 302
    assert NO_CONSENT in client.post(f"{ticket}corregir/", typed | {"needs": "Intérprete"}).text
    client.post(ticket)
    assert "ancha" not in dump_database()


@pytest.mark.browser
@pytest.mark.django_db(transaction=True)
def test_the_script_keeps_nothing_of_it_and_sends_it_once(visit: Visit, at: datetime) -> None:
    version = surveys.open_survey(worlds.nuevo_leon(at), at, asks_groups=True)
    page = visit(surveys.begin(Client(), version))
    page.check(f"[value={HIV}]")
    with page.expect_request(lambda one: one.method == "POST") as saving:
        page.check("[name=park][value=no]")
    assert HIV not in (saving.value.post_data or "") + page.evaluate("JSON.stringify(localStorage)")

    page.click("[name=send]")
    page.wait_for_selector("#errors")
    assert (page.is_checked(f"[value={HIV}]"), axe(page)) == (True, [])
    page.check("[name$=sensitive_consent]")
    page.click("[name=send]")
    page.wait_for_selector("[data-answered]", state="attached")
    assert json.loads(unseal(SensitiveCount.objects.get().batch))[HIV] == "0001"
