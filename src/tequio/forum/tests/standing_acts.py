"""Acts in the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.forum.acts import actions
from tequio.forum.tests import worlds, worlds_acts


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a frozen act with an addendum, and a session whose act is approved and still a draft."""
    board = worlds.secretariat(world, at)
    world.act = worlds_acts.frozen(board, at)
    actions.add_addendum(act=world.act, values=worlds_acts.CORRECTION, actor=board.keeper, at=at)
    world.act_draft = worlds_acts.approved(board, at)
    world.act_signer = world.act_draft.attendees.first().key
