"""What the front page of a place shows."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from django.db.models import QuerySet

from tequio.kit.prepared import prepared
from tequio.people.models import Jurisdiction
from tequio.plans.models import Share
from tequio.portal import states
from tequio.portal.queries.front import CARDS, PLANS
from tequio.portal.queries.joined import find_joined
from tequio.record import queries as record
from tequio.tracking import queries as tracking
from tequio.tracking.models import StatusChange

# So many places inside are named; more are searched for.
NAMED = 12
MOVED = 3


@dataclass(frozen=True)
class ShownPlan:
    """A plan in force, the most delayed of its commitments, and how many more it has."""

    glance: tracking.Glance
    verdicts: Sequence[tracking.Verdict]
    more: int
    unproven: int


@dataclass(frozen=True)
class Front:
    """A place's plans in force, and the score of all its plans; how many places lie inside it, and a few themselves.

    `state` is the key of the state that it is or lies in: with its name, it tells the place from all others.
    """

    plans: Sequence[ShownPlan]
    score: tracking.Score
    state: str
    inside: int
    children: Sequence[Jurisdiction]
    moved: Sequence[StatusChange]
    joined: Sequence[Share]
    mark: record.Mark | None
    counted_plans: int = 0  # of how many plans its score is


def front_of(place: Jurisdiction, *, at: datetime) -> Front:
    """Gather the front page of a place, in a fixed number of queries."""
    every, today = tracking.glance_at_place(place, at=at), place.day_of(at)
    glances = [one for one in every if one.plan.start <= today <= one.plan.ends_on][:PLANS] or every[:1]
    plans = [
        ShownPlan(one, one.verdicts[:CARDS], len(one.verdicts[CARDS:]), tracking.count_unproven(one.plan))
        for one in glances
    ]
    subjects = [one.plan.urn for one in glances] + [row.commitment.urn for one in plans for row in one.verdicts]
    inside = place.children.count()
    return Front(
        plans=plans,
        score=tracking.score_plans(every),
        counted_plans=sum(bool(one.verdicts) for one in every),
        state=states.find_key(place),
        inside=inside,
        children=list(place.children.order_by("name")) if 0 < inside <= NAMED else [],
        moved=_select_moved(place.pk),
        joined=find_joined([place.pk])[place.pk],
        mark=record.about(place.urn, *subjects),
    )


@prepared
def _select_moved(place: int) -> QuerySet[StatusChange]:
    return tracking.recent_changes().filter(jurisdiction=place)[:MOVED]
