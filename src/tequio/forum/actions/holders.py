"""Who sits in a seat, and for how long (R079)."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime, timedelta
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.forum import events, policies, queries
from tequio.forum.actions._seating import PRIVATE, check_term, end_term, fill_holder, take_place
from tequio.forum.actions._writing import begin_day, lock_holder, lock_seat, note_change, state_holder
from tequio.forum.models import Holder, Seat
from tequio.forum.vocab import SEATED, Capacity, HolderState
from tequio.kit.actor import Actor
from tequio.kit.days import write_day
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.record.actions import audit

_NOT_SEATED = _("This member does not hold the seat now.")


@transaction.atomic
def seat_holder(*, seat: Seat, values: Mapping[str, Any], actor: Actor, at: datetime) -> Holder:
    """Say who fills a seat: its titular, or a substitute who was accredited elsewhere. Whoever did before leaves.

    `values` has title, and any of capacity (titular), since (a day or an instant; now), name, sex, office, email,
    term_ends_on (by the body's procedure), letter or letter_number and named_on, named_by, basis and reason.
    """
    seat = lock_seat(seat)
    require(policies.can_change_body(actor, seat.body))
    holder = Holder(seat=seat, capacity=values.get("capacity", Capacity.TITULAR))
    if holder.capacity not in SEATED:
        raise Refused("capacity", _("A seat has a titular member and a substitute: choose one of them."))
    fill_holder(holder, values, at)
    take_place(holder, _read_instant(values.get("since"), "since", seat, at))
    state_holder(holder, events.HolderSeated, actor, at)
    return holder


@transaction.atomic
def correct_holder(*, holder: Holder, values: Mapping[str, Any], why: str = "", actor: Actor, at: datetime) -> Holder:
    """Correct what is said of a holder, or erase a name; what is public, with a reason (`why`) that is published."""
    holder = lock_holder(holder)
    body = holder.seat.body
    require(policies.can_keep_body(actor, body))
    changed = fill_holder(holder, values, at)
    if not changed:
        return holder
    check_term(holder)
    holder.save()
    if changed & {"name", "title"}:
        queries.correctors.ask(holder, actor, at)
    if changed <= set(PRIVATE):
        after = {"holder": holder.urn, "office": holder.office.urn if holder.office else ""}
        audit(events.HolderReached(tenant=body.jurisdiction.urn, subject=body.urn, after=after), actor=actor, at=at)
    else:
        try:
            note_change(body, why, at, holder.seat.label)
        except Refused as refusal:
            raise Refused("why", refusal.reason) from None
        state_holder(holder, events.HolderCorrected, actor, at)
    return holder


@transaction.atomic
def vacate_seat(*, holder: Holder, reason: str, on: date | None = None, actor: Actor, at: datetime) -> Holder:
    """Say that a holder left, from a day on or from now, and that nobody takes the place yet."""
    holder = lock_holder(holder)
    require(policies.can_change_body(actor, holder.seat.body))
    if holder.since is None or holder.ended_at:
        raise Refused(None, _NOT_SEATED)
    if on and on < holder.seat.body.jurisdiction.day_of(holder.since):
        raise Refused("on", _("On that day this member did not hold the seat yet."))
    holder.ended_at = max(_read_instant(on, "on", holder.seat, at), holder.since)
    holder.end_reason = take_reason(reason)
    holder.save()
    state_holder(holder, events.HolderLeft, actor, at)
    return holder


@transaction.atomic
def renew_term(*, holder: Holder, until: date | None = None, reason: str, actor: Actor, at: datetime) -> Holder:
    """Renew a term until a day, or for as long as the procedure says. Raises Refused beyond what that allows."""
    holder = lock_holder(holder)
    body, before = holder.seat.body, holder.term_ends_on
    require(policies.can_change_body(actor, body))
    if holder.state != HolderState.ACCREDITED:
        raise Refused(None, _NOT_SEATED)
    if not (renewable := policies.is_renewable(holder)) or before is None:
        raise Refused(None, renewable.reason)
    longest = end_term(before + timedelta(days=1), body.term_months) if body.term_months else None
    until = until or longest
    if until is None or until <= before:
        raise Refused("until", _("Write a day after the present term ends."))
    if longest and until > longest:
        raise Refused("until", _("By the procedure, the next term ends on %(day)s.") % {"day": write_day(longest)})
    days = {"on": body.jurisdiction.day_of(at), "before": before, "until": until}
    holder.renewals.append({name: day.isoformat() for name, day in days.items()} | {"reason": take_reason(reason)})
    holder.term_ends_on = until
    holder.save()
    state_holder(holder, events.TermRenewed, actor, at)
    return holder


def _read_instant(said: date | None, name: str, seat: Seat, at: datetime) -> datetime:
    """Return the instant of a day that has come: today is now."""
    place = seat.body.jurisdiction
    if said is None or said == place.day_of(at):
        return at
    instant = said if isinstance(said, datetime) else begin_day(said, place)
    if instant > at:
        raise Refused(name, _("This day has not come yet."))
    return instant
