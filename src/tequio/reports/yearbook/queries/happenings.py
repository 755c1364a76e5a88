"""What else a year held: plans and data that were published, where people met, what they were asked and said."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from django.db.models import Min, Q
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.catalogue.queries.datasets import published_datasets
from tequio.catalogue.vocab import Standing
from tequio.consultations import queries as consultations
from tequio.contributions import queries as contributions
from tequio.contributions.vocab import State as Shown
from tequio.forum.sessions.queries import public_sessions
from tequio.forum.sessions.vocab import SessionState
from tequio.gatherings import queries as gatherings
from tequio.gatherings.models import Gathering
from tequio.gatherings.vocab import State
from tequio.kit.bounds import Bounds
from tequio.kit.figures import write_amount
from tequio.kit.part import keep_used
from tequio.people.models import Jurisdiction
from tequio.people.vocab import Publicity
from tequio.plans.models import ActionPlan
from tequio.plans.vocab import PublicationKind
from tequio.record import queries as record
from tequio.reports.sections.saying import days_of

NO_MONTH = 0  # of what is known only by its year


@dataclass(frozen=True)
class Happening:
    """Something of a day, with the page that proves it. `count` is of people at a gathering, or of what they said."""

    on: date
    title: str
    url: str
    note: str = ""
    count: int = 0
    is_bad: bool = False
    has_month: bool = True

    @property
    def month(self) -> int:
        return self.on.month if self.has_month else NO_MONTH


@dataclass(frozen=True)
class Happenings:
    """Those of some years, each kind by its days; nothing of a part that the place does without."""

    plans: Sequence[Happening]
    gatherings: Sequence[Happening]
    sessions: Sequence[Happening]
    consultations: Sequence[Happening]
    talk: Sequence[Happening]
    datasets: Sequence[Happening]
    least: int  # the smallest count of people that the place tells

    @property
    def by_day(self) -> list[Happening]:
        """All that happened on one day."""
        found = (*self.plans, *self.gatherings, *self.sessions, *self.consultations, *self.datasets)
        return sorted(found, key=lambda one: one.on)

    @property
    def attendance(self) -> str:
        """How often somebody came, as the reports of the gatherings count; small counts are not in the sum."""
        told = sum(one.count for one in self.gatherings if one.count >= self.least)
        if told and told < sum(one.count for one in self.gatherings):
            few = sum(one.count < self.least for one in self.gatherings)
            return write_amount(Bounds(told + 1, told + few * (self.least - 1)))
        return f"{told:,}" if told else ""

    @property
    def news(self) -> list[str]:
        """How many there were of each kind, in words."""
        failed = sum(one.is_bad for one in self.sessions)
        met, sat = len(self.gatherings), len(self.sessions) - failed
        plans, asked, opened = len(self.plans), len(self.consultations), len(self.datasets)
        counts = (
            (ngettext("%(n)s action plan was published", "%(n)s action plans were published", plans), plans),
            (ngettext("%(n)s event was reported", "%(n)s events were reported", met), met),
            (ngettext("%(n)s session was held", "%(n)s sessions were held", sat), sat),
            (ngettext("%(n)s session lacked its quorum", "%(n)s sessions lacked their quorum", failed), failed),
            (ngettext("%(n)s consultation opened", "%(n)s consultations opened", asked), asked),
            (ngettext("%(n)s dataset was opened", "%(n)s datasets were opened", opened), opened),
        )
        return [words % {"n": f"{count:,}"} for words, count in counts if count]

    def pick_days(self, year: int, month: int | None = None) -> Happenings:
        """Return those of one year, or of one of its months."""
        kinds = (self.plans, self.gatherings, self.sessions, self.consultations, self.talk, self.datasets)
        plans, met, sat, asked, talk, opened = (
            [one for one in kind if one.on.year == year and month in (None, one.month)] for kind in kinds
        )
        return Happenings(plans, met, sat, asked, talk, opened, self.least)


def read_happenings(place: Jurisdiction, first: date, last: date, *, with_unused: bool = False) -> Happenings:
    """Read what happened from one day to another, in the same queries however much it is."""
    keep: Callable[[list[Happening]], list[Happening]] = list if with_unused else keep_used

    def keep_in_order(found: Iterable[Happening]) -> list[Happening]:
        return keep(sorted(found, key=lambda one: (one.on, one.title)))

    zone, least = ZoneInfo(place.time_zone), gatherings.find_least(place)
    span = (datetime.combine(first, time.min, zone), datetime.combine(last, time.max, zone))
    return Happenings(
        plans=keep_in_order(_read_plans(place, span)),
        gatherings=keep_in_order(_read_gatherings(place, first, last, least)),
        sessions=keep_in_order(one for one in _read_sessions(place, span) if first <= one.on <= last),
        consultations=keep_in_order(_read_consultations(place, first, last)),
        talk=keep(sorted(_read_talk(place, span), key=lambda one: (not one.is_bad, -one.count, one.title))),
        datasets=keep_in_order(_read_datasets(place, span)),
        least=least,
    )


def _read_plans(place: Jurisdiction, span: tuple[datetime, datetime]) -> Iterable[Happening]:
    """One that was withdrawn and published again keeps its first day."""
    first = Min("publications__at", filter=Q(publications__kind=PublicationKind.PUBLISHED))
    found = ActionPlan.objects.filter(jurisdiction=place, state=Publicity.PUBLISHED).select_related("jurisdiction")
    for one in found.annotate(published_at=first).filter(published_at__range=span):
        yield Happening(place.day_of(one.published_at), one.name, one.get_absolute_url())


def _read_gatherings(place: Jurisdiction, first: date, last: date, least: int) -> Iterable[Happening]:
    held = Gathering.objects.filter(jurisdiction=place, state=State.REPORTED, on__range=(first, last))
    for one in held.select_related("jurisdiction").prefetch_related("attendance"):
        total = sum(row.total for row in one.attendance.all())
        came = ngettext("%(n)s person came", "%(n)s people came", total) % {"n": f"{total:,}"}
        note = came if total >= least else ""
        has_month = days_of(one)[1].month == one.on.month
        yield Happening(one.on, one.title, one.get_absolute_url(), note, total, has_month=has_month)


def _read_sessions(place: Jurisdiction, span: tuple[datetime, datetime]) -> Iterable[Happening]:
    """A session has its own clock, so its day may lie beside the place's."""
    around = (span[0] - timedelta(days=1), span[1] + timedelta(days=1))
    found = public_sessions().filter(body__jurisdiction=place, starts_at__range=around)
    for one in found.filter(state__in=(SessionState.CLOSED, SessionState.NOT_HELD)):
        has_failed = one.state == SessionState.NOT_HELD
        note = str(one.get_state_display()) if has_failed else ""
        yield Happening(one.on, one.full_name, one.get_absolute_url(), note, is_bad=has_failed)


