"""What the demo tells of this room: its bodies, and the sum of what each subject tells."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from tequio.formalities.correspondence.queries import find_by_number
from tequio.forum import actions
from tequio.forum.acts import demo as acts
from tequio.forum.charter import demo as charter
from tequio.forum.joining import demo as joining
from tequio.forum.models import Body, Seat
from tequio.forum.rotation import demo as rotation
from tequio.forum.sessions import demo as sessions
from tequio.people.models import Institution, Office

Told = Mapping[str, Any]


def tell_body(plan: Any, told: Told, who: Told) -> None:
    """Found a body with its seats and whoever holds them, and publish it."""
    body = actions.found_body(jurisdiction=plan.jurisdiction, values=_read_values(plan, told["body"]), **who)
    for one in told["seats"]:
        seat = actions.add_seat(body=body, values=_read_values(plan, one["seat"]), **who)
        for holder in one["holders"]:
            actions.seat_holder(seat=seat, values=_read_values(plan, holder), **who)
    actions.WORKFLOW.publish(item=body, **who)


def tell_nomination(plan: Any, told: Told, who: Told) -> None:
    """Name a substitute by a letter that is registered already."""
    place = plan.jurisdiction
    seat = Seat.objects.get(body__jurisdiction=place, body__short_name=told["body"], label=told["seat"])
    letter = find_by_number(place, told["letter"]).get()
    actions.nominate_substitute(seat=seat, letter=letter, values=_read_values(plan, told["holder"]), **who)


def _read_values(plan: Any, told: Told) -> dict[str, Any]:
    """Read days as days, and what is named by its name: a body by its short one, a commitment by its number."""
    place = plan.jurisdiction
    offices = Office.objects.filter(institution__jurisdiction=place)
    readers: dict[str, Any] = {
        "institution": lambda name: Institution.objects.listed().get(jurisdiction=place, name=name),
        "letter": lambda number: find_by_number(place, number).get(),
        "office": lambda title: offices.get(title=title),
        "secretary": lambda title: offices.get(title=title),
        "parent": lambda name: place.bodies.get(short_name=name),
        "joined": lambda names: Body.objects.filter(short_name__in=names),
        "commitment": lambda number: plan.commitments.order_by("pk")[number - 1],
    } | {name: date.fromisoformat for name in told if name == "since" or name.endswith("_on")}
    return {name: readers[name](value) if name in readers else value for name, value in told.items()}


TELLERS = {
    "body": tell_body,
    "nomination": tell_nomination,
    **sessions.TELLERS,
    **joining.TELLERS,
    **charter.TELLERS,
    **rotation.TELLERS,
    **acts.TELLERS,
}
