"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.copies.tests.worlds import copy_link

AFTER = ("lab",)


def build(world: SimpleNamespace, at: datetime) -> None:
    """Copy a published link."""
    world.link_copy = copy_link(world.initiative.link, at)
