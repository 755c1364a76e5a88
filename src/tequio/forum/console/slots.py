"""What this subject says in the pages of others."""

from __future__ import annotations

from datetime import datetime

from tequio.forum.console import queries
from tequio.forum.console.answering.showing import describe_page
from tequio.forum.floor.policies import can_run_session
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.queries import session_panels
from tequio.forum.sessions.vocab import SessionState
from tequio.gatherings.queries import Panel
from tequio.kit.actor import Actor


def fill() -> None:
    """Speak in the slots below."""
    session_panels.add(tell_course)


def tell_course(session: Session, actor: Actor, at: datetime) -> Panel | None:
    """Say on the page of a session how it goes, from its day on; its secretary finds her page there before."""
    if session.state in (SessionState.DRAFT, SessionState.CANCELLED):
        return None
    place, may_run = session.jurisdiction, bool(can_run_session(actor, session)) and not session.sealed_at
    if not (may_run or session.steps or place.day_of(at) >= place.day_of(session.starts_at)):
        return None
    return Panel(10, "forum/console/_panel.html", describe_page(queries.read_board(session)) | {"may_run": may_run})
