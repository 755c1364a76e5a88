"""What turns and contact points add to the standing world."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace

from tequio.forum.tests import worlds_governance as governance


def build(world: SimpleNamespace, at: datetime) -> None:
    """Let the body that has rules rotate between the two liaisons, and name a private contact point."""
    days = {"starts_on": at.date() - timedelta(days=20), "ends_on": at.date() + timedelta(days=500)}
    world.rotation = governance.rotate(world.ruled, at, seats=world.ruled.seats[:2], **days)
    world.contact_point = governance.name_contact(world.ruled.seats[1], world.other_liaison, at)
