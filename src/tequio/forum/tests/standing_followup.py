"""A session that was held, whose agreement somebody owes and the seats may observe."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace

from tequio.forum.followup import actions
from tequio.forum.tests import worlds, worlds_floor


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add it, with a milestone, an answer and an observation."""
    board, day = worlds.secretariat(world, at), at.date() + timedelta(days=4000)
    owed = {"responsible": world.institutions.culture, "due_on": day, "observations_until": day}
    world.followed_agreement = agreement = worlds_floor.held(board, at, **owed).agreements.get()
    by = {"agreement": agreement, "actor": world.liaison, "at": at}
    world.followed_note = actions.set_milestone(text="Enviar el borrador", on=day, **by)
    actions.report_agreement(kind="progress", text="Ya hay un índice.", proof="https://example.org/indice", **by)
    world.followed_seat, world.followed_vote = board.seats[1], agreement.vote
    actions.observe_agreement(seat=board.seats[1], text="Falta una columna.", **by)
