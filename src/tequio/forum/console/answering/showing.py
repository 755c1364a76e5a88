"""What every page of a running session is given."""

from __future__ import annotations

from typing import Any

from django.utils.translation import gettext as _

from tequio.forum.console.queries import Board

_ADDRESSES = ("console", "live", "pulse", "act", "act_reading", "write_act", "second_call")


def describe_page(board: Board) -> dict[str, Any]:
    """Return a session, its board, and the ways from there."""
    session = board.session
    urls = {name: session.address(name) for name in _ADDRESSES}
    heading = _("The session, live") if board.is_running else _("What happened in the session")
    return {"session": session, "board": board, "hide": board.hide, "urls": urls, "heading": heading}
