"""What every page of a running session is given."""

from __future__ import annotations

from typing import Any

from django.utils.translation import gettext as _

from tequio.forum.console.queries import Board
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.vocab import SessionState

_ADDRESSES = ("console", "live", "pulse", "act", "act_reading", "write_act", "roll")


def describe_page(board: Board) -> dict[str, Any]:
    """Return a session, its board, and the ways from there."""
    session = board.session
    urls = {name: session.address(name) for name in _ADDRESSES}
    heading = _("The session, live") if board.is_running else _("What happened in the session")
    return {"session": session, "board": board, "hide": board.hide, "urls": urls, "heading": heading}


def address_second_call(session: Session) -> str:
    """Return where the second call of a session that was not held is, or is written. There is no third."""
    if session.state != SessionState.NOT_HELD or session.first_call_id:
        return ""
    second = Session.objects.filter(first_call=session).select_related("body__jurisdiction").first()
    return second.get_absolute_url() if second else session.address("second_call")
