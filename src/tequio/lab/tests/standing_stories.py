"""A story of the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.lab.stories.models import Story
from tequio.lab.tests import worlds
from tequio.lab.tests.worlds_stories import write_text


def build(world: SimpleNamespace, at: datetime) -> None:
    """Publish a citizen's story."""
    text = write_text(world.lab_version)
    world.lab_story = worlds.publish(world, at, Story, world.citizen, title="Tres meses de fugas", text=text)
