"""Booking a space. Whatever changes its bookings locks the space first, so that no two overlap."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta

from django.db import transaction
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import tidy
from tequio.lab.programme import policies, vocab
from tequio.lab.programme.actions._letters import send_booking
from tequio.lab.programme.events import BookingsChanged
from tequio.lab.programme.models import Booking, Space
from tequio.lab.programme.queries.agenda import coming_bookings
from tequio.lab.queries import lock_work
from tequio.people.queries import account_of
from tequio.record.actions import audit


@transaction.atomic
def book_space(
    *, space: Space, on: date, starts: time, ends: time, people: int, needs: str = "", actor: Actor, at: datetime
) -> Booking:
    """Book some free hours of a space, by the clock of its place. Raises Refused."""
    space = lock_work(space)
    require(policies.can_book_space(actor, space))
    today = space.jurisdiction.day_of(at)
    if not today <= on <= today + vocab.BOOK_AHEAD:
        raise Refused("on", _("Choose a day from today to %(days)s days ahead.") % {"days": vocab.BOOK_AHEAD.days})
    if not 1 <= people <= space.capacity:
        raise Refused("people", _("Write a number from 1 to %(most)s: no more fit.") % {"most": space.capacity})
    told = {"account": account_of(actor), "people": people, "needs": tidy(needs), "language": get_language() or ""}
    starts_at, ends_at = (datetime.combine(on, one, space.zone) for one in (starts, ends))
    booking = Booking(space=space, starts_at=starts_at, ends_at=ends_at, **told)
    _check_free(booking, at)
    if not policies.can_keep_space(actor, space):
        _check_fair(booking, at)
    booking.save()
    send_booking.enqueue(booking.pk)
    audit(_trace_space(space, booked=booking.public_id), actor=actor, at=at)
    return booking


@transaction.atomic
def cancel_booking(*, booking: Booking, reason: str = "", actor: Actor, at: datetime) -> None:
    """Free the hours of a booking and erase its needs; somebody else's, with a reason."""
    space = lock_work(booking.space)
    require(policies.can_cancel_booking(actor, booking))
    if not (held := coming_bookings(at).filter(pk=booking.pk).first()):
        return
    _renew_booking(
        held, cancels=True, reason="" if policies.is_account(actor, held.account_id) else take_reason(reason)
    )
    audit(_trace_space(space, cancelled=booking.public_id), actor=actor, at=at)


@transaction.atomic
def erase_booking(*, booking: Booking, actor: Actor, at: datetime) -> None:
    """Erase a booking whole, which frees its hours, and write to nobody."""
    space = lock_work(booking.space)
    require(policies.can_cancel_booking(actor, booking))
    space.bookings.filter(pk=booking.pk).delete()
    audit(_trace_space(space, cancelled=booking.public_id), actor=actor, at=at)


@transaction.atomic
def set_link(*, space: Space, link: str, actor: Actor, at: datetime) -> None:
    """Give a virtual room its private link, and send it to whoever has booked."""
    space = lock_work(space)
    require(policies.can_keep_space(actor, space))
    if link == space.link:
        return
    space.link = link
    space.save(update_fields=["link"])
    for booking in coming_bookings(at).filter(space=space):
        _renew_booking(booking)
    audit(_trace_space(space, told="link"), actor=actor, at=at)


@transaction.atomic
def tell_bookers(*, space: Space, actor: Actor, at: datetime) -> None:
    """Write to whoever has booked a space that changed; if it was withdrawn, cancel their bookings."""
    space = lock_work(space)
    require(policies.can_keep_space(actor, space))
    for booking in coming_bookings(at).filter(space=space):
        _renew_booking(booking, cancels=not space.stands, reason=space.reason)
    audit(_trace_space(space, told=space.state), actor=actor, at=at)


def _trace_space(space: Space, **after: str) -> BookingsChanged:
    return BookingsChanged(**space.envelope, after=after)


def _renew_booking(booking: Booking, *, cancels: bool = False, reason: str = "") -> None:
    booking.revision, booking.reason = booking.revision + 1, reason
    if cancels:
        booking.is_cancelled, booking.needs = True, ""
    booking.save()
    send_booking.enqueue(booking.pk)


def _check_free(booking: Booking, at: datetime) -> None:
    if not (openings := booking.space.list_openings(booking.day)):
        raise Refused("on", _("It is closed on that day. Choose another."))
    if booking.starts_at < at:
        raise Refused("starts", _("That time has passed. Choose a later one."))
    if booking.ends_at - booking.starts_at < vocab.SHORTEST_BOOKING:
        raise Refused("ends", _("It must end at least half an hour after it starts."))
    if not booking.is_within_hours:
        hours = ", ".join(f"{opens:%H:%M}–{ends:%H:%M}" for opens, ends in openings)
        raise Refused("starts", _("Keep within the hours of that day: %(hours)s.") % {"hours": hours})
    if other := coming_bookings(booking.starts_at).filter(space=booking.space, starts_at__lt=booking.ends_at).first():
        raise Refused("starts", _("It is booked already: %(when)s. Choose other hours.") % {"when": other})


def _check_fair(booking: Booking, at: datetime) -> None:
    """Leave room for others."""
    space = booking.space
    if booking.ends_at - booking.starts_at > timedelta(hours=space.longest_hours):
        raise Refused("ends", _("A booking here lasts %(most)s h at most.") % {"most": space.longest_hours})
    own = coming_bookings(at).filter(account=booking.account_id, space__jurisdiction=space.jurisdiction_id)
    if own.count() >= vocab.MOST_BOOKINGS:
        raise Refused(None, _("You have %(most)s bookings: use or cancel one first.") % {"most": vocab.MOST_BOOKINGS})
