"""What the actions of registration share."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.gatherings.actions._writing import lock_gathering
from tequio.gatherings.queries import find_least
from tequio.gatherings.registration import queries
from tequio.gatherings.registration.actions._letters import send_standing
from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.registration.vocab import (
    CODE_LENGTH,
    LONGEST_INSTITUTION,
    LONGEST_NAME,
    LONGEST_NEEDS,
    MOST_OF_ADDRESS,
    MOST_REGISTRATIONS,
    Standing,
)
from tequio.gatherings.tables.models import Table
from tequio.gatherings.tables.queries import tables_of
from tequio.gatherings.vocab import State
from tequio.kit import ids
from tequio.kit.actor import SYSTEM
from tequio.kit.policy import Refused
from tequio.kit.text import fold, tidy
from tequio.people.actions import count_sensitive
from tequio.people.queries import GROUPS_QUESTION, institution_called, read_profile

# What is erased of a person.
NOBODY = dict.fromkeys(
    ("name", "plain_name", "email", "language", "needs", "code", "other_institution", "joined_codes", "namesakes"), ""
)


def lock_seating(seating: Seating) -> Seating:
    """Lock the gathering, and read its terms anew."""
    return queries.seating_of(lock_gathering(seating.gathering, None)) or seating


def lock_registration(registration: Registration) -> Registration:
    """Lock the gathering, and read a registration anew. Raises Refused if it is gone."""
    found = lock_seating(registration.seating).registrations.exclude(name="").filter(pk=registration.pk).first()
    if found is None:
        raise Refused(None, _("This registration was cancelled or erased."))
    return found


def read_person(seating: Seating, values: Mapping[str, Any]) -> Registration:
    """Return what somebody says of themselves, as a registration that is not saved."""
    name, needs = " ".join(tidy(values.get("name", "")).split()), tidy(values.get("needs", ""))
    if not name:
        raise Refused("name", _("Write something here."))
    for field, text, most in (("name", name, LONGEST_NAME), ("needs", needs, LONGEST_NEEDS)):
        if len(text) > most:
            raise Refused(field, _("Shorten this to %(most)s characters.") % {"most": most})
    table = take_table(seating, values.get("table"))
    said = {"name": name, "plain_name": fold(name), "needs": needs, **read_profile(values)}
    person = Registration(seating=seating, table=table, **said)
    _take_institution(person, values)
    return person


def describe_person(seating: Seating, values: Mapping[str, Any]) -> Registration:
    """Return a registration that is not saved yet, with a code of its own."""
    person = read_person(seating, values)
    if seating.registrations.count() >= MOST_REGISTRATIONS:
        raise Refused(None, _("The list is full, and so is the waiting list."))
    while seating.registrations.filter(code=(code := ids.public_id()[:CODE_LENGTH])).exists():
        continue
    person.code = code
    return person


def count_groups(seating: Seating, values: Mapping[str, Any], at: datetime) -> None:
    """Count the groups of somebody who joins a list that asks for them; the report froze that count too."""
    gathering = seating.gathering
    if seating.asks_groups and not gathering.is_reported:
        place = gathering.jurisdiction
        asked: dict[str, Any] = {"subject": gathering.urn, "questions": [GROUPS_QUESTION], "least": find_least(place)}
        count_sensitive(jurisdiction=place, **asked, said=values, actor=SYSTEM, at=at)


def _take_institution(person: Registration, values: Mapping[str, Any]) -> None:
    """Give somebody the institution that they chose or typed, and its sector unless they said their own."""
    place, typed = person.seating.gathering.jurisdiction, " ".join(tidy(values.get("other_institution", "")).split())
    if len(typed) > LONGEST_INSTITUTION:
        raise Refused("other_institution", _("Shorten this to %(most)s characters.") % {"most": LONGEST_INSTITUTION})
    body = values.get("institution") or (institution_called(place, typed) if typed else None)
    if body and body.jurisdiction_id != place.pk:
        raise Refused("institution", _("Choose an institution from this government's directory."))
    if body and body.is_listed:
        person.institution, person.sector = body, person.sector or body.sector
    else:
        person.other_institution = typed


def take_table(seating: Seating, table: Table | None) -> Table | None:
    """Return the table that was chosen. Raises Refused unless it is a public one of this gathering."""
    if table and not tables_of(seating.gathering).filter(pk=table.pk).exists():
        raise Refused("table", _("Choose one of this event's tables."))
    return table


def name_gathering(seating: Seating) -> dict[str, Any]:
    """Return what every event of a registration is about."""
    return {"tenant": seating.gathering.jurisdiction.urn, "subject": seating.gathering.urn}


def check_address(sharing: int) -> None:
    """Raise Refused if an address that so many others have cannot take one more person."""
    if sharing >= MOST_OF_ADDRESS:
        said = _("One email address can register up to %(most)s people. Use another.")
        raise Refused("email", said % {"most": MOST_OF_ADDRESS})


def count_free(seating: Seating) -> int:
    """Count the places that nobody has."""
    return max(0, seating.places - seating.registrations.filter(standing=Standing.PLACED).count())


def move_up(seating: Seating, at: datetime) -> None:
    """Give the free places to the first who wait, and tell them."""
    for key in give_places(seating, at):
        send_standing.enqueue(key, "moved-up")


def give_places(seating: Seating, at: datetime) -> list[int]:
    """Give the free places while the gathering is still to come; return the keys of who got one."""
    gathering = seating.gathering
    if gathering.state != State.ANNOUNCED or gathering.on < gathering.jurisdiction.day_of(at):
        return []
    first = list(queries.waiting_list(seating).values_list("pk", flat=True)[: count_free(seating)])
    seating.registrations.filter(pk__in=first).update(standing=Standing.PLACED)
    return first
