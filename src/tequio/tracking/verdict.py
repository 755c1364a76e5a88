"""Was it kept? The rules that answer of a commitment, and the plain words in which they do. Runs no query.

Only what a second person accepted counts as kept. A date that moved makes nothing “on time”, and silence is told as
silence: neither as progress nor as its lack.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from tequio.kit.days import spell_day
from tequio.kit.month import Precision
from tequio.kit.when import When, when
from tequio.plans.queries import Caveat, read_caveat
from tequio.tracking.vocab import LATE_UNREPORTED, UNREPORTED, Outcome, Status

HEADLINES = {
    Outcome.FAILED: gettext_lazy("It was not completed."),
    Outcome.OVERDUE: gettext_lazy("It is not completed yet."),
    Outcome.LATE: gettext_lazy("Not completed yet, and overdue."),
    Outcome.STUCK: gettext_lazy("Not completed yet: it is stuck."),
    Outcome.SILENT: gettext_lazy("Nobody knows how it is going."),
    Outcome.NO_STEPS: gettext_lazy("There is no way to tell whether it is being completed."),
    Outcome.POSTPONED: gettext_lazy("Not completed yet: a milestone was postponed."),
    Outcome.UNDER_WAY: gettext_lazy("Not completed yet, but under way."),
    Outcome.NOT_BEGUN: gettext_lazy("It has not begun yet."),
    Outcome.CLAIMED: gettext_lazy("It is reported as finished; it has yet to be verified."),
    Outcome.KEPT_LATE: gettext_lazy("It was completed, but late."),
    Outcome.KEPT: gettext_lazy("Yes, it was completed."),
}
# The colour and the glyph of each, as the loom has them.
DYES = {
    Outcome.FAILED: "incomplete",
    Outcome.OVERDUE: "late",
    Outcome.LATE: "late",
    Outcome.STUCK: "stuck",
    Outcome.SILENT: "not-started",
    Outcome.NO_STEPS: "not-started",
    Outcome.POSTPONED: "stuck",
    Outcome.UNDER_WAY: "in-progress",
    Outcome.NOT_BEGUN: "not-started",
    Outcome.CLAIMED: "claim",
    Outcome.KEPT_LATE: "accepted",
    Outcome.KEPT: "accepted",
}
DONE = (Outcome.KEPT, Outcome.KEPT_LATE, Outcome.CLAIMED)


def find_end(end: date | None, precision: str, above: date | None, above_precision: str) -> When | None:
    """Return the end of a milestone from bare columns, as `Milestone.ends_on` does: its own, or its key action's."""
    return when(end, precision) or when(above, above_precision)


def count_days_late(last_day: date | None, status: str, on: date) -> int:
    """Count the days since the last one of a milestone. One reported as finished is not late, even under review."""
    return max(0, (on - last_day).days) if last_day and status != Status.FINISHED else 0


def is_late_unreported(*, is_late: bool, is_reported: bool) -> bool:
    """Tell whether a step is past its last day and nobody has reported on it.

    People read LATE_UNREPORTED of it, never "late" or "not started". Sums, colours and orders count it as late, with
    all its days, and it loses every tie: keeping quiet gains nothing.
    """
    return is_late and not is_reported


def format_unreported(count: int, *, is_more: bool = False) -> str:
    """Write how many steps or commitments passed their date unreported; `is_more`: late ones were named before."""
    if is_more:
        said = ngettext(
            "%(n)s more is past its date with no report", "%(n)s more are past their date with no report", count
        )
    else:
        said = ngettext("%(n)s is past its date with no report", "%(n)s are past their date with no report", count)
    return said % {"n": f"{count:,}"} if count else ""


def format_unreported_commitments(count: int, *, is_more: bool = False) -> str:
    """Write in how many commitments a step passed its date unreported: their own end may still lie ahead."""
    if is_more:
        said = _("In %(n)s more, a milestone is past its date with no report")
    else:
        said = _("In %(n)s, a milestone is past its date with no report")
    return said % {"n": f"{count:,}"} if count else ""


