"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

from tequio.contributions import actions
from tequio.contributions.finds.actions import search_texts
from tequio.contributions.finds.models import Find
from tequio.contributions.finds.queries import CONTRIBUTIONS
from tequio.contributions.matrix import actions as matrix
from tequio.contributions.tests import worlds, worlds_matrix, worlds_workbooks
from tequio.kit.actor import SYSTEM

AFTER = ("plans", "tracking")
_DISPUTE = "Nadie contesta el 81 0000 0001."


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a question that was edited, one that was hidden, one about evidence, and the report of an error."""
    said = {"text": "¿Quién firma los convenios?", "email": "vecina@example.org"}
    world.asked, world.asked_token = worlds.ask(world, world.milestone, at, **said | {"text": "¿Quién frima?"})
    edited: dict[str, Any] = {
        "token": world.asked_token,
        "text": said["text"],
        "actor": worlds.STRANGER,
    }
    world.asked = actions.edit_contribution(contribution=world.asked, **edited, at=at)
    world.moderated, _token = worlds.ask(world, world.lab, at, **said)
    worlds.hide(world.moderated, world.coordination, at)
    world.disputed, _token = worlds.ask(world, world.accepted, at, kind="dispute", **said | {"text": _DISPUTE})
    search_texts(texts=CONTRIBUTIONS, actor=SYSTEM, at=at)
    world.find = Find.objects.get(table=CONTRIBUTIONS.table, row=world.disputed.pk)
    world.reported, world.reported_token = worlds.report(world, at, text="Un error.")
    worlds_matrix.stand(world, at)
    _speak_in_review(world, at)
    world.workbook = worlds_workbooks.brought(world.point.contribution.thread, world.coordination, at)


def _speak_in_review(world: SimpleNamespace, at: datetime) -> None:
    """Add the voice of an account, and what an office wrote down and became a commitment."""
    said = {"kind": "comment", "purpose": "review", "email": "vecina@example.org", "actor": world.citizen}
    world.voiced, world.voice_token = worlds.ask(world, world.reviewed, at, **said)
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    about = {"thing": world.reviewed.urn, "jurisdiction": world.jurisdiction, "channel": "table", "source": "Mesa 2"}
    entered, _token = actions.enter_contribution(**about, text="Que haya un laboratorio.", name="Vecina", **by)
    worlds.answer(entered, world.coordination, at)
    matrix.link_outcome(thread=entered.thread, points=list(entered.points.all()), outcome=world.reviewed.urn, **by)
