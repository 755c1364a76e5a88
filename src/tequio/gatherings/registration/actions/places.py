"""Places: offered, asked for, given up and passed on; and the erasure of who had them."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.actions._writing import lock_gathering
from tequio.gatherings.models import Gathering
from tequio.gatherings.registration import events, policies, queries
from tequio.gatherings.registration.actions._letters import send_standing, write_link
from tequio.gatherings.registration.actions._listing import (
    NOBODY,
    check_address,
    count_free,
    count_groups,
    describe_person,
    give_places,
    lock_registration,
    lock_seating,
    move_up,
    name_gathering,
)
from tequio.gatherings.registration.models import Registration, RegistrationLink, Seating
from tequio.gatherings.registration.vocab import (
    KEEP_DAYS,
    MOST_KEEP_DAYS,
    MOST_REGISTRATIONS,
    MOST_REMIND_DAYS,
    Standing,
)
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.kit.suppression import LEAST
from tequio.kit.text import tidy
from tequio.people.queries import read_profile
from tequio.record.actions import audit, record

_BETWEEN = _("Write a number from %(least)s to %(most)s.")


@transaction.atomic
def offer_registration(
    *,
    gathering: Gathering,
    places: int,
    closes_on: date,
    keep_days: int = KEEP_DAYS,
    remind_days: int | None = None,
    asks_groups: bool | None = None,
    actor: Actor,
    at: datetime,
) -> Seating:
    """Open registration, or change its terms; more places go at once to whoever waits.

    Raises Refused for fewer places than were given, or to keep names longer than people were told.
    """
    gathering = lock_gathering(gathering, None)
    require(policies.can_offer_registration(actor, gathering))
    seating = queries.seating_of(gathering) or Seating(gathering=gathering)
    before, seating.remind_days = seating.remind_days, seating.remind_days if remind_days is None else remind_days
    asked, seating.asks_groups = seating.asks_groups, seating.asks_groups if asks_groups is None else asks_groups
    if not 0 <= seating.remind_days <= MOST_REMIND_DAYS:
        raise Refused("remind_days", _BETWEEN % {"least": 0, "most": MOST_REMIND_DAYS})
    if seating.erased_at and gathering.is_coming(at):  # it was cancelled or over, and is to come again
        seating.registrations.filter(has_arrived=False).delete()
        seating.erased_at = None
    elif seating.pk and (seating.places, seating.closes_on, seating.keep_days) == (places, closes_on, keep_days):
        if seating.asks_groups != asked:
            seating.save(update_fields=["remind_days", "asks_groups"])
            audit(events.GroupsAsked(**name_gathering(seating), is_asked=seating.asks_groups), actor=actor, at=at)
        elif seating.remind_days != before:
            seating.save(update_fields=["remind_days"])
            audit(events.ReminderSet(**name_gathering(seating), days=seating.remind_days), actor=actor, at=at)
        return seating
    _check_terms(seating, places, closes_on, keep_days, at)
    seating.places, seating.closes_on, seating.keep_days = places, closes_on, keep_days
    seating.save()
    move_up(seating, at)
    terms = events.RegistrationOffered(
        **name_gathering(seating), places=places, closes_on=closes_on, keep_days=keep_days
    )
    record(terms, actor=actor, at=at)
    return seating


@transaction.atomic
def register_person(
    *, seating: Seating, values: Mapping[str, Any], language: str = "", invitation: str = "", actor: Actor, at: datetime
) -> str | None:
    """Give somebody a place, or a turn on the waiting list, and return the secret of their private link.

    `values` has name and email and, if they are told, needs, table, institution, a profile and what
    `sensitive_fields` hold. The same name with the same address only gets its mail again, and no secret: anybody could
    have typed them.
    """
    seating = lock_seating(seating)
    require(policies.can_register(seating, at))
    person = describe_person(seating, values)
    person.email, person.language = tidy(values.get("email", "")).lower(), language
    if not person.email:
        raise Refused("email", _("Write something here."))
    sharing = dict(seating.registrations.filter(email=person.email).values_list("plain_name", "pk"))
    if person.plain_name in sharing:
        send_standing.enqueue(sharing[person.plain_name], "registered")
        return None
    check_address(len(sharing))
    move_up(seating, at)
    person.standing = Standing.PLACED if count_free(seating) else Standing.WAITING
    person.save()
    count_groups(seating, values, at)
    queries.newcomers.ask(person, invitation, at)
    send_standing.enqueue(person.pk, "registered")
    trace = events.PersonRegistered(**name_gathering(seating), registration=person.public_id, standing=person.standing)
    audit(trace, actor=actor, at=at)
    return write_link(person)


@transaction.atomic
def cancel_registration(*, registration: Registration, has_link: bool = False, actor: Actor, at: datetime) -> None:
    """Erase a registration and pass its place to the first who waits.

    Whoever arrived is still counted, nameless, unless the door takes them off while it is open: that was a mistake.
    """
    person = lock_registration(registration)
    seating = person.seating
    require(policies.can_cancel_registration(actor, seating, has_link=has_link))
    queries.erasers.ask(seating.registrations.filter(pk=person.pk))
    if person.has_arrived and (has_link or not policies.can_check_in(actor, seating, at)):
        person.links.all().delete()
        seating.registrations.filter(pk=person.pk).update(**NOBODY)
    else:
        person.delete()
        move_up(seating, at)
    audit(events.RegistrationCancelled(**name_gathering(seating), registration=person.public_id), actor=actor, at=at)


@transaction.atomic
def tell_of_change(*, seating: Seating, news: str = "changed", actor: Actor, at: datetime) -> None:
    """Write once to everybody who got word of a gathering how it stands now, and why.

    Places that were given up while it was cancelled go first to whoever waits.
    """
    seating = lock_seating(seating)
    require(policies.can_keep_list(actor, seating))
    give_places(seating, at)
    queries.heralds.ask(seating, news, at)
    for key in list(seating.registrations.exclude(email="").values_list("pk", flat=True)):
        send_standing.enqueue(key, news)
    audit(events.ChangeTold(**name_gathering(seating)), actor=actor, at=at)


@transaction.atomic
def remind_registered(*, seating: Seating, actor: Actor, at: datetime) -> None:
    """Write to whoever has a place that the day is near, if that is due."""
    seating = lock_seating(seating)
    require(policies.can_keep_list(actor, seating))
    if not queries.is_reminder_due(seating, at):
        return
    seating.reminded_of = seating.gathering.on
    seating.save(update_fields=["reminded_of"])
    for key in list(seating.registrations.filter(standing=Standing.PLACED).values_list("pk", flat=True)):
        send_standing.enqueue(key, "reminder")
    audit(events.PeopleReminded(**name_gathering(seating)), actor=actor, at=at)


@transaction.atomic
def erase_names(*, seating: Seating, actor: Actor, at: datetime) -> None:
    """Erase names, addresses, needs and links, and all that was said by whoever did not come. The counts stay."""
    seating = lock_seating(seating)
    require(policies.can_erase_names(actor, seating, at))
    queries.list_erasers.ask(seating, at)
    queries.erasers.ask(seating.registrations.all())
    RegistrationLink.objects.filter(registration__seating=seating).delete()
    seating.registrations.update(**NOBODY)
    seating.registrations.filter(has_arrived=False).update(table=None, institution=None, **read_profile({}))
    seating.erased_at = at
    seating.save(update_fields=["erased_at"])
    audit(events.NamesErased(**name_gathering(seating)), actor=actor, at=at)


def _check_terms(seating: Seating, places: int, closes_on: date, keep_days: int, at: datetime) -> None:
    gathering = seating.gathering
    counts = queries.count_list(seating) if seating.pk else {"placed": 0, "listed": 0}
    if seating.erased_at:
        raise Refused(None, _("The names were erased already."))
    if not LEAST <= places <= MOST_REGISTRATIONS:  # fewer, once full, would tell a small count of people
        raise Refused("places", _BETWEEN % {"least": LEAST, "most": MOST_REGISTRATIONS})
    if places < counts["placed"]:
        raise Refused(
            "places", _("%(n)s people have a place already: there cannot be fewer.") % {"n": counts["placed"]}
        )
    if closes_on > gathering.on:
        raise Refused("closes_on", _("The last day cannot be after the event."))
    if not seating.pk and closes_on < gathering.jurisdiction.day_of(at) <= gathering.on:
        raise Refused("closes_on", _("That day has passed: nobody could register."))
    if not 1 <= keep_days <= MOST_KEEP_DAYS:
        raise Refused("keep_days", _BETWEEN % {"least": 1, "most": MOST_KEEP_DAYS})
    if counts["listed"] and keep_days > seating.keep_days:
        told = _("People registered knowing that their data is kept for %(n)s days: you can only shorten it.")
        raise Refused("keep_days", told % {"n": seating.keep_days})
