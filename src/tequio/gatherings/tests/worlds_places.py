"""Two places that are strangers to each other, and the reading of what an action left."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept


@kept
def two_places(at: datetime) -> SimpleNamespace:
    """Nuevo León, with another place as `far`."""
    world = people.nuevo_leon(at)
    world.far, world.by = people.mexico(at), {"actor": world.coordination, "at": at}
    return world


def row_of(listing: Any, thing: Any) -> dict[str, Any]:
    """Return the values of a thing in a public list; of two columns of one name, the last."""
    row = listing.rows().get(pk=thing.pk)
    return {one.name: one.read_value(row) for one in listing.columns if one.value or hasattr(row, one.name)}
