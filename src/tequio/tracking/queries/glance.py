"""Plans at a glance: how many of their commitments are kept, and each one's verdict; from light rows."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from functools import cached_property

from django.db.models import QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.kit.prepared import prepared
from tequio.people.models import Jurisdiction
from tequio.plans.models import ActionPlan, Commitment
from tequio.plans.vocab import State
from tequio.tracking import progress
from tequio.tracking.queries.figures import Measured, figures_of
from tequio.tracking.queries.step_counts import StepCount, count_parts, find_until, write_as_of
from tequio.tracking.queries.verdicts import Verdict, format_amended, verdicts_of
from tequio.tracking.verdict import format_late_steps, format_unreported_commitments
from tequio.tracking.vocab import Outcome

_WORST_FIRST = {code: place for place, code in enumerate(Outcome)}


@dataclass(frozen=True)
class Score:
    """Of some commitments: how many there are, are kept, are late, and wait for the review of their evidence.

    `unreported` is the part of `late` that passed its date without a report; sentences count the two apart.
    """

    count: int
    kept: int
    late: int
    claimed: int
    unreported: int = 0
    steps: int = 0
    claimed_steps: int = 0
    amended: int = 0  # those whose headline has a caveat
    unknown: int = 0  # of a past plan, of which no report says whether they were kept
    until: date | None = None  # the last day of information, if all are of past plans
    on: date | None = field(default=None, compare=False)

    @property
    def dye(self) -> str:
        """The colour of its news, as the loom has them."""
        return "late" if self.late else "accepted" if self.kept else "in-progress"

    @property
    def headline(self) -> str:
        """How many are kept; while none is, how many are reported as finished."""
        if self.kept == self.count:
            said = ngettext(
                "Its only commitment is completed.", "Each of its %(all)s commitments is completed.", self.count
            )
        elif self.kept:
            said = ngettext(
                "%(n)s of its %(all)s commitments is completed.",
                "%(n)s of its %(all)s commitments are completed.",
                self.kept,
            )
        elif self.claimed == self.count:
            said = ngettext(
                "Its only commitment is reported as finished, not verified yet.",
                "Each of its %(all)s commitments is reported as finished, not verified yet.",
                self.count,
            )
        elif self.claimed:
            said = ngettext(
                "%(n)s of its %(all)s commitments is reported as finished, not verified yet.",
                "%(n)s of its %(all)s commitments are reported as finished, not verified yet.",
                self.claimed,
            )
        elif self.unknown == self.count:
            said = ngettext(
                "This site has no report of whether its only commitment was completed.",
                "This site has no report of whether its %(all)s commitments were completed.",
                self.count,
            )
        elif self.unreported or self.unknown or self.until:
            said = ngettext(
                "Its only commitment does not count as completed.",
                "None of its %(all)s commitments counts as completed.",
                self.count,
            )
        else:
            said = ngettext(
                "Its only commitment is not completed.", "None of its %(all)s commitments is completed.", self.count
            )
        return said % {"n": f"{self.kept or self.claimed:,}", "all": f"{self.count:,}"}

    @property
    def lateness(self) -> str:
        """How many are late, and how many passed their date unreported; nothing once all are finished."""
        late = self.late - self.unreported
        if self.count in (self.kept, self.claimed):
            return ""
        if not self.late and (self.unknown or self.until):
            return ""
        if not self.late:
            return _("It is not overdue.") if self.count == 1 else _("None is overdue.")
        if self.unreported == self.count:
            said = ngettext(
                "One of its milestones is past its date with no report.",
                "In each of the %(n)s, a milestone is past its date with no report.",
                self.count,
            )
            return said % {"n": f"{self.count:,}"}
        if late == self.count:
            said = ngettext("It is overdue.", "Each of the %(n)s is overdue.", late)
        else:
            said = ngettext("%(n)s is now overdue.", "%(n)s are now overdue.", late) if late else ""
        unreported = f"{format_unreported_commitments(self.unreported, is_more=late > 0)}." if self.unreported else ""
        return " ".join(filter(None, [said % {"n": f"{late:,}"}, unreported]))

    @property
    def waiting(self) -> str:
        """What the two sentences leave out, and up to when past plans have information."""
        return f"{self._write_rest()} {write_as_of(None, self.until)}".strip()

    @property
    def closing(self) -> str:
        """What follows the headline and the lateness in its summary."""
        return f"{self._write_rest()} {write_as_of(self.on, self.until)}".strip()

    @property
    def explanation(self) -> str:
        """What follows the headline in its summary."""
        return f"{self.lateness} {self.closing}".strip()

    @property
    def summary(self) -> str:
        """The one sentence of a place or a plan, wherever it stands; nothing where there is no commitment."""
        return f"{self.headline} {self.explanation}" if self.count else ""

    def _write_rest(self) -> str:
        """Tell what nobody has checked yet, and the rest of a mixed count."""
        found = []
        if self.kept and self.claimed:
            said = ngettext(
                "%(n)s is reported as finished, not verified yet.",
                "%(n)s are reported as finished, not verified yet.",
                self.claimed,
            )
            found.append(said % {"n": f"{self.claimed:,}"})
        if 0 < self.unknown < self.count:
            said = _("Of %(n)s, there are no reports here.")
            found.append(said % {"n": f"{self.unknown:,}"})
        if self.unreported and (rest := self.count - self.kept - self.claimed - self.late - self.unknown):
            said = ngettext("The other one is not overdue.", "The other %(n)s are not overdue.", rest)
            found.append(said % {"n": f"{rest:,}"})
        if self.claimed_steps and not self.kept and self.claimed < self.count < self.steps:
            said = ngettext(
                "%(n)s milestone that was reported as finished awaits verification.",
                "%(n)s milestones that were reported as finished await verification.",
                self.claimed_steps,
            )
            found.append(said % {"n": f"{self.claimed_steps:,}"})
        if self.amended:
            found.append(format_amended(self.amended))
        return " ".join(found)

    @property
    def sentence(self) -> str:
        """All of it as plain text; nothing where there is no commitment."""
        return " ".join(filter(None, [self.headline, self.lateness, self.waiting])) if self.count else ""


@dataclass(frozen=True)
class Glance(Measured):
    """A plan with its figures and the verdicts of its published commitments, the most delayed first."""

    plan: ActionPlan
    verdicts: Sequence[Verdict]

    @cached_property
    def score(self) -> Score:
        return score_verdicts(self.verdicts)

    @property
    def step_count(self) -> StepCount:
        return count_parts(part for one in self.verdicts for part in one.step_parts)

    @property
    def late_steps(self) -> int:
        return sum(one.late for one in self.verdicts)

    @property
    def late_steps_in_words(self) -> str:
        return format_late_steps(self.late_steps, sum(one.unreported for one in self.verdicts))


def glance_at_plans(plans: Iterable[ActionPlan], *, at: datetime) -> list[Glance]:
    """Judge and measure some plans, whose places must be at hand, in a fixed number of queries."""
    rows = {one.pk: one for one in plans}
    commitments = _select_published(list(rows))
    for one in commitments:
        one.plan = rows[one.plan_id]
    figures = figures_of([one.pk for one in commitments])
    judged: dict[int, list[Verdict]] = defaultdict(list)
    for verdict in sort_by_delay(verdicts_of(commitments, at=at).values()):
        judged[verdict.commitment.plan_id].append(verdict)
    return [
        Glance(progress.mean(figures[one.commitment.pk] for one in judged[key]), plan=plan, verdicts=judged[key])
        for key, plan in rows.items()
    ]


def glance_at_place(place: Jurisdiction, *, at: datetime) -> list[Glance]:
    """Do the same with all public plans of a place, the newest first."""
    return glance_at_plans(place.plans.filter(state=State.PUBLISHED).order_by("-start", "-pk"), at=at)


def score_plans(glances: Iterable[Glance]) -> Score:
    """Count how the commitments of some plans stand."""
    return score_verdicts([verdict for one in glances for verdict in one.verdicts])


@prepared
def _select_published(plans: list[int]) -> QuerySet[Commitment]:
    return Commitment.objects.filter(plan__in=plans, state=State.PUBLISHED).order_by()


def sort_by_delay(verdicts: Iterable[Verdict]) -> list[Verdict]:
    """Put the longest delay first; then what nobody reported; then the worst news; then as in the plan."""
    return sorted(
        verdicts,
        key=lambda one: (
            -one.delay,
            one.reported_delay,
            -one.unreported if one.delay else 0,
            _WORST_FIRST[one.code],
            one.commitment.order,
            one.commitment.pk,
        ),
    )


def score_verdicts(verdicts: Sequence[Verdict]) -> Score:
    """Count how some commitments stand."""
    return Score(
        unknown=sum(one.is_unknown for one in verdicts),
        until=find_until(one.until for one in verdicts),
        on=max((one.on for one in verdicts), default=None),
        count=len(verdicts),
        kept=sum(one.is_kept for one in verdicts),
        late=sum(one.delay > 0 for one in verdicts),
        claimed=sum(one.code == Outcome.CLAIMED for one in verdicts),
        unreported=sum(one.is_late_unreported for one in verdicts),
        steps=sum(one.steps for one in verdicts),
        claimed_steps=sum(one.claimed for one in verdicts),
        amended=sum(any(one.caveat) for one in verdicts),
    )
