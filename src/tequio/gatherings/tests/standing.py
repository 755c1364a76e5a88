"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.gatherings import actions
from tequio.gatherings.tables.actions import add_table
from tequio.gatherings.tests import worlds, worlds_forum


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a gathering in draft, one that was announced, and one that was reported, with a task that came of it."""
    by = {"actor": world.coordination, "at": at}
    day: dict[str, Any] = {"on": at.date() - timedelta(days=3), "precision": "day"}
    world.gathering_draft = worlds.session(world, at, **day)
    world.gathering = worlds.report(worlds.session(world, at, **day), world, at)
    world.gathering_announced = actions.WORKFLOW.publish(item=worlds.session(world, at, **day), **by)
    world.lesson = world.gathering.lessons.filter(kind="recommendation").first()
    actions.assign_recommendation(lesson=world.lesson, owner=world.institutions.culture, due_on=None, **by)
    said = {"kind": "learning", "text": "Medir antes.", "source": "Cierre del plan"}
    world.lesson_alone = actions.add_lesson(jurisdiction=world.jurisdiction, values=said, **by)
    called = actions.WORKFLOW.publish(item=worlds.session(world, at, **day), **by)
    world.gathering_cancelled = actions.WORKFLOW.withdraw(item=called, reason="No hay sala.", **by)
    _build_forums(world, at)


def _build_forums(world: SimpleNamespace, at: datetime) -> None:
    """Add a forum of today with its tables and its list, and one of yesterday whose names can be erased."""
    world.forum = met = worlds_forum.forum(world, at)
    world.work_table = worlds_forum.table(world, met, at, "Agua", inputs="Los aforos", wording="Medir cada pozo.")
    world.work_table_draft = add_table(gathering=met, values={"theme": "Sin publicar"}, actor=world.coordination, at=at)
    seating = worlds_forum.offer(world, met, at)
    world.registered, world.ticket_token = worlds_forum.register(seating, at, 1, table=world.work_table, needs="Rampa")
    world.registered_twice, _token = worlds_forum.register(seating, at, 1, name="Vesina 1")
    world.forum_past = worlds_forum.forum(world, at, days=-1, title="Foro de ayer")
    worlds_forum.offer(world, world.forum_past, at)
