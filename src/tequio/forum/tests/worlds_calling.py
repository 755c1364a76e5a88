"""Sessions that are drafted and called, by calling actions."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.forum.sessions import actions
from tequio.forum.sessions.models import Item, Session


def drafted(board: SimpleNamespace, at: datetime, **values: Any) -> Session:
    """Write down the next ordinary session, a fortnight ahead."""
    said = {"starts_at": at + timedelta(days=14), "venue": "Sala de juntas"} | values
    return actions.draft_session(body=board.body, values=said, actor=board.keeper, at=at)


def convened(board: SimpleNamespace, at: datetime, **values: Any) -> Session:
    """Draft a session and send its call."""
    return actions.call_session(session=drafted(board, at, **values), actor=board.keeper, at=at)


def lettered(board: SimpleNamespace, session: Session, at: datetime, text: str, under: str = "specific") -> Item:
    """Add a letter below one of the points of every agenda."""
    parent = session.items.get(kind=under)
    return actions.save_item(session=session, parent=parent, values={"text": text}, actor=board.keeper, at=at)
