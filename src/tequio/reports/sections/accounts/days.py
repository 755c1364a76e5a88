"""The days that a report tells of, and the moment at which it looks at commitments."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from django.utils.translation import gettext as _

from tequio.kit.when import EARLIEST
from tequio.paper.writing import Paragraph
from tequio.plans.models import Commitment
from tequio.reports.sections.prose import write_sentence
from tequio.reports.sections.telling import Figure, Scope
from tequio.tracking import queries as tracking
from tequio.tracking.models import Period
from tequio.tracking.queries.lists import public
from tequio.tracking.queries.past import Past, recall_commitments


@dataclass(frozen=True)
class Days:
    """A period as far as it has come; both days, and both instants, belong to it."""

    first: date
    last: date
    since: datetime
    until: datetime
    # What judges lateness: once it is over, the midnight that ends it, so that what was due on its last day is late.
    judged_at: datetime


@dataclass(frozen=True)
class Look:
    """Commitments as they stood `at` the end of a period: its last midnight, or when it was `closed`."""

    scope: Scope
    at: datetime
    closed: Period | None
    commitments: list[Past]

    @property
    def rows(self) -> list[tracking.LeafRow]:
        return [row for one in self.commitments for row in one.rows]

    @property
    def reasons(self) -> dict[str, list[str]]:
        """Why milestones advanced little, by their public ids, as the reports of the closed period said."""
        return {one["id"]: one["reasons"] for one in self.closed.snapshot.body["milestones"]} if self.closed else {}

    @property
    def note(self) -> Paragraph:
        """Say of when its figures are."""
        if self.closed:
            said = _("This is how things stood on %(day)s, when the period “%(period)s” was closed and frozen.")
        elif self.scope.last and self.scope.last < self.scope.today:
            said = _(
                "This is how things stood at the end of %(day)s. Evidence that was accepted later does not count here."
            )
        else:
            said = _("The period is not over: this is how things stand on the day of the data.")
        on = self.scope.place.day_of(self.at) if self.closed else self.scope.last
        said = write_sentence(said, day=on, period=self.closed)
        return Paragraph(
            " ".join((said, _("Titles, weights and who is responsible are as of the date of the data."))), "note"
        )


def read_days(scope: Scope) -> Days:
    """Return the period of a report; without one, all until the day of the data."""
    zone, earliest = ZoneInfo(scope.place.time_zone), date(EARLIEST, 1, 1)
    first, last = max(scope.first or earliest, earliest), max(min(scope.last or scope.today, scope.today), earliest)
    since, until = datetime.combine(first, time.min, zone), datetime.combine(last, time.max, zone)
    return Days(first, last, since, until, until + timedelta.resolution if last < scope.today else until)


def _find_moment(scope: Scope) -> tuple[datetime, Period | None]:
    """Return when commitments are looked at, and the closed period of the plan that ends with the report, if any."""
    days = read_days(scope)
    ended = tracking.periods_of(scope.plan).filter(ends_on=days.last).first() if scope.plan else None
    return (ended.closed_at, ended) if ended and ended.closed_at else (days.judged_at, None)


def look_back(scope: Scope, keys: Iterable[int] | None = None) -> Look:
    """Recall the public commitments of what a report is about, or those of some keys."""
    found = Commitment.objects.filter(public()).select_related("plan__jurisdiction")
    if keys is not None:
        found = found.filter(pk__in=list(keys))
    elif scope.commitment:
        found = found.filter(pk=scope.commitment.pk)
    else:
        found = found.filter(plan=scope.plan) if scope.plan else found.filter(plan__jurisdiction=scope.place)
    at, closed = _find_moment(scope)
    ordered = found.order_by("plan__start", "plan_id", "order", "pk")
    return Look(scope, at, closed, recall_commitments(ordered, at=at, closed=closed))


def count_figure(key: str, label: Any, count: int, *, is_shown: bool = True, rank: int = 0) -> Figure:
    """Return a count as a figure."""
    return Figure(key, str(label), f"{count:,}", is_shown, rank)
