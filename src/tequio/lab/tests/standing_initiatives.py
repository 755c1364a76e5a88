"""A citizen's initiatives in the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.lab import actions
from tequio.lab.initiatives.models import Initiative
from tequio.lab.tests import worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Publish one, leave another waiting for review, and let the coordination begin a third."""
    told = worlds.INITIATIVE | {"sources": [world.lab_version.urn], "credit": "Colectivo de ejemplo"}
    world.initiative = worlds.publish(world, at, Initiative, world.citizen, **told, link="https://example.org/fugas")
    world.lab_draft = worlds.draft(world, at, Initiative, **told | {"title": "Sin terminar"})
    sent = worlds.draft(world, at, Initiative, world.citizen, **told | {"title": "Ruta sin baches"})
    world.sent_work = actions.send_work(work=sent, actor=world.citizen, at=at)
