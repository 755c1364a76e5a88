"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace

from tequio.people import actions as people
from tequio.succession.tests import worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add an institution that ended, a draft of the end of its successor, and an end that was announced."""
    by = {"actor": world.coordination, "at": at}
    ended = people.add_institution(jurisdiction=world.jurisdiction, name="Junta de Caminos", sector="government", **by)
    people.add_post(institution=ended, title="Jefatura de Puentes", **by)
    world.succession = worlds.end(ended, "Agencia de Carreteras", **by)
    heirs = world.institutions.culture, world.institutions.participation
    world.succession_draft = worlds.draft(world.succession.successor, *heirs, on=date(2040, 1, 1), **by)
    ending = people.add_institution(jurisdiction=world.jurisdiction, name="Junta de Puertos", sector="government", **by)
    world.succession_announced = worlds.end(ending, "Agencia de Puertos", on=date(2040, 1, 1), **by)
