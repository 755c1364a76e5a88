"""The kind of whatever keeps its words and gets an heir (`people.models.Inheritable`)."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import Any

from django.db.models import QuerySet

from tequio.people.actions import name_heir
from tequio.people.models import Inheritable, Institution
from tequio.people.queries import Bequest, institution_and_merged
from tequio.succession.holdings.kind import Item, Kind, Passing


def bequeath(passing: Passing) -> dict[str, Any]:
    """Return what the action of a room takes beside its thing."""
    bequest = Bequest(passing.ended, passing.successor, passing.succession, passing.day)
    return {"bequest": bequest, "actor": passing.actor, "at": passing.at}


def make_item(row: Any, title: str = "") -> Item:
    """Describe a row by itself, or by the whole that it is a part of."""
    whole = getattr(row, "main_thing", row)
    is_public = row.names_in_public if isinstance(row, Inheritable) else row.is_public
    key = getattr(row, "public_id", str(row.pk))
    return Item(key, title or str(whole), whole.get_absolute_url(), is_public, row, whole.urn)


def make_kind(
    code: str,
    title: Any,
    still_open: Callable[[date], QuerySet[Any]],
    *,
    describe: Callable[[Any], Item] = make_item,
    note: Any = "",
) -> Kind:
    """Make the kind of those rows of a table that are open on a day."""

    def find(institution: Institution, day: date) -> list[Item]:
        rows = still_open(day)
        return [describe(one) for one in rows.filter(rows.model.answered_by(institution_and_merged(institution.pk)))]

    return Kind(code, title, find, lambda item, passing: name_heir(thing=item.thing, **bequeath(passing)), note=note)
