"""Who may register, and who keeps the list; and the reason when not."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.gatherings.models import Gathering
from tequio.gatherings.policies import can_manage_gatherings
from tequio.gatherings.registration.models import Seating
from tequio.gatherings.vocab import State
from tequio.kit.actor import Actor
from tequio.kit.month import Precision
from tequio.kit.policy import YES, Decision, no


def can_offer_registration(actor: Actor, gathering: Gathering) -> Decision:
    """Open registration or change its terms: whoever manages gatherings, while this one is announced for a day."""
    if not (allowed := can_manage_gatherings(actor, gathering.jurisdiction_id)):
        return allowed
    if gathering.state != State.ANNOUNCED:
        return no(_("Only an event that is announced, and not reported yet, takes registrations."))
    if gathering.precision != Precision.DAY:
        return no(_("Give the event its exact day first."))
    return YES


def can_set_terms(actor: Actor, gathering: Gathering, seating: Seating | None, at: datetime) -> Decision:
    """Do so now: a list whose names were erased begins anew only for a gathering that is to come again."""
    allowed = can_offer_registration(actor, gathering)
    if allowed and seating and seating.erased_at and not gathering.is_coming(at):
        return no(_("The names were erased already."))
    return allowed


def can_register(seating: Seating, at: datetime) -> Decision:
    """Ask for a place: anybody, until the last day."""
    gathering = seating.gathering
    if gathering.state != State.ANNOUNCED or seating.erased_at or seating.last_day < gathering.jurisdiction.day_of(at):
        return no(_("Registration is closed."))
    return YES


def can_cancel_registration(actor: Actor, seating: Seating, *, has_link: bool) -> Decision:
    """Take somebody off the list: whoever has their private link, or keeps the list."""
    return YES if has_link else can_keep_list(actor, seating)


def can_correct_registration(actor: Actor, seating: Seating, *, has_link: bool) -> Decision:
    """Correct what it says: the same people."""
    return can_cancel_registration(actor, seating, has_link=has_link)


def can_keep_list(actor: Actor, seating: Seating) -> Decision:
    """Read who registered: whoever manages gatherings."""
    return can_manage_gatherings(actor, seating.gathering.jurisdiction_id)


def can_carry_list(actor: Actor, seating: Seating) -> Decision:
    """Hold the list on a telephone: whoever keeps it, until the report of the gathering."""
    if not (allowed := can_keep_list(actor, seating)):
        return allowed
    if seating.gathering.state != State.ANNOUNCED or seating.erased_at:
        return no(_("Check-in is closed: the counts no longer change."))
    return YES


def can_check_in(actor: Actor, seating: Seating, at: datetime) -> Decision:
    """Note who arrives: whoever keeps the list, from the day of the gathering until its report."""
    gathering = seating.gathering
    if not (allowed := can_carry_list(actor, seating)):
        return allowed
    if gathering.jurisdiction.day_of(at) < gathering.on:
        return no(_("Check-in opens on the day of the event."))
    return YES


def can_send_notes(actor: Actor, seating: Seating, at: datetime) -> Decision:
    """Send a telephone's notes, or add a walk-in: whoever checks in; after the report, while names are kept."""
    if seating.gathering.is_reported and not seating.erased_at:
        return can_keep_list(actor, seating)
    return can_check_in(actor, seating, at)


def can_erase_names(actor: Actor, seating: Seating, at: datetime) -> Decision:
    """Erase the names, also before their time, once the gathering is over or cancelled."""
    gathering = seating.gathering
    if not (allowed := can_keep_list(actor, seating)):
        return allowed
    if seating.erased_at:
        return no(_("The names were erased already."))
    if gathering.state == State.ANNOUNCED and gathering.jurisdiction.day_of(at) <= gathering.on:
        return no(_("The names are needed until the event is over."))
    return YES
