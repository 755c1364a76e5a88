"""Whoever got word of a workshop is told once when it moves, is cancelled, or takes place after all."""

from __future__ import annotations

import re
from datetime import timedelta

import pytest
from lxml import html

from tequio.gatherings import actions as gatherings
from tequio.gatherings.registration import actions as door
from tequio.gatherings.tests.worlds_forum import browser, offer, register
from tequio.kit import clock
from tequio.kit.canonical import hash_text
from tequio.record import queries as record
from tequio.training.invitations import actions
from tequio.training.invitations.queries import Mapped
from tequio.training.tests import worlds
from tequio.training.tests.worlds_classroom import read_letters
from tests.refusals import refused

pytestmark = [pytest.mark.slow, pytest.mark.postgres]
TOLD = [*(f"{one}@nl.example" for one in "ab"), *(f"vecina{n}@nl.example" for n in range(6))]


@pytest.fixture
def world(db, at):
    """Five have a place, one waits; of four invited, one registered and one declined; one was only listed."""
    with clock.frozen(at):
        world = worlds.nuevo_leon(at)
        world.by, world.met = {"actor": world.coordination, "at": at}, worlds.announced(world, at, 8).gathering
        world.list = offer(world, world.met, at)
        people = [Mapped(f"{one}@nl.example") for one in ("a", "b", "no", "vecina0", "later")]
        actions.map_people(seating=world.list, people=people[:4], **world.by)
        actions.send_invitations(seating=world.list, **world.by)
        actions.map_people(seating=world.list, people=people[4:], **world.by)
        actions.erase_invitees(seating=world.list, declining=[world.list.invitees.all()[2]], **world.by)
        world.people = [register(world.list, at, n)[0] for n in range(6)]
        world.browser = browser(world.coordination)
        read_letters("")
        yield world


def read_calendar(text):
    return re.findall(r"^(?:SEQUENCE|STATUS):(\w+)", text, re.MULTILINE)


def test_a_move_is_asked_first_in_words_and_told_to_everybody_once(world):
    url, typed = world.met.address("training:edit"), {"on": "07/12/2023", "reason": "Cambió la sede."}
    asked = worlds.send_form(world.browser, url, **typed)
    assert "Nueva fecha: 7 de diciembre de 2023. Se avisará por correo a 8 personas" in asked.text
    assert "Antes de seguir" not in asked.text  # which would say it again, or the opposite of a day that has passed
    assert read_letters("") == []
    (form,) = html.fromstring(asked.text).xpath("//main//form")
    sent = dict(form.form_values()) | {form.xpath(".//input[starts-with(@name, 'sure_')]/@name")[0]: "on"}
    assert "Nueva fecha: 12 de julio" in world.browser.post(url, sent | {"on": "12/07/2023"}).text

    page = world.browser.post(url, sent, follow=True).text

    assert "Antes decía: 20 de junio de 2023" in page
    letters = read_letters("")
    assert [one.to[0] for one in letters] == TOLD
    assert all("> Cambió la sede." in one.body and "7 de diciembre" in one.body for one in letters)


def test_a_cancellation_is_taken_back_in_the_open_and_calendars_follow(world):
    met, calendar = world.met, world.met.address("calendar")
    assert "a 8 personas" in world.browser.get(met.address("cancel")).text
    page = worlds.send_form(world.browser, met.address("cancel"), reason="No hay sala.")
    assert met.address("announce") in page.text
    assert "No se realizará" in page.text
    letters = read_letters("Se canceló")
    assert [one.to[0] for one in letters] == TOLD
    assert ("No hay sala." in letters[0].body, "/inscripcion/" in letters[0].body) == (True, False)
    assert read_calendar(world.browser.get(calendar).text) == ["1", "CANCELLED"]
    door.cancel_registration(registration=world.people[4], **world.by)
    assert "a 7 personas" in world.browser.get(met.address("announce")).text

    page = worlds.send_form(world.browser, met.address("announce"), reason="Ya hay sala.")

    assert all(said in page.text for said in ("Se había cancelado («No hay sala.»)", "Ya hay sala."))
    last = record.feed().filter(subject=met.urn)[0].stated
    assert (last.type, last.data["why"]) == ("gatherings.gathering-restored", hash_text("Ya hay sala."))
    letters = read_letters("")
    assert [one.to[0] for one in letters] == TOLD[:6] + TOLD[7:]
    assert all("sí se hará" in one.subject for one in letters)
    assert "/inscripcion/" in letters[0].body
    # Who waited has the place that was given up meanwhile.
    sent = letters[-1].alternatives[-1].content
    assert read_calendar(sent) == read_calendar(world.browser.get(calendar).text) == ["2", "CONFIRMED"]
    gatherings.WORKFLOW.restore(item=met, reason="Otra vez.", **world.by)
    assert read_letters("") == []


def test_one_that_is_put_off_within_this_month_is_told_and_leaves_calendars(world, at):
    values = {"on": at.date().replace(day=1), "precision": "month"}
    gatherings.WORKFLOW.change(item=world.met, values=values, revision=0, reason="Sin día.", **world.by)
    letters = read_letters("")
    assert (len(letters), read_calendar(letters[2].alternatives[-1].content)) == (8, ["1", "CANCELLED"])


def test_a_list_that_was_erased_while_cancelled_begins_anew(world, at):
    gatherings.WORKFLOW.withdraw(item=world.met, reason="No hay sala.", **world.by)
    door.erase_names(seating=world.list, **world.by)
    with refused("", "reason"):
        gatherings.WORKFLOW.restore(item=world.met, reason=" ", **world.by)
    gatherings.WORKFLOW.restore(item=world.met, reason="Ya hay sala.", **world.by)
    with clock.frozen(at + timedelta(days=9)):
        assert world.met.address("seating") not in browser(world.coordination).get(world.met.get_absolute_url()).text

    assert register(offer(world, world.met, at), at, 9)[0].standing == "placed"
    assert world.list.registrations.count() == 1
