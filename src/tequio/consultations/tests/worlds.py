"""Worlds for tests of calls, built by calling actions.

call = worlds.published(world, at, takes_proposals=True)   # open from that day, for thirty days
call = worlds.draft(world, at, title="…")
"""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.consultations import actions
from tequio.consultations.models import Consultation


def call_values(world: SimpleNamespace, at: datetime, **more: Any) -> dict[str, Any]:
    """Return what a call says."""
    today = world.jurisdiction.day_of(at)
    return {
        "title": "¿Qué necesita tu colonia?",
        "purpose": "Elegir el tema del piloto.",
        "audience": "Quienes viven en el estado",
        "channels": ["web", "paper"],
        "directions": "En las bibliotecas públicas.",
        "opens_on": today,
        "closes_on": today + timedelta(days=30),
    } | more


def draft(world: SimpleNamespace, at: datetime, **more: Any) -> Consultation:
    """Write a call."""
    values = call_values(world, at, **more)
    return actions.draft_consultation(jurisdiction=world.jurisdiction, values=values, actor=world.coordination, at=at)


def published(world: SimpleNamespace, at: datetime, **more: Any) -> Consultation:
    """Write a call and publish it."""
    return actions.publish_consultation(consultation=draft(world, at, **more), actor=world.coordination, at=at)
