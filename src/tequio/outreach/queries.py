"""What the subjects of outreach share."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import datetime
from typing import Any

from django.db.models import QuerySet
from django.shortcuts import get_object_or_404

from tequio.catalogue.queries.datasets import pick_ids
from tequio.gatherings.queries import Panel
from tequio.kit.actor import Actor
from tequio.kit.slot import Slot
from tequio.outreach.models import Item
from tequio.outreach.vocab import State
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Request
from tequio.record.queries import Resolved

# Both filled by this room's subjects. The cards of its front page.
panels: Slot[[Jurisdiction, Actor, datetime], Panel | None] = Slot("outreach.panels")
# Whether a place has anything of a subject.
holders: Slot[[Jurisdiction], bool] = Slot("outreach.holders")


def items_of(kind: type[Item]) -> QuerySet[Any]:
    """Return every item of a kind, with what its page and its list show."""
    return kind.objects.select_related("jurisdiction", *kind.RELATED)


def published_items(kind: type[Item]) -> QuerySet[Any]:
    """Return those that stand in their public list."""
    return items_of(kind).filter(state=State.PUBLISHED)


def items_for(actor: Actor, place: Jurisdiction, kind: type[Item]) -> QuerySet[Any]:
    """Return those of a place whose page an actor may see."""
    found = items_of(kind).filter(jurisdiction=place)
    return found if coordinates(actor, place) else found.exclude(state=State.DRAFT)


def find_item(request: Request, kind: type[Item], public_id: str) -> Any:
    """Return the item of an address, if its reader may see it; else raise Http404."""
    return get_object_or_404(items_for(request.actor, request.jurisdiction, kind), public_id=public_id)


def holds_items(place: Jurisdiction) -> bool:
    """Tell whether a place has an item of any kind."""
    return any(kind.objects.filter(jurisdiction=place).exists() for kind in Item.__subclasses__())


def read_items(urns: Iterable[str]) -> Iterator[Item]:
    """Yield the items that some urns name, but no draft."""
    urns = list(urns)
    for kind in Item.__subclasses__():
        if ids := pick_ids(kind.__name__.lower(), urns):
            yield from items_of(kind).filter(public_id__in=ids).exclude(state=State.DRAFT)


def resolve_items(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what items some urns name."""
    return {
        one.urn: Resolved(str(one), one.get_absolute_url(), one.jurisdiction.urn, one.urn) for one in read_items(urns)
    }
