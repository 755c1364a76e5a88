"""How a plan went over time: what its drawing is told, and the words around it."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime
from functools import cached_property

from django.utils.dates import MONTHS_3
from django.utils.html import format_html_join
from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, npgettext

from tequio.kit.month import Precision, last_day
from tequio.plans.models import ActionPlan, Milestone
from tequio.plans.vocab import State
from tequio.tracking.curve import SERIES, Curve, draw_curve
from tequio.tracking.vocab import Status

_DATES = ("end", "precision", "key_action__end", "key_action__precision", "original_ends_on")
_STANDING = tuple(f"standing__{one}" for one in ("status", "is_claim", "finished_on", "finished_at", "since"))


@dataclass(frozen=True)
class Course:
    """A plan's steps over time, for `tracking/_course.html`; how many have no date, and of how many it moved."""

    plan: ActionPlan
    curve: Curve
    undated: int
    moved: int

    @property
    def is_empty(self) -> bool:
        """Nothing has a day, so there is nothing to draw."""
        return not self.curve.promised and not self.curve.reported

    @cached_property
    def finding(self) -> str:
        """What the drawing shows, in one sentence."""
        due, reported = self.curve.count_on(self.curve.today).promised, len(self.curve.reported)
        promise = ngettext("By today %(n)s step was due", "By today %(n)s steps were due", due)
        done = ngettext("%(n)s is reported as finished", "%(n)s are reported as finished", reported)
        first = promise % {"n": f"{due:,}"} if due else _("No step is due yet")
        second = done % {"n": f"{reported:,}"} if reported else _("none is reported as finished")
        return f"{first}; {second}"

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
        words |= {"today": _("Today"), "summary": f"{self.finding}. {counted}."}
        return mark_safe(draw_curve(self.curve, words, [str(name).lower().rstrip(".") for name in MONTHS_3.values()]))

    @property
    def table(self) -> SafeString:
        """The rows of its table: a day, and the three counts."""
        today = _("Today").lower()
        rows = (
            (
                f"{day:%d/%m/%Y}" + (f" ({today})" if day == self.curve.today else ""),
                *("–" if count is None else f"{count:,}" for count in counts),
            )
            for day, *counts in self.curve.table
        )
        return format_html_join("", '<tr><th scope="row">{}</th><td>{}</td><td>{}</td><td>{}</td></tr>', rows)


def course_of(plan: ActionPlan, *, at: datetime) -> Course:
    """Read when each step of a plan's published commitments is due, was finished and was verified; one query."""
    place = plan.jurisdiction
    today = place.day_of(at)
    promised: list[date] = []
    reported: list[date] = []
    verified: list[date] = []
    moved = 0
    leaves = Milestone.objects.filter(commitment__plan=plan, commitment__state=State.PUBLISHED).order_by()
    rows = leaves.values_list(*_DATES, *_STANDING)
    for end, precision, above, above_precision, first, status, is_claim, ended_on, ended_at, since in rows:
        if due := _find_last_day(end, precision) or _find_last_day(above, above_precision):
            promised.append(due)
            moved += first not in (None, due)
        if status == Status.FINISHED:
            ended_on = min(today, ended_on or place.day_of(ended_at or since or at))
            reported.append(ended_on)
            if not is_claim:  # it has had this status since its evidence was accepted
                verified.append(min(today, max(ended_on, place.day_of(since or at))))
    curve = Curve(sorted(promised), sorted(reported), sorted(verified), start=plan.start, today=today)
    return Course(plan, curve, undated=len(rows) - len(promised), moved=moved)


def _find_last_day(end: date | None, precision: str | None) -> date | None:
    return last_day(end.year, end.month) if end and precision == Precision.MONTH else end
