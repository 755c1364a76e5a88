"""What becomes of seats and secretaries when their institution ends (C17, R079)."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from itertools import chain, count

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.forum import events
from tequio.forum.actions._writing import begin_day, lock_body, lock_seat, note_change, state_change
from tequio.forum.models import Body, Seat
from tequio.forum.vocab import POWERS
from tequio.kit.actor import Actor
from tequio.kit.policy import require
from tequio.kit.text import fold
from tequio.people.policies import can_manage_institutions
from tequio.people.queries import Bequest, institution_and_merged

_DAY = timedelta(days=1)


@transaction.atomic
def pass_on_seat(*, seat: Seat, bequest: Bequest, actor: Actor, at: datetime) -> Seat:
    """End a seat and its members' terms, give the successor a vacant one like it, and return the one that ended.

    A successor that sits already keeps its one seat, with the powers of both.
    """
    seat = lock_seat(seat)
    body = seat.body
    require(can_manage_institutions(actor, bequest.ended.jurisdiction))
    if seat.passed_to_id or not bequest.takes_from(seat.institution):
        return seat
    first, reason = _find_first_day(seat, bequest.on), bequest.reason
    if heir := _find_own_seat(seat, bequest, max(first, body.jurisdiction.day_of(at))):
        for name in POWERS:
            setattr(heir, name, getattr(heir, name) or getattr(seat, name))
        with translation.override(settings.LANGUAGE_CODE):
            reason += " " + _("It had a seat already: the two become one, and it gets no second vote.")
    else:
        heir = Seat(body=body, institution=bequest.successor, sector=bequest.successor.sector, starts_on=first)
        heir.label, heir.ends_on = _label_seat(seat, bequest, first), seat.ends_on and max(seat.ends_on, first)
        for name in ("order", *POWERS):
            setattr(heir, name, getattr(seat, name))
    heir.save()
    seat.ends_on, seat.passed_to = first - _DAY, heir
    seat.save()
    end = min(begin_day(first, body.jurisdiction), at)
    seat.holders.filter(ended_at=None).update(ended_at=end, end_reason=bequest.reason)
    note_change(body, reason, at, seat.label)
    state_change(body, events.SeatPassedOn, actor, at, thing=seat.urn, seat=heir.urn, **bequest.cited)
    return seat


@transaction.atomic
def pass_on_secretariat(*, body: Body, bequest: Bequest, actor: Actor, at: datetime) -> None:
    """Make the successor's office of the same role a body's secretary; without one, the place keeps the body."""
    body = lock_body(body.pk)
    require(can_manage_institutions(actor, bequest.ended.jurisdiction))
    if body.secretary is None or not bequest.takes_from(body.secretary.institution):
        return
    alike = bequest.successor.offices.filter(role=body.secretary.role)
    title, body.secretary = body.secretary.title, alike.filter(title=body.secretary.title).first() or alike.first()
    body.revision += 1
    note_change(body, bequest.reason, at, title)
    state_change(body, events.SecretariatPassedOn, actor, at, thing=body.urn, **bequest.cited)


def _find_first_day(seat: Seat, day: date) -> date:
    """Return the first day without a seat: never one on which it began, was filled, or had its roll called."""
    held = seat.body.sessions.exclude(procedure={})
    instants = [*held.values_list("starts_at", flat=True), *seat.holders.values_list("since", flat=True)]
    days = [seat.starts_on, *(seat.body.jurisdiction.day_of(one) for one in instants if one)]
    return max([day, *(one + _DAY for one in days if one and one < date.max)])


def _find_own_seat(seat: Seat, bequest: Bequest, day: date) -> Seat | None:
    """Return a seat that the successor has, but for those just made for it: whoever had two leaves two."""
    seats = seat.body.seats
    left = seats.filter(institution__in=institution_and_merged(bequest.ended.pk)).exclude(passed_to=None)
    made = {(one.passed_to_id, one.ends_on + _DAY) for one in left if one.ends_on}
    own = seats.filter(institution__in=institution_and_merged(bequest.successor.pk)).exclude(ends_on__lt=day)
    return next((one for one in own.order_by("-has_vote", "pk") if (one.pk, one.starts_on) not in made), None)


def _label_seat(seat: Seat, bequest: Bequest, first: date) -> str:
    """Call it after the successor: the old label may name the old institution in ways that no directory knows."""
    taken = {fold(one.label) for one in seat.body.seats.exclude(ends_on__lt=first)}
    labels = chain([bequest.successor.name], (f"{bequest.successor.name} {n}" for n in count(2)))
    return next(one for one in labels if fold(one) not in taken)
