"""Gatherings, their tables and their lists say why they refuse something."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta
from functools import partial
from typing import Any

import pytest
from django.urls import reverse

from tequio.gatherings import actions
from tequio.gatherings.registration import actions as registration
from tequio.gatherings.tables import actions as tables
from tequio.gatherings.tests import worlds
from tequio.gatherings.tests.worlds_forum import browser, forum, offer, register, table
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.people.actions import add_institution, create_jurisdiction
from tequio.people.tests import worlds as people
from tests.refusals import assert_barred, denied, refused

DAY = timedelta(days=1)


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[Any]:
    world = people.nuevo_leon(at)
    world.by = {"actor": world.coordination, "at": at}
    with clock.frozen(at):
        yield world


@pytest.fixture
def foreign(world: Any, at: datetime) -> Any:
    """An institution of another place."""
    place = create_jurisdiction(
        name="Otro", slug="otro", level="state", time_zone="America/Merida", actor=SYSTEM, at=at
    )
    return add_institution(jurisdiction=place, name="Archivo", sector="government", actor=SYSTEM, at=at)


def test_a_gathering_says_what_it_is_when_and_who_of_this_place_calls(world: Any, foreign: Any, at: datetime) -> None:
    for field, wrong, words in (
        ("on", None, "Write the day"),
        ("title", " ", "Write a title"),
        ("kind", "party", "what people met for"),
        ("presence", "by-post", "how people take part"),
        ("convener", foreign, "from this government's directory"),
    ):
        with refused(words, field):
            worlds.session(world, at, **{field: wrong})


def test_an_address_on_the_web_is_not_enough_for_those_who_come_in_person(world: Any, at: datetime) -> None:
    draft = partial(worlds.session, world, at, venue="", url="https://example.org/sala")
    with refused("take part in person", "venue"):
        actions.WORKFLOW.publish(item=draft(presence="both"), **world.by)
    assert actions.WORKFLOW.publish(item=draft(presence="remote"), **world.by).is_public


def test_a_report_is_whole_and_never_of_the_future(world: Any, at: datetime) -> None:
    met = forum(world, at)
    for part, row, words in (
        ("attendance", {"sector": "government", "women": -1}, "with whole numbers"),
        ("attendance", {"sector": "government", "women": 100_001}, "with whole numbers"),
        ("attendance", {"sector": "nobody", "women": 1}, "with whole numbers"),
        ("lessons", {"text": "Faltó tiempo."}, "of each lesson what it is"),
        ("tasks", {"text": "Enviar la minuta."}, "who has to see to each task"),
    ):
        with refused(words):
            worlds.report(met, world, at, **{part: [row]})
    met = worlds.report(met, world, at)
    with refused("cannot be in the future", "on"):
        actions.WORKFLOW.change(item=met, values={"on": met.on + DAY}, revision=met.revision, **world.by)


def test_a_recommendation_has_its_words_an_owner_here_and_an_outcome(world: Any, foreign: Any) -> None:
    said = {"kind": "recommendation", "text": "Avisar antes.", "source": "Informe anual"}
    add = partial(actions.add_lesson, jurisdiction=world.jurisdiction, **world.by)
    for field, words in (("kind", "what it is"), ("text", "Write something"), ("source", "Write something")):
        with refused(words, field):
            add(values=said | {field: " "})
    assign = partial(actions.assign_recommendation, lesson=add(values=said), due_on=None, **world.by)
    with refused("from this government's directory", "owner"):
        assign(owner=foreign)
    with refused("Say what was done", "outcome"):
        actions.settle_recommendation(lesson=assign(owner=world.institutions.culture), outcome=" ", **world.by)


def test_a_table_needs_a_theme_room_and_a_public_gathering(
    world: Any, at: datetime, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("tequio.gatherings.tables.checks.MOST_TABLES", 1)
    add = partial(tables.add_table, gathering=worlds.session(world, at), **world.by)
    for theme, words in ((" ", "Write something"), ("a" * 251, "to 250 characters")):
        with refused(words, "theme"):
            add(values={"theme": theme})
    made = add(values={"theme": "a" * 250})
    with refused("at most 1 tables"):
        add(values={"theme": "Agua"})
    here = [world.jurisdiction.slug, made.gathering.public_id]
    assert_barred(world.coordination, reverse("gatherings:add_table", args=here), "at most 1 tables")
    shown = browser(world.coordination).get(made.gathering.get_absolute_url()).text
    assert (made.gathering.address("add_table") in shown, "1 mesas" in shown) == (False, True)
    with denied("Announce or report the event first"):
        tables.publish_table(table=made, **world.by)
    tables.remove_table(table=made, **world.by)
    with refused("was removed"):
        tables.remove_table(table=made, **world.by)


def test_registration_needs_an_exact_day_and_time_to_register(world: Any, at: datetime) -> None:
    some_month = actions.WORKFLOW.publish(item=worlds.session(world, at), **world.by)
    with denied("exact day first"):
        offer(world, some_month, at)
    met, staff = forum(world, at), browser(world.coordination)
    with refused("nobody could register", "closes_on"):
        offer(world, met, at, closes_on=met.on - DAY)
    assert [staff.get(met.address(page)).status_code for page in ("register", "door_csv")] == [404, 404]


def test_a_registration_fits_in_the_list(
    world: Any, foreign: Any, at: datetime, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("tequio.gatherings.registration.actions._listing.MOST_REGISTRATIONS", 1)
    seating = offer(world, forum(world, at), at)
    for field, wrong, words in (
        ("name", "a" * 121, "to 120 characters"),
        ("needs", "a" * 501, "to 500 characters"),
        ("other_institution", "a" * 201, "to 200 characters"),
        ("institution", foreign, "from this government's directory"),
        ("table", table(world, forum(world, at), at, "Agua"), "this event's tables"),
        ("email", " ", "Write something"),
    ):
        with refused(words, field):
            register(seating, at, 1, **{field: wrong})
    register(seating, at, 1, name="a" * 120, needs="a" * 500, other_institution="a" * 200)
    with refused("The list is full"):
        register(seating, at, 2)


def test_nobody_arrives_at_an_unknown_table_or_after_cancelling(world: Any, at: datetime) -> None:
    met = forum(world, at)
    person, _token = register(offer(world, met, at), at, 1)
    address = reverse("gatherings:check_in", args=["nl", met.public_id, person.public_id])
    assert (
        "Elige una mesa de este encuentro"
        in browser(world.coordination).post(address, {"table": "0"}, follow=True).text
    )
    registration.cancel_registration(registration=person, **world.by)
    with refused("cancelled or erased"):
        registration.check_in(registration=person, table=None, **world.by)


def test_a_list_whose_names_were_erased_stays_as_it_is(world: Any, at: datetime) -> None:
    met = forum(world, at)
    erase = partial(registration.erase_names, seating=offer(world, met, at), actor=world.coordination, at=at + DAY)
    erase()
    with denied("erased already"):
        erase()
    with refused("erased already"):
        offer(world, met, at + DAY, places=6)


def test_the_question_about_another_date_says_once_who_is_told(world: Any, at: datetime, monkeypatch: Any) -> None:
    met, client = forum(world, at), browser(world.coordination)
    monkeypatch.setattr("tequio.gatherings.queries.count_audience", lambda _met: 3)
    address = reverse("gatherings:edit", args=[world.jurisdiction.slug, met.public_id])
    said = {"kind": met.kind, "title": met.title, "revision": met.revision, "reason": "Llueve."}
    with clock.frozen(at):
        pages = client.get(address), client.post(address, said | {"on": f"{met.on + timedelta(days=9):%d/%m/%Y}"})
    assert [one.text.count("Se avisará por correo a 3") for one in pages] == [1, 1]
