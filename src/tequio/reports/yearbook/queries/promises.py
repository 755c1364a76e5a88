"""What was promised, kept and left late in a year, as it stood on its last day. The verdicts are those of tracking."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from functools import cached_property
from zoneinfo import ZoneInfo

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.kit.when import When
from tequio.people.models import Jurisdiction
from tequio.plans.models import Commitment, Milestone, Move
from tequio.plans.vocab import State
from tequio.tracking import queries as tracking
from tequio.tracking.queries import History, Score, Verdict
from tequio.web.loom import Thread


@dataclass(frozen=True)
class Line:
    """A commitment on the last day of a year, and today."""

    then: Verdict
    today: Verdict

    @property
    def has_changed(self) -> bool:
        return self.then.word != self.today.word


@dataclass(frozen=True)
class Due:
    """A step that fell due, the day on which it first did in the year, and how it stood when that ended."""

    milestone: int
    on: date
    thread: Thread
    is_silent: bool
    is_postponed: bool


@dataclass(frozen=True)
class Promises:
    """The commitments of a year, the most delayed first; `older` were due before it, and still owed when it ended."""

    year: int
    until: date
    lines: Sequence[Line]
    older: Sequence[Line]
    missed: Mapping[int, Sequence[date]]  # by milestone, the days that passed before they were moved
    has_kept_before: bool = False

    @cached_property
    def score(self) -> Score:
        return tracking.score_verdicts([one.then for one in self.lines])

    @property
    def begun(self) -> list[Line]:
        return [one for one in self.lines if (day := find_beginning(one.then)) and day.year == self.year]

    @property
    def late(self) -> list[Line]:
        """All that were late, of this year or of an earlier one."""
        found = (one for one in (*self.lines, *self.older) if one.then.delay > 0)
        return sorted(found, key=lambda one: (-one.then.delay, one.then.reported_delay))

    @property
    def owed(self) -> list[Line]:
        """Those of earlier years that were not kept, and yet not late."""
        return [one for one in self.older if one.then.delay <= 0]

    @property
    def kept_lines(self) -> list[Line]:
        return [one for one in self.lines if one.then.is_kept]

    @property
    def others(self) -> list[Line]:
        return [one for one in self.lines if one.then.delay <= 0 and not one.then.is_kept]

    @cached_property
    def due(self) -> list[Due]:
        """The steps whose day came in the year, by that day."""
        found = [
            Due(key, on, thread, not step.is_reported, step.is_postponed(line.then.on) and not thread.is_late)
            for line in self.lines
            for (key, step), thread in zip(line.then.by_milestone.items(), line.then.threads, strict=True)
            if (on := self._find_due_day(key, step.first_end, step.end))
        ]
        return sorted(found, key=lambda one: one.on)

    def _find_due_day(self, key: int, first: When | None, end: When | None) -> date | None:
        """Return the day that was agreed first if it came in the year; else one to which it was moved, and that did."""
        days = filter(None, (first.last if first else None, *self.missed.get(key, ()), end.last if end else None))
        return next((day for day in days if day.year == self.year and day <= self.until), None)

    @property
    def proven(self) -> int:
        """How many of those steps had their evidence accepted."""
        return sum(one.thread.is_accepted for one in self.due)

    @property
    def headline(self) -> str:
        """How many were kept."""
        count, kept = self.score.count, self.score.kept
        if not count:
            return _("This site has no commitment of %(year)s.") % {"year": self.year}
        if not kept and (self.score.unknown or self.score.until):
            return self.score.headline
        if kept == count:
            said = ngettext("Its one commitment was completed.", "Its %(all)s commitments were completed.", count)
        elif kept:
            said = ngettext(
                "%(n)s of %(all)s commitments was completed.", "%(n)s of %(all)s commitments were completed.", kept
            )
        else:
            said = ngettext(
                "Its one commitment had not been completed.",
                "None of its %(all)s commitments had been completed.",
                count,
            )
        return said % {"n": f"{kept:,}", "all": f"{count:,}"}

    @property
    def lateness(self) -> str:
        """How many of the year ended it late, in how many a step had no report, and then those of earlier years."""
        score, late = self.score, self.score.late - self.score.unreported
        if not (self.late or score.unknown or score.kept == score.count):
            return _("Nothing was overdue.")
        own = ngettext("%(n)s ended the year overdue.", "%(n)s ended the year overdue.", late) % {"n": f"{late:,}"}
        unreported = tracking.format_unreported_commitments(score.unreported, is_more=late > 0)
        return self._add_earlier(f"{own if late else ''} {unreported}{'.' if unreported else ''}")

    @property
    def running_lateness(self) -> str:
        """The same of a year that is not over."""
        return self._add_earlier(self.score.lateness if self.lines else "")

    def _add_earlier(self, own: str) -> str:
        older = len(self.late) - self.score.late
        if self.score.late:
            said = _("Counting %(n)s more from earlier years, overdue or unreported: %(all)s.")
        else:
            said = _("From earlier years, overdue or unreported: %(n)s.")
        earlier = said % {"n": f"{older:,}", "all": f"{len(self.late):,}"} if older else ""
        return f"{own.strip()} {earlier}".strip()

    @property
    def waiting(self) -> str:
        """How many were only said to be kept; of past plans, also up to when there is information."""
        if self.score.until:
            return self.score.waiting
        said = ngettext(
            "%(n)s is said to have been done by then, but had not been verified.",
            "%(n)s are said to have been done by then, but had not been verified.",
            self.score.claimed,
        )
        return said % {"n": f"{self.score.claimed:,}"} if self.score.claimed else ""


def read_promises(place: Jurisdiction, *, at: datetime) -> History:
    """Read all that the public commitments of a place went through, in a fixed number of queries."""
    public = Commitment.objects.filter(state=State.PUBLISHED, plan__state=State.PUBLISHED, plan__jurisdiction=place)
    return tracking.read_history(public.select_related("plan__jurisdiction"), at=at)


def judge_year(past: History, year: int, today: date) -> Promises:
    """Say which commitments belong to a year, and how they stood at its end; no query.

    One belongs to each year from its beginning to that in which it was kept, while it was within its term or moved.
    """
    until, before = min(date(year, 12, 31), today), _judge_end(past, year - 1, today)
    lines, older = list[Line](), list[Line]()
    for then in tracking.sort_by_delay(_judge_end(past, year, today).values()):
        key, begins_on = then.commitment.pk, find_beginning(then)
        if begins_on is None or begins_on > until or (before[key].is_kept and begins_on.year < year):
            continue
        if begins_on.year == year or _find_last_day(then).year >= year or then.parts != before[key].parts:
            lines.append(Line(then, past.today[key]))
        elif not then.is_kept and not then.until:  # of a past plan, nothing is known to be owed
            older.append(Line(then, past.today[key]))
    missed = {key: _list_missed_days(past.milestones[key], moves) for key, moves in past.moves.items()}
    return Promises(year, until, lines, older, missed, any(one.is_kept for one in before.values()))


def _list_missed_days(leaf: Milestone, moves: Sequence[Move]) -> list[date]:
    place = leaf.commitment.plan.jurisdiction
    return [one.was_ends_on for one in moves if one.was_ends_on and one.was_ends_on < place.day_of(one.at)]


def _judge_end(past: History, year: int, today: date) -> Mapping[int, Verdict]:
    """Judge at the midnight that ends a year: what was due on its last day, and not done, is late."""
    some = next(iter(past.today.values()), None)
    if some is None or year >= today.year:
        return past.today
    return past.judge_at(datetime(year + 1, 1, 1, tzinfo=ZoneInfo(some.commitment.plan.jurisdiction.time_zone)))


def find_beginning(verdict: Verdict) -> date | None:
    """Return the day on which a commitment began: its own or its plan's, or that on which a step was due or done."""
    days: list[date | None] = [verdict.begins_on or verdict.commitment.plan.start]
    days += [day for one in verdict.parts for day in (one.finished_on, one.end.last if one.end else None)]
    return min(filter(None, days), default=None)


def _find_last_day(verdict: Verdict) -> date:
    ends = [one.last for one in (verdict.promised, *(step.end for step in verdict.parts)) if one]
    return max(ends, default=verdict.commitment.plan.ends_on)
