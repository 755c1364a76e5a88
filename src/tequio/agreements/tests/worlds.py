"""Worlds for tests of this room, built by calling actions."""

from __future__ import annotations

from datetime import datetime
from io import BytesIO
from types import SimpleNamespace
from typing import Any

from tequio.agreements import actions
from tequio.agreements.models import Pledge
from tequio.paper.pdf import read_pages

TITLES = ("Padrón de apoyos", "Gasto por escuela")


def letter(world: SimpleNamespace, at: datetime, **more: Any) -> dict[str, Any]:
    """Return what the letter of an institution says: two practices, unless told otherwise."""
    titles = more.get("practices", TITLES)
    said = {"institution": world.institutions.culture, "topic": "Apoyos a la cultura", "signatory": "Titular"}
    return said | {"signed_on": at.date(), "practices": titles, "stated": len(titles)} | more


def draft(world: SimpleNamespace, at: datetime, **more: Any) -> Pledge:
    """Write down a pledge."""
    values = letter(world, at, **more)
    return actions.WORKFLOW.draft(jurisdiction=world.jurisdiction, values=values, actor=world.coordination, at=at)


def published(world: SimpleNamespace, at: datetime, **more: Any) -> Pledge:
    """Write down a pledge and put it on the board."""
    return actions.WORKFLOW.publish(item=draft(world, at, **more), actor=world.coordination, at=at)


def read_paper(answer: Any) -> str:
    """Return the words of the PDF that a page answered with."""
    return " ".join(" ".join(read_pages(BytesIO(answer.getvalue()))).split())
