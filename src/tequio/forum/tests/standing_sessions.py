"""What calls and agendas add to the standing world."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace

from tequio.forum.floor.actions import declare_not_held, note_arrival
from tequio.forum.sessions import actions
from tequio.forum.tests import worlds_bodies, worlds_calling


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a body with a draft, a session that was called and changed, one cancelled, and one that lacked quorum."""
    by = {"actor": world.coordination, "at": at}
    world.summoning = board = worlds_bodies.coalition(world, at, kind="working-group", name="Grupo que convoca")
    past = worlds_calling.drafted(board, at, starts_at=at - timedelta(hours=1))
    world.session_lacking = actions.retell_session(session=past, **by)
    world.session_guest = note_arrival(capacity="guest", title="Jefatura de Archivo", session=past, **by).attendee
    declare_not_held(session=past, **by)
    actions.WORKFLOW.withdraw(item=worlds_calling.convened(board, at), reason="Contingencia ambiental", **by)
    world.session_coming = session = worlds_calling.convened(board, at, mode="both", remote_url="https://v.example/1")
    world.agenda_point = session.items.get(kind="specific")
    world.agenda_letter = item = worlds_calling.lettered(board, session, at, "Informe anual")
    world.agenda_paper = actions.add_paper(session=session, item=item, title="Sesiones", url="/nl/sesiones/", **by)
    world.session_draft = worlds_calling.drafted(board, at)
    world.agenda_draft_letter = worlds_calling.lettered(board, world.session_draft, at, "Presupuesto")
