"""Reads of bodies and seats."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, datetime

from django.db.models import Q, QuerySet
from django.http import Http404
from django.shortcuts import get_object_or_404

from tequio.forum.models import Body, Holder, Seat
from tequio.forum.vocab import KEEPERS, Capacity
from tequio.gatherings.queries import Panel
from tequio.kit.actor import Actor
from tequio.kit.cache import compare_in_sql
from tequio.kit.clock import now
from tequio.kit.slot import Slot
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer, Request

# The condition for the bodies that an officer keeps on a day, beyond being their secretary or their presidency.
keepers: Slot[[Officer, date], Q] = Slot("forum.keepers")
# What a body has to finish before it is dissolved, in words.
unfinished: Slot[[Body], Collection[str]] = Slot("forum.unfinished")
# Each corrects its own copies of a holder's name and post.
correctors: Slot[[Holder, Actor, datetime], None] = Slot("forum.correctors")
MEMBERS = 50  # the order of the members among the panels of a body
# More sections of a body's page: each a template, which gets `told`.
body_panels: Slot[[Body, Actor, datetime], Panel | None] = Slot("forum.body_panels")


def seats_on(body: Body | int, day: date) -> QuerySet[Seat]:
    """Return the seats that a body has on a day, filled or not."""
    begun, lasting = Q(starts_on=None) | Q(starts_on__lte=day), Q(ends_on=None) | Q(ends_on__gte=day)
    return Seat.objects.filter(begun, lasting, body=body)


def keeps(actor: Actor, body: Body) -> bool:
    """Tell whether an actor calls, runs and writes for a body; needs its place at hand."""
    if not isinstance(actor, Officer):
        return False
    if keeps_place(actor, body.jurisdiction_id) or actor.office.pk == body.secretary_id:
        return True
    return bodies_led(actor, now(), body.jurisdiction).filter(pk=body.pk).exists()


def bodies_led(officer: Officer, at: datetime, place: Jurisdiction | None = None) -> QuerySet[Body]:
    """Return the bodies that an office keeps as their secretary, their presidency or in turn, and their commissions.

    Days are those of a place; unless one is given, of the office's own.
    """
    day = (place or officer.office.institution.jurisdiction).day_of(at)
    presiding = Holder.objects.filter(office=officer.office, seat__presides=True)
    at = compare_in_sql(at, presiding, "since", "ended_at")
    sitting = presiding.filter(since__lte=at).exclude(ended_at__lte=at).exclude(term_ends_on__lt=day)
    own = Q(secretary=officer.office) | Q(pk__in=sitting.values("seat__body"))
    for condition in keepers.ask(officer, day):
        own |= condition
    return Body.objects.filter(own | Q(parent__in=Body.objects.filter(own)))


def bodies_kept(actor: Actor, place: Jurisdiction) -> QuerySet[Body]:
    """Return the bodies of a place that an actor keeps, and that were not dissolved."""
    if not isinstance(actor, Officer):
        return Body.objects.none()
    found = Body.objects.all() if keeps_place(actor, place.pk) else bodies_led(actor, now(), place)
    return found.filter(jurisdiction=place, dissolved_on=None)


def keeps_place(actor: Actor, jurisdiction: int) -> bool:
    """Tell whether an actor keeps every body of a place."""
    return isinstance(actor, Officer) and actor.role in KEEPERS and actor.jurisdiction_id == jurisdiction


def holds_seat(actor: Actor, seat: Seat, at: datetime) -> bool:
    """Tell whether an actor's office is the titular of a seat; needs its body and place at hand."""
    if not isinstance(actor, Officer):
        return False
    own = seat.holders.filter(capacity=Capacity.TITULAR, office=actor.office)
    return any(one.sits_at(at, seat.body.jurisdiction) for one in own)


def find_body(request: Request, public_id: str) -> Body:
    """Return the body of an address, if its reader may see it; else raise Http404."""
    found = Body.objects.select_related("jurisdiction", "parent__jurisdiction")
    body = get_object_or_404(found, jurisdiction=request.jurisdiction, public_id=public_id)
    return _show_to(request.actor, body)


def find_seat(request: Request, public_id: str) -> Seat:
    """Return the seat of an address, if its reader may see it; else raise Http404."""
    found = Seat.objects.select_related("body__jurisdiction", "institution")
    seat = get_object_or_404(found, body__jurisdiction=request.jurisdiction, public_id=public_id)
    _show_to(request.actor, seat.body)
    return seat


def find_holder(request: Request, public_id: str) -> Holder:
    """Return the holder of an address, if its reader may see it; else raise Http404."""
    found = Holder.objects.select_related("seat__body__jurisdiction")
    holder = get_object_or_404(found, seat__body__jurisdiction=request.jurisdiction, public_id=public_id)
    _show_to(request.actor, holder.seat.body)
    return holder


def _show_to(actor: Actor, body: Body) -> Body:
    if not (body.is_public or keeps(actor, body)):
        raise Http404
    return body


def waiting_holders(body: Body) -> QuerySet[Holder]:
    """Return the substitutes who were named, and of whom a body has still to take note."""
    found = Holder.objects.filter(seat__body=body, since=None, ended_at=None)
    return found.select_related("seat", "letter").order_by("named_on", "pk")


def panels_of(body: Body, actor: Actor, at: datetime) -> dict[str, list[Panel]]:
    """Return the sections that stand `before` a body's members, and `after` them."""
    found = sorted(filter(None, body_panels.ask(body, actor, at)), key=lambda one: one.order)
    return {
        "before": [one for one in found if one.order < MEMBERS],
        "after": [one for one in found if one.order >= MEMBERS],
    }
