"""What this subject says in the pages of others."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime
from typing import Any

from django.db.models import Count, Exists, F, OuterRef, Q, QuerySet
from django.utils.translation import gettext as _

from tequio.gatherings import queries as gatherings
from tequio.gatherings.models import Gathering
from tequio.gatherings.queries import Panel
from tequio.gatherings.registration import exports, policies, queries, tasks
from tequio.gatherings.registration.models import Seating
from tequio.gatherings.registration.queries.doubles import count_doubles
from tequio.gatherings.registration.vocab import Standing
from tequio.gatherings.tables import queries as tables
from tequio.gatherings.vocab import State
from tequio.jobs import queries as jobs
from tequio.kit.actor import Actor
from tequio.kit.aspect import Invitation, take_first
from tequio.kit.month import Precision
from tequio.people.models import Jurisdiction
from tequio.web import page
from tequio.web.process import say_effort


def fill() -> None:
    """Speak in the slots below."""
    gatherings.panels.add(invite_to_register)
    gatherings.door_counts.add(queries.count_for_report)
    gatherings.door_doubles.add(count_doubles)
    gatherings.audiences.add(queries.count_reachable)
    tables.arrivals.add(queries.count_arrivals)
    jobs.timetables.add(tasks.timetable)
    page.place_invitations.add_if_used(list_open_registrations)
    page.place_agenda.add_if_used(list_announced)
    gatherings.places_left.add(describe_places)


def describe_places(through: str) -> dict[str, Any]:
    """Return what `with_places` adds to a gathering."""
    placed = Count("registrations", filter=Q(registrations__standing=Standing.PLACED))
    full = (
        Seating.objects.filter(gathering=OuterRef(f"{through}pk")).alias(placed=placed).filter(placed__gte=F("places"))
    )
    return {"registers_until": F(f"{through}seating__closes_on"), "is_full": Exists(full)}


def list_open_registrations(place: Jurisdiction | None, on: date) -> list[Invitation]:
    """Invite to the gatherings that take anybody's registration on a day."""
    found = take_first(_find_announced(on).filter(on__gte=on, seating__closes_on__gte=on), place, "seating__closes_on")
    return [
        replace(
            _make_invitation(one),
            closes_on=min(one.registers_until or one.on, one.on),
            verb=_("Join the waiting list") if one.is_full else _("Register for this event"),
            takes=say_effort(None),
        )
        for one in found
    ]


def list_announced(place: Jurisdiction | None, on: date) -> list[Invitation]:
    """Put the gatherings that are still to come in the agenda, but those for public servants."""
    return [_make_invitation(one) for one in take_first(_find_announced(on), place, "on", "pk")]


def _find_announced(on: date) -> QuerySet[Gathering]:
    return gatherings.with_places(Gathering.objects.filter(gatherings.coming_on(on), is_for_servants=False))


def _make_invitation(met: Gathering) -> Invitation:
    return Invitation(
        met.get_kind_display(),
        met.title,
        met.get_absolute_url(),
        None,
        met.urn,
        place=met.jurisdiction,
        is_full=met.is_full,
        on=met.on,
        precision=met.precision,
        hours=met.hours,
        where=met.venue or (_("From afar") if met.url else ""),
        meeting=exports.make_meeting(met) if met.precision == Precision.DAY else None,
    )


def invite_to_register(gathering: Gathering, actor: Actor, at: datetime) -> Panel | None:
    """Say on a gathering's page whether there are places, never how many are taken; lead its keepers to the list."""
    seating = queries.seating_of(gathering)
    may_offer = policies.can_set_terms(actor, gathering, seating, at)
    may_keep = bool(seating and policies.can_keep_list(actor, seating))
    if not (may_offer or may_keep or (seating and gathering.state == State.ANNOUNCED)):
        return None
    is_open = bool(seating and policies.can_register(seating, at))
    is_full = bool(seating and is_open and queries.count_list(seating)["placed"] >= seating.places)
    told = {"seating": seating, "is_open": is_open, "is_full": is_full, "may_offer": may_offer, "may_keep": may_keep}
    return Panel(gatherings.HEAD, "gatherings/registration/_invitation.html", told)
