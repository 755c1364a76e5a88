"""Who sits in a body: now, by sector and sex, and over time."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from django.db.models import Case, Q, QuerySet, Value, When
from django.db.models.functions import Coalesce

from tequio.forum.models import Body, Holder, Seat
from tequio.forum.vocab import KEEPERS, TERM_WARNING_DAYS, Capacity, HolderState
from tequio.people.queries import Officer
from tequio.people.vocab import Sector, Sex
from tequio.web.bars import Bar, make_bars


@dataclass(frozen=True)
class Bench:
    """A seat at an instant: who sits, who waits for the body, and whose term ran out with nobody after."""

    seat: Seat
    titular: Holder | None
    substitute: Holder | None
    waiting: Holder | None
    lapsed: Sequence[Holder]

    @property
    def sitting(self) -> list[Holder]:
        return [one for one in (self.titular, self.substitute) if one]


def read_bench(seat: Seat, at: datetime) -> Bench:
    """Return how a seat is filled at an instant."""
    holders, place = list(seat.holders.all()), seat.body.jurisdiction
    sitting = {one.capacity: one for one in holders if one.sits_at(at, place)}
    waiting = next((one for one in holders if one.is_waiting), None)
    lapsed = [one for one in holders if one.state == HolderState.ACCREDITED and one.capacity not in sitting]
    return Bench(seat, sitting.get(Capacity.TITULAR), sitting.get(Capacity.SUBSTITUTE), waiting, lapsed)


def read_benches(body: Body, at: datetime) -> tuple[list[Bench], list[Seat]]:
    """Return the seats that a body has at an instant, or had at its end; and those of other days."""
    seats = list(body.seats.select_related("institution__merged_into").prefetch_related("holders"))
    day = body.dissolved_on or body.jurisdiction.day_of(at)
    if body.dissolved_on and (ends := [one.ended_at for seat in seats for one in seat.holders.all() if one.ended_at]):
        at = max(ends) - timedelta(microseconds=1)
    return [read_bench(one, at) for one in seats if one.stands_on(day)], [
        one for one in seats if not one.stands_on(day)
    ]


def group_by_sector(benches: Sequence[Bench]) -> list[tuple[str, list[Bench]]]:
    """Return some seats under the names of their sectors."""
    groups = ((str(sector.label), [one for one in benches if one.seat.sector == sector]) for sector in Sector)
    return [(name, group) for name, group in groups if group]


def weigh_sexes(holders: Sequence[Holder | None]) -> list[Bar]:
    """Return how many holders are women and men, and whatever else they said; nothing if none said it."""
    counts = Counter(one.sex for one in holders if one)
    if counts.keys() <= {Sex.UNSAID}:
        return []
    shown = [one for one in Sex if counts[one] or one in (Sex.WOMEN, Sex.MEN)]
    return make_bars(((one.label, counts[one]) for one in shown), counts.total())


def list_chain(seat: Seat, capacity: str) -> list[Holder]:
    """Return whoever was named for a seat in one capacity, the last first."""
    found = seat.holders.filter(capacity=capacity).select_related("letter__jurisdiction", "replaces")
    ordered = found.order_by(Coalesce("since", "ended_at").desc(nulls_first=True), "-pk")
    return list(ordered)


def public_holders() -> QuerySet[Holder]:
    """Return whoever was ever named in a public body; `standing` is its state."""
    found = Holder.objects.filter(seat__body__is_public=True).select_related("seat__body__jurisdiction")
    return found.annotate(
        standing=Case(
            When(since=None, ended_at=None, then=Value(HolderState.WAITING.value)),
            When(since=None, then=Value(HolderState.WITHDRAWN.value)),
            When(ended_at=None, then=Value(HolderState.ACCREDITED.value)),
            default=Value(HolderState.ENDED.value),
        )
    )


def ending_terms(officer: Officer, today: date) -> QuerySet[Holder]:
    """Return the terms that end soon, or have ended with nobody after, in the bodies whose secretary an office is."""
    own = Q(seat__body__secretary=officer.office)
    if officer.role in KEEPERS:
        own |= Q(seat__body__jurisdiction=officer.jurisdiction_id)
    lasting = Q(seat__ends_on=None) | Q(seat__ends_on__gte=today)
    soon = today + timedelta(days=TERM_WARNING_DAYS)
    return public_holders().filter(own, lasting, since__isnull=False, ended_at=None, term_ends_on__lte=soon)


def inherited_vacancies(officer: Officer, today: date) -> QuerySet[Seat]:
    """Return the seats that a successor got and nobody has filled yet: for itself, and for whoever seats members."""
    own = Q(body__secretary=officer.office) | Q(institution=officer.institution_id)
    if officer.role in KEEPERS:
        own |= Q(body__jurisdiction=officer.jurisdiction_id)
    found = Seat.objects.filter(own, body__is_public=True, passed_from__isnull=False, passed_to=None, holders=None)
    return found.exclude(ends_on__lt=today).select_related("body__jurisdiction").distinct()


@dataclass(frozen=True)
class Term:
    """A line of the seats' calendar: the hundredths of a term that have passed, and the days that are left of it."""

    holder: Holder
    passed: int | None
    left: int | None

    @property
    def is_over(self) -> bool:
        return self.left is not None and self.left < 0

    @property
    def ends_soon(self) -> bool:
        return self.left is not None and 0 <= self.left <= TERM_WARNING_DAYS


def measure_term(holder: Holder, today: date) -> Term:
    """Return how far a term has run on a day."""
    if holder.since is None or holder.term_ends_on is None:
        return Term(holder, None, None)
    whole = (holder.term_ends_on - holder.seat.body.jurisdiction.day_of(holder.since)).days + 1
    left = (holder.term_ends_on - today).days
    return Term(holder, min(100, (whole - left) * 100 // whole), left)
