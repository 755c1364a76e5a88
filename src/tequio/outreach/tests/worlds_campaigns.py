"""Strategies and what is done under them, built by calling actions."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

from tequio.outreach import actions
from tequio.outreach.campaigns.models import Bulletin, Campaign, Handout, Launch
from tequio.outreach.coverage.models import Outing
from tequio.outreach.models import Item

SAID: dict[type[Item], dict[str, Any]] = {
    Campaign: {"title": "La guía viaja", "objective": "Que se use.", "audiences": "Vecinas", "channels": "Radio"},
    Bulletin: {"title": "Ya salió la guía", "text": "Léela hoy.", "audience": "public", "channel": "networks"},
    Launch: {"title": "Estreno de la guía", "release": "Hoy se presentó."},
    Handout: {"title": "Guías impresas", "rows": [{"recipient": "Bibliotecas", "copies": 25, "area": "Linares"}]},
    Outing: {"title": "Feria de la guía", "area": "Galeana"},
}


def draft(world: SimpleNamespace, kind: type[Item], at: datetime, **more: Any) -> Any:
    """Write down an item of today, under the world's `campaign`."""
    values = {"on": at.date(), "campaign": getattr(world, "campaign", None)} | SAID[kind] | more
    return actions.WORKFLOW.draft(
        kind=kind, jurisdiction=world.jurisdiction, values=values, actor=world.coordination, at=at
    )


def published(world: SimpleNamespace, kind: type[Item], at: datetime, **more: Any) -> Any:
    """Write down an item and publish it."""
    return actions.WORKFLOW.publish(item=draft(world, kind, at, **more), actor=world.coordination, at=at)
