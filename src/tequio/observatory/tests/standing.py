"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.observatory.tests import standing_country, standing_history, standing_sites, standing_witnessing


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add something of each subject."""
    for subject in (standing_sites, standing_history, standing_witnessing, standing_country):
        subject.build(world, at)
