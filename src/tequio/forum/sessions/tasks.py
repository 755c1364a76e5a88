"""The call that leaves again, once its agenda has stopped changing."""

from __future__ import annotations

from contextlib import suppress

from tequio.forum.sessions import actions, queries
from tequio.jobs.actions import job
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.policy import Denied


@job()
def send_changed_call(session: str, sequence: int) -> None:
    """Mail a changed call, unless it changed again: that change has a job of its own."""
    found = queries.sessions_at_hand().filter(public_id=session, sequence=sequence).first()
    if found:
        with suppress(Denied):  # it has begun meanwhile
            actions.send_call(session=found, actor=SYSTEM, at=now())
