"""What attendance adds to the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.forum.ledger import actions
from tequio.forum.tests import worlds_bodies, worlds_floor


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a body that held a session without one of its seats, which said why."""
    board = worlds_bodies.coalition(world, at, name="Comité de la Asistencia", kind="committee")
    world.attended_body, world.absent_seat = board.body, board.seats[2]
    world.missed_session = worlds_floor.held(board, at, present=2)
    said = {"session": world.missed_session, "seat": world.absent_seat, "reason": "Tenía asamblea."}
    actions.justify_absence(**said, actor=world.coordination, at=at)
