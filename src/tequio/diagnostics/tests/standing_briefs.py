"""What indices and needs add to the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.diagnostics.actions import BRIEF_WORKFLOW
from tequio.diagnostics.tests import worlds_briefs as worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add an index in draft, and a public index, panorama and candidate."""
    by = {"actor": world.coordination, "at": at}
    world.index_draft = worlds.index(world, at)
    world.index = BRIEF_WORKFLOW.publish(item=worlds.index(world, at, worlds.FIRST, worlds.SECOND), **by)
    world.panorama = BRIEF_WORKFLOW.publish(item=worlds.panorama(world, at), **by)
    world.candidate_practice = BRIEF_WORKFLOW.publish(
        item=worlds.candidate(world, at, "sueldos", diagnosis=world.diagnosis), **by
    )
