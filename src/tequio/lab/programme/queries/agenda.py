"""When spaces are free."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date, datetime, time, timedelta
from typing import NamedTuple

from django.db.models import QuerySet

from tequio.kit.cache import compare_in_sql
from tequio.lab.programme.models import Booking, Space, Span
from tequio.lab.programme.vocab import BOOK_AHEAD, SHORTEST_BOOKING


class AgendaDay(NamedTuple):
    """A day of a space: whether it opens, and what is left of it."""

    on: date
    is_open: bool
    free: list[Span]


def coming_bookings(at: datetime) -> QuerySet[Booking]:
    """Return the bookings that hold and are not over."""
    held = Booking.objects.filter(is_cancelled=False)
    return held.filter(ends_at__gt=compare_in_sql(at, held, "ends_at")).select_related("space__jurisdiction")


def read_week(spaces: Sequence[Space], first: date, at: datetime) -> dict[Space, list[AgendaDay]]:
    """Return seven days of some spaces of one place, as far ahead as people book; one query."""
    if not spaces:
        return {}
    zone, last = spaces[0].zone, spaces[0].jurisdiction.day_of(at) + BOOK_AHEAD
    days = [day for number in range(7) if (day := first + timedelta(days=number)) <= last]
    begins = datetime.combine(first, time(), zone)
    soonest = at + (begins - at) % SHORTEST_BOOKING
    taken: dict[int, list[Span]] = defaultdict(list)
    rows = coming_bookings(begins).filter(space__in=spaces, starts_at__lt=begins + timedelta(days=7))
    for key, starts, ends in rows.values_list("space", "starts_at", "ends_at"):
        taken[key].append((starts, ends))

    def read_day(space: Space, day: date) -> AgendaDay:
        openings = space.list_openings(day)
        gaps = (gap for opens, ends in openings for gap in _find_gaps(max(opens, soonest), ends, taken[space.pk]))
        return AgendaDay(day, bool(openings), [(one.astimezone(zone), other.astimezone(zone)) for one, other in gaps])

    return {space: [read_day(space, day) for day in days] for space in spaces}


def _find_gaps(since: datetime, until: datetime, taken: Sequence[Span]) -> Iterator[Span]:
    """Yield what bookings, in their order, leave between two instants, if one more fits there."""
    for starts, ends in [*taken, (until, until)]:
        if min(starts, until) - since >= SHORTEST_BOOKING:
            yield since, min(starts, until)
        since = max(since, ends)
