"""What the route says elsewhere: what holds a version back, and what is on a desk."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from tequio.catalogue.queries.datasets import obstacles
from tequio.catalogue.route.policies import can_shape_route
from tequio.catalogue.route.queries.progress import Station
from tequio.catalogue.route.queries.routes import list_obstacles, routes_for_desk
from tequio.kit.duty import Duty
from tequio.people import queries as people
from tequio.people.policies import coordinates
from tequio.people.queries import Ability, Officer


def fill_route() -> None:
    """Speak in the slots below."""
    obstacles.add(list_obstacles)
    people.duties.add_if_used(list_steps_owed)
    people.abilities.add(
        lambda: [Ability(gettext_lazy("Change the steps of the opening route"), can_shape_route, "catalogue")]
    )


def list_steps_owed(officer: Officer, at: datetime) -> list[Duty]:
    """Say which steps an office has to see to: those with a day, and those that wait for the coordination."""
    today = officer.office.institution.jurisdiction.day_of(at)
    return [
        Duty(
            uid=f"{route.dataset.urn}:{one.step.code}:{route.number}",
            kind=_("Opening route"),
            what=str(one.step),
            url=f"{route.url}#paso-{one.step.code}",
            due=one.due_on,
            about=route.dataset.title,
            step=one.said.verb,
            is_awaited=_waits_for_coordination(one),
        )
        for route in routes_for_desk(officer, today)
        for one in route.stations
        if not one.is_done and _is_owed(one, officer)
    ]


def _waits_for_coordination(station: Station) -> bool:
    route = station.route
    return bool(station.step.is_reserved and station.holds_back and route.table and not route.is_open)


def _is_owed(station: Station, officer: Officer) -> bool:
    if station.step.is_reserved:
        is_asked = bool(station.due_on) or _waits_for_coordination(station)
        return is_asked and coordinates(officer, officer.jurisdiction_id)
    return bool(station.due_on) and station.route.dataset.institution.current_id == officer.institution_id
