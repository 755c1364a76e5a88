"""An answer that names a person is erased by law, also once her question is gone."""

from __future__ import annotations

import json
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse

from tequio.contributions import actions
from tequio.contributions.models import Answer
from tequio.contributions.tests import worlds
from tequio.jobs import worker
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.people.actions import erase_entry
from tequio.people.rights.queries import write_token
from tequio.record.queries import beside, entries_of
from tests.personal_rows import find_words
from tests.refusals import denied, refused

pytestmark = [pytest.mark.django_db, pytest.mark.postgres]
NAMED = "Estimada Zenaida: sale en agosto."


def answer(world, at, text=NAMED, asked=None):
    asked, token = (asked, "") if asked else worlds.ask(world, world.lab, at)
    worlds.answer(asked, world.liaison, at, text=text)
    return asked, token, entries_of(asked.thread.subject).first()


def sign_in(actor):
    client = Client()
    client.force_login(actor.user)
    return client


def test_the_coordination_erases_it_from_the_page_of_the_erased_question(at):
    world = worlds.nuevo_leon(at)
    asked, token, entry = answer(world, at)
    actions.erase_contribution(contribution=asked, token=token, keeps_text=False, actor=worlds.STRANGER, at=at)
    worker.drain()
    page, address = asked.get_absolute_url(), reverse("people:erase-entry", args=[entry.event_id])
    coordination = sign_in(world.coordination)
    assert [address in one.get(page).text for one in (coordination, sign_in(world.liaison))] == [True, False]
    question = coordination.get(address).text
    assert (NAMED in question, "El texto completo" in question, "Lo que respondieron" in question) == (
        True,
        True,
        False,
    )
    with denied("coordination"):
        erase_entry(event_id=entry.event_id, basis="asked", actor=world.liaison, at=at)

    coordination.post(address, {"name": "answer", "basis": "asked", "sure": "1"})
    worker.drain()

    assert find_words("Zenaida") == []
    assert "El texto de esta respuesta se borró." in Client().get(page).text
    assert address not in coordination.get(page).text
    with refused("Nothing of this is left", "name"):
        erase_entry(event_id=entry.event_id, basis="asked", actor=SYSTEM, at=at)


def test_its_copies_go_a_correction_stays_and_a_restore_erases_it_again(at):
    world = worlds.nuevo_leon(at)
    asked, _token, entry = answer(world, at)
    answer(world, at, asked=worlds.ask(world, world.lab, at, text="¿Y cuándo sale?")[0])
    answer(world, at + timedelta(minutes=1), "Sale en agosto.", asked)
    before, texts = list(Answer.objects.all()), Answer.objects.order_by("pk").values_list("text", flat=True)

    assert erase_entry(event_id=entry.event_id, basis="asked", actor=SYSTEM, at=at) == ("answer",)

    assert list(texts.all()) == ["", "", "Sale en agosto."]
    Answer.objects.bulk_update(before, ["text"])
    erasure = entries_of(asked.thread.subject).first()
    beside.returned.ask(erasure.type, json.loads(bytes(erasure.entry)))
    assert list(texts.all()) == ["", "", "Sale en agosto."]


def test_she_is_told_what_stays_and_what_an_office_can_correct(at):
    world = worlds.nuevo_leon(at)
    asked, _token = worlds.ask(world, world.lab, at, email="zenaida@example.org")
    with clock.frozen(at):
        erasing, asking = (
            Client().get(reverse(name, args=[write_token(asked.email, at), f"contributions.{asked.pk}"]), follow=True)
            for name in ("people:erase_own_item", "people:correct_own_item")
        )

    assert "Lo que no se borra: El día en que llegó" in erasing.text
    assert "La oficina no puede cambiar tus palabras" in asking.text
    assert asked.get_absolute_url() in asking.text.partition("<textarea")[2].partition("</textarea>")[0]
