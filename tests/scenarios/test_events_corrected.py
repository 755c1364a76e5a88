"""The monitor accuses nobody for a cancellation that was taken back or a lesson corrected, and sees both undone."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from django.core.cache import caches

from tequio.gatherings import actions
from tequio.gatherings.models import Gathering, Lesson
from tequio.gatherings.tests import worlds
from tequio.gatherings.tests.worlds_forum import forum
from tequio.record import keeper
from tests.scenarios.test_said_otherwise import MONDAY, look, named, served, world

__all__ = ["served", "world"]
pytestmark = pytest.mark.slow


def test_corrections_of_events_and_lessons_are_held_against_the_record(world: SimpleNamespace) -> None:
    by, met = {"actor": world.coordination, "at": MONDAY}, forum(world, MONDAY, days=3)
    actions.WORKFLOW.withdraw(item=met, reason="No hay sala.", **by)
    actions.WORKFLOW.restore(item=met, reason="Ya hay sala.", **by)
    said = {"kind": "learning", "text": "Medir los posos.", "source": "Cierre"}
    alone = actions.add_lesson(jurisdiction=world.jurisdiction, values=said, **by)
    actions.correct_lesson(lesson=alone, values=said | {"kind": "challenge", "text": "Medir."}, reason="Errata.", **by)
    task = worlds.report(forum(world, MONDAY), world, MONDAY).lessons.filter(kind="recommendation")[0]
    actions.assign_recommendation(lesson=task, owner=world.institutions.culture, due_on=None, **by)
    actions.settle_recommendation(lesson=task, outcome="Medimos 3.", **by)
    actions.correct_lesson(lesson=task, values={"outcome": "Medimos 30."}, reason="Eran más.", **by)
    keeper.settle(at=MONDAY)
    found = look(world)
    assert (found.exit_code, named(found)) == (0, []), found.lines()

    Gathering.objects.filter(pk=met.pk).update(state="cancelled", changes=[])
    Lesson.objects.filter(pk=alone.pk).update(text=said["text"])
    Lesson.objects.filter(pk=task.pk).update(outcome="Medimos 3.")
    for one in caches.all():
        one.clear()

    accused = str(named(look(world)))
    assert all(one.urn in accused for one in (met, alone, task))
    assert "cancellations" in accused


def test_no_earlier_change_of_an_event_can_be_dropped_or_reworded(world: SimpleNamespace) -> None:
    by, events = {"actor": world.coordination, "at": MONDAY}, [forum(world, MONDAY, days=3) for _each in range(3)]
    for met in events:
        for turn in "12":
            actions.WORKFLOW.change(item=met, values={"venue": f"Sala {turn}"}, reason=f"Sala {turn}.", **by)
            actions.WORKFLOW.withdraw(item=met, reason=f"Ida {turn}.", **by)
            actions.WORKFLOW.restore(item=met, reason=f"Vuelta {turn}.", **by)
        met.refresh_from_db()
    keeper.settle(at=MONDAY)
    assert named(look(world)) == []

    del events[0].changes[0]
    events[1].changes[1]["cancelled_for"] = events[2].changes[1]["why"] = "Otra."
    Gathering.objects.bulk_update(events, ["changes"])
    for one in caches.all():
        one.clear()

    accused = str(named(look(world)))
    assert [one for one in events if one.urn not in accused] == []