def format_late_steps(late: int, unreported: int) -> str:
    """Write in sentences how many steps are past their date; `unreported` is a part of `late`."""
    if reported := late - unreported:
        said = ngettext("%(n)d milestone is overdue.", "%(n)d milestones are overdue.", reported) % {"n": reported}
        return f"{said} {format_unreported(unreported, is_more=True)}." if unreported else said
    said = ngettext(
        "%(n)s milestone is past its date with no report.", "%(n)s milestones are past their date with no report.", late
    )
    return said % {"n": f"{late:,}"} if late else ""


@dataclass(frozen=True)
class Step:
    """A milestone, as far as the rules need it. `first_end` is its end as agreed first, if that moved."""

    status: str = Status.NOT_STARTED
    is_claim: bool = False
    is_reported: bool = False
    begins_on: date | None = None
    end: When | None = None
    first_end: When | None = None
    finished_on: date | None = None
    accepted_on: date | None = None
    # Nobody reported on it, and its plan is a past one that has a last day of information: it is never late.
    is_unknown: bool = False

    @property
    def is_finished(self) -> bool:
        """Reported as finished, whether or not its evidence was accepted."""
        return self.status == Status.FINISHED

    @property
    def is_kept(self) -> bool:
        return self.is_finished and not self.is_claim

    def days_late(self, on: date) -> int:
        """Count the days since its last one, while it is not finished."""
        return count_days_late(self.end.last if self.end and not self.is_unknown else None, self.status, on)

    def is_late_unreported(self, on: date) -> bool:
        """Tell whether its last day has passed without a report."""
        return is_late_unreported(is_late=self.days_late(on) > 0, is_reported=self.is_reported)

    def is_postponed(self, on: date) -> bool:
        """Tell whether it is unfinished past the day that was agreed first."""
        return self.first_end is not None and self.first_end.last < on and not (self.is_finished or self.is_unknown)


