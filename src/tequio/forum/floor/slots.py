"""What this subject does in the actions of others."""

from __future__ import annotations

from tequio.forum import queries as bodies
from tequio.forum.floor.actions import correct_attendees
from tequio.forum.floor.queries.recount import list_annulled
from tequio.forum.sessions.queries import waiting_matters


def fill() -> None:
    """Speak in the slots below."""
    bodies.correctors.add(lambda holder, actor, at: correct_attendees(holder=holder, actor=actor, at=at))
    waiting_matters.add(list_annulled)
