"""Worlds for tests of this room, built by calling actions."""

from __future__ import annotations

from datetime import datetime, time, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.gatherings import actions as gatherings
from tequio.people.tests import worlds as people
from tequio.training import actions
from tequio.training.models import Workshop

STRANGER = people.STRANGER
nuevo_leon = people.nuevo_leon


def draft(world: SimpleNamespace, at: datetime, days: int = 0, **values: Any) -> Workshop:
    """Write down a workshop of two hours for so many days ahead."""
    said = {
        "title": "Introducción a los Datos Abiertos",
        "on": world.jurisdiction.day_of(at) + timedelta(days=days),
        "starts": time(10),
        "minutes": 120,
        "venue": "Biblioteca Central",
        "purpose": "Saber qué son los datos abiertos.",
        "audience": "Quienes publican datos",
    }
    return actions.draft_workshop(
        jurisdiction=world.jurisdiction, values=said | values, actor=world.coordination, at=at
    )


def announced(world: SimpleNamespace, at: datetime, days: int = 0, **values: Any) -> Workshop:
    """Announce such a workshop."""
    workshop = draft(world, at, days, **values)
    workshop.gathering = gatherings.announce_gathering(gathering=workshop.gathering, actor=world.coordination, at=at)
    return workshop
