"""Reads of bodies and seats."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, datetime

from django.db.models import Q, QuerySet

from tequio.forum.models import Body, Holder, Seat
from tequio.forum.vocab import KEEPERS
from tequio.kit.actor import Actor
from tequio.kit.clock import now
from tequio.kit.slot import Slot
from tequio.people.queries import Officer

# The keys of the institutions whose offices keep a body at an instant, beyond its secretary and its presidency.
keepers: Slot[[Body, datetime], Collection[int]] = Slot("forum.keepers")


def seats_on(body: Body | int, day: date) -> QuerySet[Seat]:
    """Return the seats that a body has on a day, filled or not."""
    begun, lasting = Q(starts_on=None) | Q(starts_on__lte=day), Q(ends_on=None) | Q(ends_on__gte=day)
    return Seat.objects.filter(begun, lasting, body=body)


def keeps(actor: Actor, body: Body) -> bool:
    """Tell whether an actor calls, runs and writes for a body; needs its place at hand."""
    if not isinstance(actor, Officer):
        return False
    if (
        actor.role in KEEPERS and actor.jurisdiction_id == body.jurisdiction_id
    ) or actor.office.pk == body.secretary_id:
        return True
    at = now()
    presiding = Holder.objects.filter(seat__body=body, seat__presides=True, office=actor.office)
    if any(one.sits_at(at, body.jurisdiction) for one in presiding):
        return True
    return any(actor.institution_id in answer for answer in keepers.ask(body, at))
