"""Whom a call goes to, and which sessions concern an office."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db.models import BooleanField, Exists, ExpressionWrapper, OuterRef, Q, QuerySet

from tequio.forum.models import Holder, Seat
from tequio.forum.queries import bodies_led, seats_on
from tequio.forum.sessions.models import Dispatch, Session
from tequio.forum.sessions.queries.sessions import sessions_at_hand
from tequio.forum.vocab import KEEPERS
from tequio.jobs.queries import suspended_since
from tequio.kit.actor import Actor
from tequio.kit.cache import compare_in_sql
from tequio.people.models import Tenure
from tequio.people.queries import Officer


@dataclass(frozen=True)
class Addressee:
    """A holder whom a call is for, or a seat without any; where mail reaches them, and what was sent, oldest first."""

    seat: Seat
    holder: Holder | None
    addresses: list[str]
    sent: list[Dispatch]
    is_current: bool = False  # was sent the call as it reads now

    @property
    def is_owed(self) -> bool:
        return bool(self.addresses) and not self.is_current


def read_addressees(session: Session, *, at: datetime) -> list[Addressee]:
    """Return, seat by seat, who sits when a session begins, and the substitutes of whom it has still to take note."""
    place, seats = session.jurisdiction, list(seats_on(session.body, session.on))
    holders = [
        one for one in Holder.objects.filter(seat__in=seats) if one.is_waiting or one.sits_at(session.starts_at, place)
    ]
    held = Tenure.objects.in_force(on=place.day_of(at)).filter(office__in={one.office_id for one in holders} - {None})
    accounts: dict[int | None, set[str]] = defaultdict(set)
    for office, email in held.filter(user__is_active=True).values_list("office", "user__email"):
        accounts[office].add(email)
    addresses = {one.pk: {email.lower() for email in (one.email, *accounts[one.office_id]) if email} for one in holders}
    refused = set(suspended_since(email for some in addresses.values() for email in some))
    sent: dict[int, list[Dispatch]] = defaultdict(list)
    for dispatch in session.dispatches.all():
        sent[dispatch.holder_id].append(dispatch)
    by_id, found = {seat.pk: seat for seat in seats}, defaultdict(list)
    for one in holders:
        is_current = any(dispatch.sequence == session.sequence for dispatch in sent[one.pk])
        reached = sorted(addresses[one.pk] - refused)
        found[one.seat_id].append(Addressee(by_id[one.seat_id], one, reached, sent[one.pk], is_current))
    return [one for seat in seats for one in found[seat.pk] or [Addressee(seat, None, [], [])]]


def count_reachable(session: Session, *, at: datetime) -> int:
    """Count the holders to whom a change of a call would be mailed now; one query."""
    if session.is_retold or session.ends_at <= at:
        return 0
    place = session.jurisdiction
    staffed = Tenure.objects.in_force(on=place.day_of(at)).filter(user__is_active=True).values("office")
    found = Holder.objects.filter(~Q(email="") | Q(office__in=staffed), seat__in=seats_on(session.body, session.on))
    return sum(one.is_waiting or one.sits_at(session.starts_at, place) for one in found)


def is_seated(actor: Actor, session: Session, *, at: datetime) -> bool:
    """Tell whether an actor's office sits in the body of a session now, or was named to."""
    return isinstance(actor, Officer) and _holders_of(actor, at).filter(seat__body=session.body_id).exists()


def sessions_near(officer: Officer, *, at: datetime) -> QuerySet[Any]:
    """Return the sessions of the bodies in which an office sits (`is_mine`), or which it keeps (`is_kept`)."""
    mine = _holders_of(officer, at).filter(seat__body=OuterRef("body"))
    kept = Q(body__in=bodies_led(officer, at))
    if officer.role in KEEPERS:
        kept |= Q(body__jurisdiction=officer.jurisdiction_id)
    marks = {"is_mine": Exists(mine), "is_kept": ExpressionWrapper(kept, BooleanField())}
    return sessions_at_hand().annotate(**marks).filter(Q(is_mine=True) | Q(is_kept=True))


def _holders_of(officer: Officer, at: datetime) -> QuerySet[Holder]:
    today = officer.office.institution.jurisdiction.day_of(at)
    found = Holder.objects.filter(office=officer.office)
    found = found.exclude(ended_at__lte=compare_in_sql(at, found, "ended_at"))
    return found.exclude(term_ends_on__lt=today).exclude(seat__ends_on__lt=today)


def list_unreached(addressees: list[Addressee]) -> list[Seat]:
    """Return the seats of which nobody has an address that takes mail."""
    reached = {one.seat.pk for one in addressees if one.addresses}
    return list({one.seat.pk: one.seat for one in addressees if one.seat.pk not in reached}.values())
