"""What follows from the end of a session: a notice to each seat that has missed too many (R080)."""

from __future__ import annotations

from tequio.forum.floor.events import RollCorrected, SessionClosed, SessionNotHeld
from tequio.forum.ledger import actions, queries
from tequio.forum.models import Body
from tequio.kit.actor import SYSTEM
from tequio.kit.heard import Heard, Reactions
from tequio.kit.urn import parse


def notice_absent_seats(heard: Heard) -> None:
    """Tell the seats that reached their body's limit; nobody, of a session that was written down afterwards."""
    bodies = Body.objects.filter(sessions__public_id=parse(heard.subject).id, sessions__is_retold=False)
    for roll in queries.read_rolls(bodies):
        if roll.is_owed_notice and roll.run[0].session.urn == heard.subject:
            actions.notice_absences(seat=roll.seat, actor=SYSTEM, at=heard.at)


REACTIONS: Reactions = {fact: [notice_absent_seats] for fact in (SessionClosed, SessionNotHeld, RollCorrected)}
