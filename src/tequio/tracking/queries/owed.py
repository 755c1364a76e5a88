"""What a whole commitment owes since some day, among the alerts of its plan (R048, R050, R183)."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime

from django.db.models import QuerySet

from tequio.kit.slot import Slot
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.tracking.queries.rows import AlertRow
from tequio.tracking.vocab import SEVERITY, Alert, Severity


@dataclass(frozen=True)
class OwedAlert:
    """Something that nobody did for a commitment by its day, told as the alerts of milestones are."""

    commitment: Commitment
    alert: Alert
    ends_on: date
    url: str

    @property
    def severity(self) -> Severity:
        return SEVERITY[self.alert]

    @property
    def title(self) -> str:
        return self.commitment.title

    @property
    def milestone(self) -> Milestone | None:
        """None: it is owed by the whole."""
        return None

    @property
    def first_ends_on(self) -> date:
        return self.ends_on


AnyAlert = AlertRow | OwedAlert

# Filled by the subjects of this room whose things are owed by a whole commitment.
commitment_alerts: Slot[[QuerySet[Commitment], datetime], list[OwedAlert]] = Slot("tracking.commitment_alerts")


# Filled by who follows links: the milestones of a plan that publish an address which leads nowhere.
unlinked_milestones: Slot[[ActionPlan], set[int]] = Slot("tracking.unlinked_milestones")


def gravest_first(alerts: Iterable[AnyAlert]) -> list[AnyAlert]:
    """Put the gravest alerts first, and leave the rest as it was."""
    order = list(Severity)
    return sorted(alerts, key=lambda one: order.index(one.severity))


def group_alerts(alerts: Iterable[AnyAlert]) -> list[list[AnyAlert]]:
    """Put together the alerts of each milestone, and those of each whole commitment, in the order of their first."""
    found: dict[tuple[int, Milestone | None], list[AnyAlert]] = {}
    for one in alerts:
        found.setdefault((one.commitment.pk, one.milestone), []).append(one)
    return list(found.values())
