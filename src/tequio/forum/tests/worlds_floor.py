"""Sessions as they run, built by calling actions."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

from tequio.forum.floor import actions
from tequio.forum.floor.models import Agreement, Vote
from tequio.forum.sessions.models import Session
from tequio.forum.tests import worlds


def noting(board: SimpleNamespace, session: Session, at: datetime) -> dict[str, Any]:
    """Return what every action of the floor takes."""
    return {"session": session, "actor": board.keeper, "at": at}


def opened(board: SimpleNamespace, at: datetime, *, present: int = 7, **values: Any) -> Session:
    """Call a session, let the first titulars come, and declare quorum."""
    session = worlds.called(board, at, **values)
    for holder in board.titulars[:present]:
        actions.note_arrival(holder=holder, **noting(board, session, at))
    actions.open_session(**noting(board, session, at))
    session.refresh_from_db()
    return session


def voted(board: SimpleNamespace, session: Session, at: datetime, **said: Any) -> Vote:
    """Approve something by unanimity."""
    said = {"question": "Se aprueba el formato", "method": "unanimity"} | said
    vote = actions.open_vote(**said, **noting(board, session, at)).vote
    return actions.close_vote(vote=vote, **noting(board, session, at)).vote


def agreed(board: SimpleNamespace, session: Session, at: datetime, **values: Any) -> Agreement:
    """Take a decision by unanimity."""
    values = {"text": "Se aprueba el formato de seguimiento."} | values
    vote = voted(board, session, at, item=values.get("item"))
    return actions.take_agreement(values=values, vote=vote, **noting(board, session, at)).agreement


def held(board: SimpleNamespace, at: datetime, *, present: int = 7, **agreement: Any) -> Session:
    """Hold a whole session with one decision."""
    session = opened(board, at, present=present)
    agreed(board, session, at, **agreement)
    actions.close_session(**noting(board, session, at))
    session.refresh_from_db()
    return session
