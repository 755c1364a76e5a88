"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.ark.heritage.actions._unpacking import _keep_pieces
from tequio.ark.heritage.models import Continuation
from tequio.kit.actor import SYSTEM


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add the rows of a site that went on from an ark, with one page that is only read."""
    old = {"old_url": "https://viejo.example", "origin": "viejo.example/bitacora", "manifest_sha256": "4c1e" * 16}
    heir = world.coordination.office.institution
    made = Continuation.objects.create(
        jurisdiction=world.jurisdiction, institution=heir, at=at, sealed_at=at, size=9, **old
    )
    kept = _keep_pieces([b"<h1>2019</h1>"], "text/plain", SYSTEM, at)
    world.relic = made.relics.create(address="/nl/sesiones/", is_covered=True, is_page=True, title="2019", blob_id=kept)
