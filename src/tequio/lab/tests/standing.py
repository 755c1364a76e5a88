"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.lab.tests import (
    standing_charts,
    standing_initiatives,
    standing_maps,
    standing_pilots,
    standing_programme,
    standing_questions,
    standing_stories,
    worlds,
)


def build(world: SimpleNamespace, at: datetime) -> None:
    """Publish a table, and let each subject add something of each kind."""
    world.lab_version = worlds.publish_data(world, at)
    standing_charts.build(world, at)
    standing_questions.build(world, at)
    standing_stories.build(world, at)
    standing_maps.build(world, at)
    standing_initiatives.build(world, at)
    standing_programme.build(world, at)
    standing_pilots.build(world, at)
