"""Plans at a glance: how many of their commitments are kept, and each one's verdict; from light rows."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property

from django.db.models import QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.kit.prepared import prepared
from tequio.plans.models import ActionPlan, Commitment
from tequio.plans.vocab import State
from tequio.tracking import progress
from tequio.tracking.queries.figures import Measured, figures_of
from tequio.tracking.queries.verdicts import Verdict, verdicts_of
from tequio.tracking.vocab import Outcome

_WORST_FIRST = {code: place for place, code in enumerate(Outcome)}


@dataclass(frozen=True)
class Score:
    """Of some commitments: how many there are, are kept, are late, and wait for the review of their evidence."""

    count: int
    kept: int
    late: int
    claimed: int

    @property
    def dye(self) -> str:
        """The colour of its news, as the loom has them."""
        return "late" if self.late else "accepted" if self.kept else "in-progress"

    @property
    def headline(self) -> str:
        """How many are kept."""
        if self.kept == self.count:
            said = ngettext("Its one commitment is kept.", "All its %(all)s commitments are kept.", self.count)
        elif self.kept:
            said = ngettext(
                "%(n)s of its %(all)s commitments is kept.", "%(n)s of its %(all)s commitments are kept.", self.kept
            )
        else:
            said = ngettext("Its one commitment is not kept.", "None of its %(all)s commitments is kept.", self.count)
        return said % {"n": f"{self.kept:,}", "all": f"{self.count:,}"}

    @property
    def lateness(self) -> str:
        """How many are late; nothing once all are kept."""
        if self.late == self.count:
            said = ngettext("It is running late.", "All %(n)s are running late.", self.late)
        elif self.late:
            said = ngettext("%(n)s is running late.", "%(n)s are running late.", self.late)
        elif self.kept == self.count:
            return ""
        else:
            return _("It is not running late.") if self.count == 1 else _("None is running late.")
        return said % {"n": f"{self.late:,}"}

    @property
    def waiting(self) -> str:
        """How many are said to be kept, and nobody has checked it yet."""
        said = ngettext(
            "%(n)s is said to be done, and awaits its review.",
            "%(n)s are said to be done, and await their review.",
            self.claimed,
        )
        return said % {"n": f"{self.claimed:,}"} if self.claimed else ""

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
    def late_steps(self) -> int:
        return sum(one.late for one in self.verdicts)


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


@prepared
def _select_published(plans: list[int]) -> QuerySet[Commitment]:
    return Commitment.objects.filter(plan__in=plans, state=State.PUBLISHED).order_by()


def sort_by_delay(verdicts: Iterable[Verdict]) -> list[Verdict]:
    """Put the longest delay first; then the worst news; then as in the plan."""
    return sorted(
        verdicts, key=lambda one: (-one.delay, _WORST_FIRST[one.code], one.commitment.order, one.commitment.pk)
    )


def score_verdicts(verdicts: Sequence[Verdict]) -> Score:
    """Count how some commitments stand."""
    return Score(
        count=len(verdicts),
        kept=sum(one.is_kept for one in verdicts),
        late=sum(one.delay > 0 for one in verdicts),
        claimed=sum(one.code == Outcome.CLAIMED for one in verdicts),
    )
