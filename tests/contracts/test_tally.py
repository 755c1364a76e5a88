"""The tally of all places and the roof agree on what it hears, and that it is made again."""

from __future__ import annotations

from tequio.config.ops.backup import MADE_AGAIN
from tequio.config.reactions import dotted_name
from tequio.portal import reactions, tally
from tequio.portal.models import CommitmentTally, PlaceTally, StateTally


def test_it_takes_from_the_outbox_what_the_worker_would_hand_it() -> None:
    assert dotted_name(reactions.refresh_tally) == tally.REACTION


def test_no_backup_holds_it() -> None:
    assert {table._meta.db_table for table in (CommitmentTally, PlaceTally, StateTally)} <= MADE_AGAIN