@dataclass(frozen=True)
class Case:
    """A commitment on a day of its place.

    In a transversal one each party may owe only some of its steps: `is_enough_kept` and `is_enough_claimed` say that
    every party did what it had to, and `enough_on` by which day: what was done after it makes nothing late.
    """

    parts: Sequence[Step]
    on: date
    begins_on: date | None = None
    end: When | None = None
    is_enough_kept: bool = False
    is_enough_claimed: bool = False
    enough_on: date | None = None
    # False words unreported steps as late ones, for a column that was released so.
    separates_unreported: bool = True
    # What each amendment in force changed, the oldest first.
    amendments: Sequence[Mapping[str, Any]] = ()
    until: date | None = None  # the last day of information of its plan, if that is a past one

    @property
    def caveat(self) -> Caveat:
        """How amendments may have made it look better: the headline and the word of a Verdict always say so."""
        return read_caveat(self.amendments)

    @property
    def steps(self) -> int:
        return len(self.parts)

    @cached_property
    def kept(self) -> int:
        return sum(one.is_kept for one in self.parts)

    @cached_property
    def claimed(self) -> int:
        return sum(one.is_claim for one in self.parts)

    @cached_property
    def late(self) -> int:
        return sum(one.days_late(self.on) > 0 for one in self.parts)

    @cached_property
    def unreported(self) -> int:
        """How many of its late steps nobody has reported on."""
        return sum(one.is_late_unreported(self.on) for one in self.parts) if self.separates_unreported else 0

    @cached_property
    def reported_delay(self) -> int:
        """Its delay by the open steps that somebody reported on."""
        days = [one.days_late(self.on) for one in self.parts if one.is_reported and not one.is_finished]
        if not days or not self.delay:
            return 0
        return max(days) if self.late else self.delay

    @property
    def is_delay_unreported(self) -> bool:
        """Nobody reported on the first date that it missed, from which its days count."""
        return self.delay > self.reported_delay

    @property
    def is_late_unreported(self) -> bool:
        """It missed a date, and no step that did has a report."""
        is_reported = self.reported_delay > 0 or not self.separates_unreported
        return is_late_unreported(is_late=self.delay > 0, is_reported=is_reported)

    @cached_property
    def days_late(self) -> int:
        """Of its most overdue step."""
        return max((one.days_late(self.on) for one in self.parts), default=0)

    @cached_property
    def delay(self) -> int:
        """How many days late lists count it: none if it is done; since its own end, if no open step has one."""
        if self.code in DONE:
            return 0
        if self.code == Outcome.OVERDUE and self.promised and not self.days_late:
            return (self.on - self.promised.last).days
        return self.days_late

    @cached_property
    def promised(self) -> When | None:
        """When it had to end, as it was agreed first: with its last step, if that ends after it."""
        return _find_latest(self.end, *(one.first_end or one.end for one in self.parts))

    @cached_property
    def code(self) -> Outcome:
        """The answer."""
        if not self.parts:
            return Outcome.NO_STEPS
        if self.kept == self.steps or self.is_enough_kept:
            is_late = self._ended_on and self.promised and self._ended_on > self.promised.last
            return Outcome.KEPT_LATE if is_late else Outcome.KEPT
        if self.kept + self.claimed == self.steps or self.is_enough_claimed:
            return Outcome.CLAIMED
        if all(one.is_finished or one.status == Status.INCOMPLETE for one in self.parts):
            return Outcome.FAILED
        return self._judge_unfinished()

    @property
    def word(self) -> str:
        """The answer in a word or two, for lists."""
        if self.code == Outcome.CLAIMED:
            return _("Reported, not verified")
        if self.is_unknown:
            return str(UNREPORTED)
        if self.is_late_unreported and not self._is_past:
            return _("A milestone is past its date with no report")
        return str(LATE_UNREPORTED if self.is_late_unreported else self.code.label)

    @property
    def dye(self) -> str:
        return DYES[self.code]

    @property
    def state(self) -> str:
        """The kind of its glyph and colour (`web/states.py`)."""
        return "unreported" if self.is_late_unreported else self.dye

    @property
    def is_unknown(self) -> bool:
        """Of a past plan: no report tells of any step that it still owed."""
        return self.code == Outcome.SILENT and any(one.is_unknown for one in self.parts)

    @property
    def is_kept(self) -> bool:
        return self.code in (Outcome.KEPT, Outcome.KEPT_LATE)

    @property
    def kept_on(self) -> date | None:
        """The day on which it was finished; none unless it is kept."""
        return self._ended_on if self.is_kept else None

    @property
    def headline(self) -> str:
        if self.is_unknown:
            return _("This site has no record of whether it was completed.")
        if self.until and self.code not in (*DONE, Outcome.FAILED, Outcome.NO_STEPS):
            return _("At its last report it was not completed.")
        if not self.is_late_unreported:
            return str(HEADLINES[self.code])
        if self.unreported in (0, self.steps) or (self._is_past and not self._is_reported):
            return f"{LATE_UNREPORTED}."
        return format_late_steps(self.late, self.unreported)

    @property
    def detail(self) -> str:
        """When it was due, and how far it is."""
        said = "; ".join(filter(None, [self._say_when(), self._say_how_far(), self._format_mixed()]))
        return f"{said[:1].upper()}{said[1:]}."

    def _judge_unfinished(self) -> Outcome:
        if all(one.is_finished or one.is_unknown for one in self.parts):
            return Outcome.SILENT
        is_postponed = any(one.is_postponed(self.on) for one in self.parts)
        if self._is_past and (self.late or not is_postponed):
            return Outcome.OVERDUE
        if self.late:
            return Outcome.LATE
        if any(one.status in (Status.STUCK, Status.INCOMPLETE) for one in self.parts):
            return Outcome.STUCK
        if is_postponed:
            return Outcome.POSTPONED
        if any(one.status != Status.NOT_STARTED for one in self.parts):
            return Outcome.UNDER_WAY
        first = min(filter(None, (one.begins_on or self.begins_on for one in self.parts)), default=None)
        return Outcome.NOT_BEGUN if self._is_reported or (first and first > self.on) else Outcome.SILENT

    @property
    def _is_past(self) -> bool:
        return self.promised is not None and self.promised.last < self.on

    @property
    def _is_reported(self) -> bool:
        return any(one.is_reported for one in self.parts)

    @property
    def _ended_on(self) -> date | None:
        days = (one.finished_on for one in self.parts if one.is_kept)
        return self.enough_on or max(filter(None, days), default=None)

    def _say_when(self) -> str:
        ended_on, due = self._ended_on, self.promised
        if self.code == Outcome.KEPT:
            return _("it ended %(when)s") % {"when": say_when(When(ended_on, Precision.MONTH))} if ended_on else ""
        if due is None:
            return _("it has no end date")
        said = {"when": say_when(due)}
        if self.code == Outcome.KEPT_LATE and ended_on:
            said["then"] = say_when(When(ended_on, due.precision))
            return _("it was due %(when)s and ended %(then)s") % said
        moved = _find_latest(*(one.end for one in self.parts if not one.is_finished))
        if moved and moved.last > due.last and moved.last >= self.on:
            return _("it was due %(when)s, and is now due %(then)s") % (said | {"then": say_when(moved)})
        if self.code == Outcome.CLAIMED and self._is_past:  # nobody is late: its verification is awaited
            return _("its term ended %(when)s") % said
        return (_("it was due %(when)s") if self._is_past or self.until else _("it is due %(when)s")) % said

    def _say_how_far(self) -> str:
        counts = {"n": self.kept, "all": self.steps}
        if not self.parts:
            return _("it lists no milestones")
        if self.is_kept and self.kept < self.steps:
            return _("each party did its share")
        if self.is_kept:
            all_of = ngettext("its only milestone is verified", "its %(n)s milestones are verified", self.kept)
            return all_of % counts
        if self.code == Outcome.NOT_BEGUN:
            return ngettext("it has one milestone", "it has %(all)s milestones", self.steps) % counts
        if not self._is_reported:
            return _("this site has no report on its milestones") if self.until else _("nobody has reported on it")
        if not self.kept and self.until:
            far = _("none of its milestones has been verified on this site")
        elif not self.kept:
            far = ngettext(
                "its only milestone is not verified", "none of its %(all)s milestones is verified", self.steps
            )
        elif self.code == Outcome.FAILED:
            far = ngettext(
                "%(n)s of %(all)s milestones was verified", "%(n)s of %(all)s milestones were verified", self.kept
            )
        else:
            far = ngettext(
                "%(n)s of %(all)s milestones is verified", "%(n)s of %(all)s milestones are verified", self.kept
            )
        return " ".join(filter(None, [far % counts, self._say_the_rest()]))

    def _format_mixed(self) -> str:
        """Where late steps stand beside unreported ones, count what the rest of the detail has not."""
        if not (self.unreported and self.reported_delay):
            return ""
        if self.code == Outcome.LATE:
            return format_unreported(self.unreported)
        return format_late_steps(self.late, self.unreported).rstrip(".").replace(". ", "; ")

    def _say_the_rest(self) -> str:
        """Say the one thing more that the headline needs: what is late, else what waits for its review."""
        if self.steps == 1 or (self.code == Outcome.CLAIMED and not self.kept):
            return ""
        if self.code == Outcome.LATE and (late := self.late - self.unreported):
            return ngettext("and %(n)s is overdue", "and %(n)s are overdue", late) % {"n": late}
        waiting = ngettext("and %(n)s awaits verification", "and %(n)s await verification", self.claimed)
        return waiting % {"n": self.claimed} if self.claimed else ""


def say_when(when: When) -> str:
    """Say a date as people do, as exactly as it is known: “en diciembre de 2020”, “el 15 de marzo de 2021”."""
    said = {"day": when.on.day, "month": spell_day(when.on, "F"), "year": when.on.year}
    if when.precision == Precision.YEAR and when.on == date(when.on.year, 12, 31):
        return _("in %(year)s") % said
    if when.precision == Precision.MONTH:
        return _("in %(month)s %(year)s") % said
    return _("on %(day)s %(month)s %(year)s") % said


def _find_latest(*ends: When | None) -> When | None:
    return max(filter(None, ends), key=lambda one: one.last, default=None)
