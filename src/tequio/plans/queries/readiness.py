"""Which drafts of a plan could be published today, and what the others lack."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from tequio.plans import checks
from tequio.plans.models import ActionPlan, Commitment
from tequio.plans.queries.sheet import with_sheet
from tequio.plans.vocab import State


@dataclass(frozen=True)
class Readiness:
    """A draft, and what stands in the way of publishing it."""

    commitment: Commitment
    blocking: Sequence[checks.Check]

    @property
    def is_ready(self) -> bool:
        """Say whether it can be published with a click: a strict place also asks for the session that approved it."""
        return not self.blocking and not (checks.is_strict(self.commitment) and checks.lacks_approval(self.commitment))

    @cached_property
    def warnings(self) -> list[checks.Check]:
        """What is told before it becomes public, and stops nothing."""
        return checks.find_warnings(self.commitment)

    @property
    def others(self) -> int:
        """How many things stand in the way besides the first."""
        return max(0, len(self.blocking) - 1)


def readiness_of(plan: ActionPlan) -> list[Readiness]:
    """Return the drafts of a plan that were never public, in order."""
    drafts = with_sheet(Commitment.objects.filter(plan=plan, state=State.DRAFT))
    return [Readiness(one, checks.find_obstacles(one)) for one in drafts.order_by("order", "pk")]
