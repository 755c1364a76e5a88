"""Two places that are strangers to each other, and the reading of what an action left."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept


@kept
def two_places(at: datetime) -> SimpleNamespace:
    """Nuevo León, with another place as `far`."""
    world = people.nuevo_leon(at)
    world.far, world.by = people.mexico(at), {"actor": world.coordination, "at": at}
    return world
