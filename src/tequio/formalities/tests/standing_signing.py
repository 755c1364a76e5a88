"""What signing adds to the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.formalities.tests import worlds_signing as worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a document that is signed in part, and one that is not public."""
    world.instrument = worlds.freeze(world, at)
    worlds.sign_by_key(world.instrument.signatories.get(order=1), world.coordination, at)
    world.instrument_private = worlds.freeze(world, at, title="Oficio por firmar", is_public=False)