def _read_consultations(place: Jurisdiction, first: date, last: date) -> Iterable[Happening]:
    """Of a call that went on into the next year, the answers are not all of this one."""
    calls = list(consultations.public_consultations().filter(jurisdiction=place, opens_on__range=(first, last)))
    for turnout in consultations.count_turnouts(calls):
        call = turnout.call
        is_whole = call.closes_on.year == call.opens_on.year and call.closes_on <= last
        is_told = is_whole and turnout.in_words and not turnout.is_growing
        note = _("Answers: %(n)s") % {"n": turnout.in_words} if is_told else ""
        yield Happening(call.opens_on, call.title, call.get_absolute_url(), note)


def _read_talk(place: Jurisdiction, span: tuple[datetime, datetime]) -> Iterable[Happening]:
    """Count what was said of each thing in each year, and what of it was overdue for its answer when that ended."""
    shown = contributions.contributions_of(place).filter(state=Shown.SHOWN, submitted_at__range=span)
    rows = shown.prefetch_related(None).values_list("thread__thing", "submitted_at", "due_on", "answered_at")
    said, overdue = Counter[tuple[str, int]](), Counter[tuple[str, int]]()
    for thing, sent_at, due_on, answered_at in rows:
        year = place.day_of(sent_at).year
        until = min(date(year, 12, 31), span[1].date())
        said[thing, year] += 1
        is_waiting = answered_at is None or place.day_of(answered_at) > until
        overdue[thing, year] += bool(due_on and due_on < until and is_waiting)
    things = record.resolve({thing for thing, _year in said}, with_unused=True)
    for (thing, year), count in said.items():
        late, about = overdue[thing, year], things.get(thing)
        words = ngettext("%(n)s question or comment", "%(n)s questions and comments", count) % {"n": f"{count:,}"}
        waited = ngettext("%(n)s with its answer overdue", "%(n)s with their answers overdue", late)
        note = "; ".join([words, waited % {"n": f"{late:,}"}]) if late else words
        if about and about.url:
            yield Happening(date(year, 1, 1), about.title, about.url, note, count, bool(late), has_month=False)


def _read_datasets(place: Jurisdiction, span: tuple[datetime, datetime]) -> Iterable[Happening]:
    first = Min("versions__published_at", filter=~Q(versions__standing=Standing.DRAFT))
    opened = published_datasets().select_related(None).select_related("jurisdiction").filter(jurisdiction=place)
    for one in opened.annotate(opened_at=first).filter(opened_at__range=span):
        yield Happening(place.day_of(one.opened_at), one.title, one.get_absolute_url())
