"""What follows from the facts of sessions and their agendas."""

from __future__ import annotations

from tequio.forum.sessions import queries, tasks
from tequio.forum.sessions.events import CallChanged
from tequio.forum.sessions.vocab import QUIET, SessionState
from tequio.kit.heard import Heard, Reactions
from tequio.kit.urn import parse


def tell_seats(heard: Heard) -> None:
    """Have a changed call mailed after a quiet while; at once, if the session is about to begin."""
    coming = queries.sessions_at_hand().filter(state=SessionState.CALLED, is_retold=False)
    if session := coming.filter(public_id=parse(heard.subject).id).first():
        after = heard.at + QUIET if heard.at + 4 * QUIET < session.starts_at else heard.at
        tasks.send_changed_call.using(run_after=after).enqueue(session.public_id, heard.data["sequence"])


REACTIONS: Reactions = {CallChanged: [tell_seats]}
