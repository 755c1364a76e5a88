"""What this subject says in the pages of others."""

from __future__ import annotations

from datetime import date, datetime

from django.utils.translation import gettext as _

from tequio.gatherings import queries as gatherings
from tequio.gatherings.models import Gathering
from tequio.gatherings.queries import Panel
from tequio.gatherings.registration import policies, queries, tasks
from tequio.gatherings.registration.models import Seating
from tequio.gatherings.tables import queries as tables
from tequio.gatherings.vocab import State
from tequio.jobs import queries as jobs
from tequio.kit.actor import Actor
from tequio.kit.aspect import Invitation
from tequio.people.models import Jurisdiction
from tequio.web import page


def fill() -> None:
    """Speak in the slots below."""
    gatherings.panels.add(invite_to_register)
    gatherings.door_counts.add(queries.count_for_report)
    tables.arrivals.add(queries.count_arrivals)
    jobs.timetables.add(tasks.timetable)
    page.place_invitations.add_if_used(list_open_registrations)


def list_open_registrations(place: Jurisdiction, on: date) -> list[Invitation]:
    """Invite to the gatherings that take anybody's registration on a day."""
    coming = {"gathering__jurisdiction": place, "gathering__state": State.ANNOUNCED, "gathering__on__gte": on}
    found = Seating.objects.filter(**coming, closes_on__gte=on, gathering__is_for_servants=False).select_related(
        "gathering__jurisdiction"
    )
    what = _("Open registration for a gathering")
    return [
        Invitation(what, one.gathering.title, one.gathering.get_absolute_url(), one.last_day, one.gathering.urn)
        for one in found
    ]


def invite_to_register(gathering: Gathering, actor: Actor, at: datetime) -> Panel | None:
    """Say on a gathering's page whether there are places, never how many are taken; lead its keepers to the list."""
    seating, may_offer = queries.seating_of(gathering), policies.can_offer_registration(actor, gathering)
    may_keep = bool(seating and policies.can_keep_list(actor, seating))
    if not (may_offer or may_keep or (seating and gathering.state == State.ANNOUNCED)):
        return None
    is_open = bool(seating and policies.can_register(seating, at))
    is_full = bool(seating and is_open and queries.count_list(seating)["placed"] >= seating.places)
    told = {"seating": seating, "is_open": is_open, "is_full": is_full, "may_offer": may_offer, "may_keep": may_keep}
    return Panel(10, "gatherings/registration/_invitation.html", told)
