"""Reads of a session, shaped for its secretary and for whoever follows it."""

from __future__ import annotations

from django.db.models import QuerySet

from tequio.forum.console.queries.board import Board, Person
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.vocab import SessionState

__all__ = ["Board", "Person", "followed_at", "read_board"]


def followed_at(place: str, public_id: str) -> QuerySet[Session]:
    """Return the session at an address, if everybody may see it."""
    found = Session.objects.filter(public_id=public_id, body__jurisdiction__slug=place, body__is_public=True)
    return found.exclude(state=SessionState.DRAFT).select_related("body__jurisdiction")


def read_board(session: Session) -> Board:
    """Return a session as both pages show it; each part is read when it is first asked for."""
    return Board(session)
