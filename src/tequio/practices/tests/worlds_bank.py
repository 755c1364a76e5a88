"""Practices of the bank for tests, built by calling actions."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

from tequio.people.queries import Visitor
from tequio.practices.bank import actions
from tequio.practices.bank.models import PracticeCopy, PracticeSheet

WORDS = {"title": "Cartelera abierta", "objective": "Que se sepa cuánto cuesta cada función.", "cost": "Nada más."}
PROACTIVE = {
    "kind": "proactive",
    "topic": "Teatro",
    "need": "Lo preguntan mucho.",
    "audience": "Compañías",
    "format": "Tabla",
}
ELSEWHERE = {
    "scope": "state",
    "relation": "replicates",
    "commitment_name": "Gasto abierto",
    "commitment_url": "https://plan.example/3",
}
COPY = {"organisation": "Casa del Teatro", "place": "Linares", "text": "Lo hicimos en papel."}


def draft(world: SimpleNamespace, at: datetime, kind: str = "open-government", **more: Any) -> PracticeSheet:
    """Let Culture's liaison write down a practice, whose messages she receives."""
    values = WORDS | {"institution": world.institutions.culture, "is_contact": True} | more
    return actions.draft_sheet(jurisdiction=world.jurisdiction, kind=kind, values=values, actor=world.liaison, at=at)


def published(world: SimpleNamespace, at: datetime, **more: Any) -> PracticeSheet:
    """The same, in the bank."""
    return actions.WORKFLOW.publish(item=draft(world, at, **more), actor=world.liaison, at=at)


def tell_copy(sheet: PracticeSheet, at: datetime, **more: Any) -> PracticeCopy:
    """Let a stranger say that a practice was copied."""
    return actions.tell_copy(sheet=sheet, at=at, **COPY | {"actor": Visitor()} | more)
