"""Two places that are strangers to each other, and the reading of what an action left."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept
from tequio.record import queries as record


@kept
def two_places(at: datetime) -> SimpleNamespace:
    """Nuevo León, with another place as `far`."""
    world = people.nuevo_leon(at)
    world.far, world.by = people.mexico(at), {"actor": world.coordination, "at": at}
    return world


def stored(row: Any, names: str) -> Any:
    """Read some columns of a row from the database."""
    return type(row).objects.values_list(*names.split(), flat=" " not in names).get(pk=row.pk)


def put(row: Any, **columns: Any) -> Any:
    """Change a row behind the back of the actions."""
    type(row).objects.filter(pk=row.pk).update(**columns)
    for name, value in columns.items():
        setattr(row, name, value)
    return row


def last_fact(subject: Any) -> tuple[str, Any]:
    """Return the name and the data of the newest public fact about something."""
    entry = record.feed().filter(subject=subject.urn)[0]
    return entry.type.partition(".")[2], entry.stated.data


def last_trace(subject: Any) -> tuple[str, Any]:
    """Return the name and the data of the newest private trace about something."""
    trace = record.trail_of(subject.urn)[0]
    return trace.type.partition(".")[2], trace.data


def row_of(listing: Any, thing: Any) -> dict[str, Any]:
    """Return the values of a thing in a public list; of two columns of one name, the last."""
    row = listing.rows().get(pk=thing.pk)
    return {one.name: one.read_value(row) for one in listing.columns if one.value or hasattr(row, one.name)}
