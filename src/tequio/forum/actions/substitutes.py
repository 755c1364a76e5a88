"""The chain of substitutes (R086): a letter names one, and the body's taking note ends the earlier one."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.formalities.correspondence.models import Letter
from tequio.forum import events, policies
from tequio.forum.actions._seating import end_term, fill_holder, take_place
from tequio.forum.actions._writing import lock_holder, lock_seat, state_holder
from tequio.forum.checks import check_seat_stands
from tequio.forum.models import Holder, Seat
from tequio.forum.vocab import Capacity, HolderState
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason


@transaction.atomic
def nominate_substitute(*, seat: Seat, letter: Letter, values: Mapping[str, Any], actor: Actor, at: datetime) -> Holder:
    """Name a substitute by a letter: it waits for the body, in place of any other that still waited.

    `values` has title, and any of name, sex, office, email, basis, reason and named_by (the titular's post).
    """
    seat = lock_seat(seat)
    require(policies.can_name_substitute(actor, seat, at))
    check_seat_stands(seat, at)
    holders = list(seat.holders.filter(ended_at=None))
    if any(one.letter_id == letter.pk and one.capacity == Capacity.SUBSTITUTE for one in holders):
        raise Refused("letter", _("This letter already names the substitute of this seat."))
    if any(one.is_waiting and (one.named_on or date.min) > (letter.dated_on or date.max) for one in holders):
        raise Refused("letter", _("A later letter names another substitute: withdraw that nomination first."))
    titular = next((one.title for one in holders if one.capacity == Capacity.TITULAR), "")
    holder = Holder(seat=seat, capacity=Capacity.SUBSTITUTE)
    fill_holder(holder, {**values, "letter": letter, "named_by": values.get("named_by") or titular}, at)
    seat.holders.filter(since=None, ended_at=None).update(ended_at=at)
    holder.save()
    state_holder(holder, events.SubstituteNamed, actor, at)
    return holder


@transaction.atomic
def confirm_holder(*, holder: Holder, when: datetime | None = None, actor: Actor, at: datetime) -> Holder:
    """Say that the body took note of a substitute, now or `when`: the earlier one leaves. Twice changes nothing."""
    holder = lock_holder(holder)
    require(policies.can_change_body(actor, holder.seat.body))
    if holder.since:
        return holder
    if holder.ended_at:
        raise Refused("holder", _("This nomination was withdrawn, or a later letter replaced it."))
    take_place(holder, when or at)
    state_holder(holder, events.SubstituteConfirmed, actor, at)
    return holder


@transaction.atomic
def reopen_nomination(*, holder: Holder, actor: Actor, at: datetime) -> Holder:
    """Take back an accreditation that was noted by mistake: the substitute waits again, and the earlier one sits."""
    holder = lock_holder(holder)
    seat, body = holder.seat, holder.seat.body
    require(policies.can_change_body(actor, body))
    if holder.since is None:
        return holder
    if holder.ended_at or seat.holders.filter(since=None, ended_at=None).exists():
        raise Refused(None, _("The seat has changed since: this accreditation cannot be taken back."))
    if body.term_months and holder.term_ends_on == end_term(body.jurisdiction.day_of(holder.since), body.term_months):
        holder.term_ends_on = None
    # By the dates: in what 0.2.0 stored, `replaces` skips whoever was written in between afterwards.
    left = seat.holders.filter(capacity=holder.capacity, since__isnull=False, ended_at=holder.since)
    earlier = left.order_by("since", "pk").last() if holder.replaces_id else None
    holder.replaces, holder.since = None, None
    holder.save()
    if earlier:
        seat.holders.filter(pk=earlier.pk).update(ended_at=None)
    state_holder(holder, events.NominationReopened, actor, at)
    return holder


@transaction.atomic
def withdraw_nomination(*, holder: Holder, reason: str, actor: Actor, at: datetime) -> Holder:
    """Withdraw a nomination of which the body has not taken note. Twice changes nothing."""
    holder = lock_holder(holder)
    require(policies.can_name_substitute(actor, holder.seat, at))
    if holder.state == HolderState.WITHDRAWN:
        return holder
    if holder.since:
        raise Refused(None, _("The body has taken note already: name another substitute, or say that this one left."))
    holder.ended_at, holder.end_reason = at, take_reason(reason)
    holder.save()
    state_holder(holder, events.NominationWithdrawn, actor, at)
    return holder
