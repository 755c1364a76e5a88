"""A gathering for calendars, and its list for whoever keeps it. A person's profile is only ever counted."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from django.conf import settings

from tequio.gatherings.models import Gathering
from tequio.gatherings.registration import queries
from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.registration.vocab import Standing
from tequio.gatherings.vocab import State
from tequio.kit.dictionary import column
from tequio.kit.hours import read_hours
from tequio.kit.month import Precision
from tequio.paper import ical

FIELDS = (
    column("name", "string", "Nombre de la persona", "Name of the person", heading=("Nombre", "Name")),
    column("email", "string", "Su correo", "Their mail address", heading=("Correo", "E-mail")),
    column("code", "string", "Lo que muestra al llegar", "What they show at the door", heading=("Código", "Code")),
    column("standing", "string", "Su lugar", "Their place", heading=("Situación", "Standing"), codes=Standing.choices),
    column("table", "string", "Tema de su mesa", "Theme of their table", heading=("Mesa", "Table")),
    column("needs", "string", "Apoyos que pidió", "Support that they asked for", heading=("Apoyos", "Needs")),
    column("arrived", "boolean", "Si llegó", "Whether they arrived", heading=("Llegó", "Arrived")),
    column("institution", "string", "De dónde viene", "Where they come from", heading=("Institución", "Institution")),
)


def list_records(people: Iterable[Registration]) -> Iterator[dict[str, Any]]:
    """Yield a record for each person."""
    for one in people:
        said = {name: getattr(one, name) for name in ("name", "email", "standing", "needs")}
        yield said | {
            "code": one.spoken_code,
            "table": one.table.theme if one.table else "",
            "arrived": one.was_seen,
            "institution": one.institution_name,
        }


def write_roster(seating: Seating, at: datetime) -> dict[str, Any]:
    """Return the list as a telephone at the door holds it: neither addresses nor needs, and until the day after.

    Times are seconds from now, since the clock of a telephone may be wrong.
    """
    seats, opens = queries.find_seats(seating), _find_midnight(seating.gathering)
    people = [
        {
            "code": one.code,
            "name": one.name,
            "institution": one.institution_name,
            "seat": seats.get(one.pk) or str(one.table or ""),
            "waits": one.standing == Standing.WAITING,
            "marks": one.all_marks,
        }
        for one in queries.search_list(seating)
    ]
    ends = max(opens + timedelta(days=2), at + timedelta(hours=1))
    return {"people": people, "opens": (opens - at).total_seconds(), "ends": (ends - at).total_seconds()}


def make_meeting(gathering: Gathering) -> ical.Meeting:
    """Return a gathering for a calendar: at its hours if they leave no doubt, else for the whole day."""
    midnight, hours = _find_midnight(gathering), read_hours(gathering.hours)
    starts, ends = hours or (timedelta(), timedelta(days=1))
    page = settings.BASE_URL + gathering.get_absolute_url()
    return ical.Meeting(
        uid=gathering.urn,
        starts_at=midnight + starts,
        ends_at=midnight + ends,
        title=gathering.title,
        changed_at=gathering.changed_at,
        text="\n".join(filter(None, [gathering.hours, gathering.purpose, gathering.url, page])),
        where=gathering.venue or gathering.url,
        url=page,
        revision=gathering.revision + (gathering.state == State.CANCELLED),  # RFC 5546, 2.1.4
        # One that was put off to some day of a month leaves calendars until it has its day.
        is_cancelled=gathering.state == State.CANCELLED or gathering.precision != Precision.DAY,
        is_all_day=hours is None,
    )


def _find_midnight(gathering: Gathering) -> datetime:
    return datetime.combine(gathering.on, time(), ZoneInfo(gathering.jurisdiction.time_zone))
