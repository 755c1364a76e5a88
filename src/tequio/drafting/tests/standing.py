"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.drafting import actions, queries
from tequio.drafting.exercises.actions import save_solutions
from tequio.drafting.exercises.queries import exercises_of
from tequio.drafting.tests import worlds, worlds_margins


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a private document, and a guide under public review that has two drafts."""
    world.document_private = worlds.written(world, at, title="Lineamientos en preparación", kind="guidelines")
    world.guide = worlds.in_review(world, at, commitment=world.lab, aliases=["Cuaderno de trabajo"])
    by: dict[str, Any] = {"document": world.guide, "actor": world.coordination, "at": at}
    actions.change_phase(phase="review", closes_on=at.date() + timedelta(days=300), **by)
    world.guide = actions.shorten_phase(closes_on=at.date() + timedelta(days=20), reason="Se erró el mes.", **by)
    world.document_draft = worlds.reissue(world, world.guide, at)
    answers = {one.anchor: "¿Cuándo abre la convocatoria?" for one in exercises_of(world.document_draft)}
    save_solutions(draft=world.document_draft, answers=answers, actor=world.liaison, at=at)
    world.document_copy = queries.working_copy(world.guide)
    world.document_line = queries.lines_of(world.document_draft)[1]
    world.document_details = queries.write_details(world.guide)[1]
    world.quoting = worlds_margins.comment(world.guide, at, quote="un tema")
    worlds_margins.add_focus_groups(world, at)
