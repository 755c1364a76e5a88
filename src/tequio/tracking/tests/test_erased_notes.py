"""The note of a report is erased by law, through its entry of the record."""

from __future__ import annotations

import json
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse

from tequio.kit.actor import SYSTEM
from tequio.people.actions import erase_entry
from tequio.record.queries import beside, entries_of
from tequio.tracking.models import Standing, StatusChange
from tequio.tracking.tests import worlds
from tests.personal_rows import find_words
from tests.refusals import denied, refused

pytestmark = pytest.mark.postgres
NOTE = "Llamar a Zenaida."


def report_note(story, at, note=NOTE):
    leaf = story.lab.milestones.first()
    worlds.report(leaf, "stuck", story.liaison, at, note)
    return leaf, entries_of(story.lab.urn).latest("seq")


def test_the_coordination_erases_it_from_the_page_of_its_entry(story, that_day, client_of):
    leaf, entry = report_note(story, that_day)
    page, address = (reverse(name, args=[entry.event_id]) for name in ("record:entry", "people:erase-entry"))
    coordination = client_of(story.coordination)
    assert (address in coordination.get(page).text, address in Client().get(page).text) == (True, False)
    assert NOTE in coordination.get(address).text
    assert NOTE in Client().get(leaf.get_absolute_url()).text
    with denied("coordination"):
        erase_entry(event_id=entry.event_id, basis="asked", actor=story.liaison, at=that_day)

    coordination.post(address, {"name": "note", "basis": "asked", "sure": "1"})

    assert (find_words("Zenaida"), NOTE in Client().get(leaf.get_absolute_url()).text) == ([], False)
    assert worlds.standing(leaf).status == "stuck"
    with refused("Nothing of this is left", "name"):
        erase_entry(event_id=entry.event_id, basis="asked", actor=SYSTEM, at=that_day)


def test_a_later_note_stays_and_a_restore_erases_the_earlier_again(story, that_day):
    leaf, entry = report_note(story, that_day)
    change = StatusChange.objects.get(note=NOTE)
    report_note(story, that_day + timedelta(minutes=1), "Falta el dictamen.")
    assert erase_entry(event_id=entry.event_id, basis="asked", actor=SYSTEM, at=that_day) == ("note",)
    change.save()

    erasure = entries_of(story.lab.urn).latest("seq")
    beside.returned.ask(erasure.type, json.loads(bytes(erasure.entry)))

    assert (find_words("Zenaida"), Standing.objects.get(milestone=leaf).note) == ([], "Falta el dictamen.")


def test_whoever_reported_finds_her_note_in_her_own_data_and_nobody_else_does(story, that_day, client_of):
    report_note(story, that_day)

    people = (story.liaison, story.other_liaison, story.citizen)
    told = [json.loads(client_of(one).post(reverse("people:export-account")).getvalue())["items"] for one in people]

    assert [NOTE in str(one) for one in told] == [True, False, False]
