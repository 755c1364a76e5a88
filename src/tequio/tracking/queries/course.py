"""How a plan went over time: what its drawing is told, and the words around it."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property

from django.utils.dates import MONTHS_3
from django.utils.html import format_html_join
from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, npgettext

from tequio.kit.days import write_day, write_digits
from tequio.plans.models import ActionPlan
from tequio.plans.vocab import State
from tequio.tracking.curve import SERIES, Curve, draw_curve
from tequio.tracking.queries.verdicts import Verdict, verdicts_of


@dataclass(frozen=True)
class Course:
    """A plan's steps over time, for `tracking/_course.html`; how many have no date, and of how many it moved."""

    plan: ActionPlan
    curve: Curve
    undated: int
    moved: int
    ahead: int = 0  # reported as finished, and not among those that were due
    ahead_verified: int = 0
    unknown: int = 0  # were due, in a past plan, and nobody reported on them
    postponed: int = 0  # unfinished, and would be due by the day that was agreed first

    @property
    def is_empty(self) -> bool:
        """Nothing has a day, so there is nothing to draw."""
        return not self.curve.promised and not self.curve.reported

    @cached_property
    def finding(self) -> str:
        """What the drawing shows, in one sentence."""
        due, until = self.curve.count_on(self.curve.today).promised, self.plan.reported_until
        if until:
            promise = ngettext("By %(day)s, %(n)s milestone was due", "By %(day)s, %(n)s milestones were due", due)
            promise = promise if due else _("By %(day)s, no milestone was due yet")
        else:
            promise = ngettext("By today %(n)s milestone was due", "By today %(n)s milestones were due", due)
            promise = promise if due else _("No milestone is due yet")
        first = promise % {"n": f"{due:,}", "day": write_day(self.curve.today)}
        ahead, ahead_verified = (self.ahead, self.ahead_verified) if due else (0, 0)
        done = _say_finished(len(self.curve.reported) - ahead, len(self.curve.verified) - ahead_verified)
        nothing = _("on this site none is reported as finished") if until else _("none is reported as finished")
        early = ngettext(
            "Apart from those, %(n)s that was not due yet is reported as finished",
            "Apart from those, %(n)s that were not due yet are reported as finished",
            ahead,
        )
        silent = ngettext("This site has no report of %(n)s", "This site has no reports of %(n)s", self.unknown)
        moved = ngettext(
            "%(n)s more would be due, but was postponed", "%(n)s more would be due, but were postponed", self.postponed
        )
        more = ((silent, self.unknown), (moved, self.postponed), (early, ahead))
        rest = [said % {"n": f"{count:,}"} for said, count in more if count]
        return ". ".join([f"{first}; {done or nothing}", *rest])

    @property
    def words(self) -> dict[str, str]:
        """What each line is called, beside its number."""
        counts = {name: len(getattr(self.curve, name)) for name in SERIES}
        return {
            "promised": npgettext("steps", "promised", "promised", counts["promised"]),
            "reported": npgettext("steps", "reported", "reported", counts["reported"]),
            "verified": npgettext("steps", "verified", "verified", counts["verified"]),
        }

    @property
    def drawing(self) -> SafeString:
        """The SVG, in the reader's language."""
        words = self.words
        counted = ", ".join(f"{len(getattr(self.curve, name)):,} {words[name]}" for name in SERIES)
        words |= {"today": name_last_day(self.plan), "summary": f"{self.finding}. {counted}."}
        return mark_safe(draw_curve(self.curve, words, [str(name).lower().rstrip(".") for name in MONTHS_3.values()]))

    @property
    def table(self) -> SafeString:
        """The rows of its table: a day, and the three counts."""
        today = name_last_day(self.plan).lower()
        rows = (
            (
                write_digits(day) + (f" ({today})" if day == self.curve.today else ""),
                *("–" if count is None else f"{count:,}" for count in counts),
            )
            for day, *counts in self.curve.table
        )
        return format_html_join("", '<tr><th scope="row">{}</th><td>{}</td><td>{}</td><td>{}</td></tr>', rows)


def _say_finished(reported: int, verified: int) -> str:
    said = ngettext("%(n)s is reported as finished", "%(n)s are reported as finished", reported)
    if verified == reported:
        said = ngettext("%(n)s is finished and verified", "%(n)s are finished and verified", reported)
    elif verified:
        said += ngettext(", %(verified)s of them verified", ", %(verified)s of them verified", verified)
    return said % {"n": f"{reported:,}", "verified": f"{verified:,}"} if reported else ""


def name_last_day(plan: ActionPlan) -> str:
    """Name the day up to which the drawings of a plan go."""
    return _("Last information") if plan.reported_until else _("Today")


def course_of(plan: ActionPlan, *, at: datetime) -> Course:
    """Read how the published commitments of a plan went, in a fixed number of queries."""
    commitments = plan.commitments.filter(state=State.PUBLISHED).order_by()
    return trace_course(plan, verdicts_of(commitments, at=at).values(), at=at)


def trace_course(plan: ActionPlan, verdicts: Iterable[Verdict], *, at: datetime) -> Course:
    """Tell when each step of some commitments is due, was finished and was verified; no query."""
    today = plan.cap_day(plan.jurisdiction.day_of(at))
    steps = [step for one in verdicts for step in one.parts]
    ended = [(step, min(today, step.finished_on or today)) for step in steps if step.is_finished]
    curve = Curve(
        promised=sorted(step.end.last for step in steps if step.end),
        reported=sorted(day for _step, day in ended),
        verified=sorted(min(today, max(day, step.accepted_on or day)) for step, day in ended if step.is_kept),
        start=plan.start,
        today=today,
    )
    moved = sum(step.first_end.last != step.end.last for step in steps if step.end and step.first_end)
    ahead = [step.is_kept for step, _day in ended if not step.end or step.end.last > today]
    unknown = sum(step.is_unknown and step.end.last <= today for step in steps if step.end)
    postponed = sum(step.is_postponed(today) and step.end.last > today for step in steps if step.end)
    return Course(plan, curve, len(steps) - len(curve.promised), moved, len(ahead), sum(ahead), unknown, postponed)
