"""What an office owes, whatever the room, by when it is due."""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import TYPE_CHECKING, Any

from django.utils.translation import gettext_lazy as _

from tequio.kit import renames
from tequio.kit.cache import cached
from tequio.kit.duty import Duty, sort_duties
from tequio.people import queries as people
from tequio.people.queries import Officer, duties_of
from tequio.plans.models import ActionPlan
from tequio.tracking.queries.milestone_duties import (
    MILESTONE,
    UNREPORTED,
    Owed,
    describe_owed,
    list_milestone_duties,
    list_owed,
)

DRAFT = "draft"
# The words of the kinds that rooms use; another kind is shown as it is written.
KINDS: dict[str, Any] = {
    "sign-off": _("Legal sign-off"),
    "rights": _("Requests about personal data"),
    "milestone": _("Milestones"),
    "unreported": _("Nobody has reported"),
    "nobody": _("Nobody can report"),
    "unjudged": _("Nobody can review"),
    "link": _("Links to fix"),
    "period": _("Reports of a period"),
    "close": _("Periods to close"),
    "move": _("Dates to decide"),
    "format": _("Indicator formats"),
    "returned": _("Evidence returned to you"),
    "review": _("To review"),
    "question": _("Questions to answer"),
    "answer": _("Questions to answer"),
    "moderation": _("To moderate"),
    "evaluation": _("Evaluations"),
    "final": _("To publish"),
    "errand": _("Shared tasks"),
    "dataset": _("Open data"),
    DRAFT: _("Drafts"),
}
LATE, WEEK, MONTH, LATER, UNDATED = "late", "week", "month", "later", "undated"
AWAITED, OLD = "awaited", "old"
OLD_DAYS = 30  # a search may ask for what is late for longer
GROUPS: dict[str, Any] = {
    LATE: _("Overdue"),
    AWAITED: _("Somebody waits for you"),
    WEEK: _("This week"),
    MONTH: _("This month"),
    LATER: _("Later"),
    UNDATED: _("Without a date"),
    DRAFT: _("Drafts"),
    OLD: _("Overdue for over a month"),  # only of `fold_lines`
}
COUNTED = (LATE, AWAITED, WEEK, MONTH)  # what the head of a desk counts, and leads to


@dataclass(frozen=True)
class Line:
    """A duty, with the words that the page shows."""

    duty: Duty
    group: str
    days_late: int

    @property
    def kind(self) -> Any:
        return kind_word(self.duty.kind)

    @property
    def what(self) -> str:
        """Its words on one line, with a mark between a title and its text."""
        return " · ".join(filter(None, str(self.duty.what).splitlines()))


@dataclass(frozen=True)
class Group:
    """Lines that are due in the same span."""

    code: str
    lines: Sequence[Line]

    @property
    def title(self) -> Any:
        return GROUPS[self.code]


@dataclass(frozen=True)
class Desk:
    """All that is owed, the most overdue first: in the order of its groups, and in each by date."""

    lines: Sequence[Line]
    kinds: Sequence[str]
    abouts: Sequence[str]
    counts: dict[str, int]  # of all lines, by their group
    is_beginning: bool = False  # the place has no plan yet, not even a draft
    overdue: int = 0
    total: int = 0

    @property
    def has_milestones(self) -> bool:
        return not {MILESTONE, UNREPORTED}.isdisjoint(self.kinds)


def kind_word(kind: str) -> Any:
    """Return the words of a kind of duty."""
    return KINDS.get(kind, kind)


def desk_of(officer: Officer, at: datetime, most: int | None = None) -> Desk:
    """Return an officer's duties as lines, judged on the day of their place.

    With `most`, all are counted, but only the first so many are sure to be listed.
    """
    place = officer.office.institution.jurisdiction
    today, order = place.day_of(at), list(GROUPS)
    steps = cached(list_owed, officer, at) if list_milestone_duties in people.duties else []
    others = duties_of(officer, at, without=list_milestone_duties)
    owed = sort_duties(cached(describe_owed, _take_first(steps, most), at) + others)
    counts = Counter(line_of(one, today).group for one in others)
    for due, count in Counter(one[0] for one in steps).items():
        counts[span_of(None if due == date.max else due, today)] += count
    return Desk(
        lines=sorted((line_of(one, today) for one in owed), key=lambda line: order.index(line.group)),
        kinds=list(dict.fromkeys([one[3] for one in steps] + [one.kind for one in others])),
        abouts=sorted({one[1] for one in steps} | {str(one.about) for one in others if one.about}),
        counts={code: counts[code] for code in GROUPS},
        overdue=counts[LATE],
        total=len(steps) + len(others),
        is_beginning=not owed and not ActionPlan.objects.filter(jurisdiction=place).exists(),
    )


def _take_first(steps: list[Owed], most: int | None) -> list[Owed]:
    """Take so many, and the rest of the last one's day and commitment: their words decide their order."""
    if not most or len(steps) <= most:
        return steps
    return steps[: bisect_right(steps, steps[most - 1][:2], key=lambda one: one[:2])]


def fold_lines(lines: Iterable[Line]) -> tuple[list[Line], list[Group]]:
    """Set apart what is late for over a month. Kept because 0.2.0 offered it: the desk folds nothing."""
    listed = list(lines)
    old = [one for one in listed if one.days_late > OLD_DAYS]
    return [one for one in listed if one.days_late <= OLD_DAYS], [Group(OLD, old)] if old else []


def group_lines(lines: Iterable[Line]) -> list[Group]:
    """Return some lines under their spans, in order."""
    found: dict[str, list[Line]] = {}
    for line in lines:
        found.setdefault(line.group, []).append(line)
    return [Group(code, found[code]) for code in GROUPS if code in found]


def line_of(duty: Duty, today: date) -> Line:
    """Return a duty as a line, on a day."""
    late = (today - duty.due).days if duty.due and duty.is_late(today) else 0
    group = span_of(duty.due, today)
    if not late and duty.is_awaited:
        group = AWAITED
    elif not late and duty.kind == DRAFT:
        group = DRAFT
    return Line(duty, group, late)


def span_of(due: date | None, today: date) -> str:
    """Say in which span a day falls: weeks end on Sunday, as calendars here show them."""
    if due is None:
        return UNDATED
    if due < today:
        return LATE
    if due <= today + timedelta(days=7 - today.isoweekday()):
        return WEEK
    return MONTH if (due.year, due.month) == (today.year, today.month) else LATER


if not TYPE_CHECKING:  # our own code asks at the new address
    __getattr__ = renames.of(__name__)
