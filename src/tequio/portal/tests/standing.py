"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.portal import tally


def build(world: SimpleNamespace, at: datetime) -> None:
    """Count what the other rooms added, as the worker does."""
    tally.catch_up(at)
