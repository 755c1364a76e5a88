"""What this room adds to the standing world (`tests/contracts/world.py`): each `standing_<subject>.py` its own."""

from __future__ import annotations

from datetime import datetime
from importlib import import_module
from pathlib import Path
from types import SimpleNamespace

# From the ground up.
PARTS = ("correspondence", "signing")


def build(world: SimpleNamespace, at: datetime) -> None:
    """Let each subject add something of each kind."""
    for name in PARTS:
        if Path(__file__).with_name(f"standing_{name}.py").exists():
            import_module(f"{__package__}.standing_{name}").build(world, at)
