"""What importing adds to the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.forum.importing import actions
from tequio.planreader.tests.documents import ACTS


def build(world: SimpleNamespace, at: datetime) -> None:
    """Let an act wait for its review."""
    data = ACTS["secretariado"].encode()
    body = world.ruled.body
    world.brought_act = actions.bring_act(body=body, data=data, name="acta.txt", actor=world.coordination, at=at)
