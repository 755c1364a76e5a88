"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.training.tests import standing_classroom, standing_reporting, standing_seating, worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a workshop in draft and one that is announced for today; then what each subject adds."""
    world.workshop_draft = worlds.draft(world, at, 20, title="Taller sin anunciar")
    world.workshop = worlds.announced(world, at)
    standing_seating.build(world, at)
    standing_reporting.build(world, at)
    standing_classroom.build(world, at)
