"""What invitations and seating add to the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.gatherings.tests.worlds_forum import offer, register
from tequio.training.invitations.actions import map_people
from tequio.training.invitations.queries import Mapped, sign_invitation
from tequio.training.seating.actions import arrange_tables
from tequio.training.tests import worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a workshop with somebody to invite, somebody at a table, and somebody who has none."""
    by = {"actor": world.coordination, "at": at}
    world.workshop_seated = worlds.announced(world, at, title="Taller con mesas")
    seating = offer(world, world.workshop_seated.gathering, at)
    map_people(seating=seating, people=[Mapped("invitada@nl.example", "Invitada")], **by)
    world.invitee = seating.invitees.get()
    world.invitee_token = sign_invitation(world.invitee)
    world.sitter = register(seating, at, 1, institution=world.institutions.culture)[0]
    arrange_tables(workshop=world.workshop_seated, **by)
    register(seating, at, 2)
