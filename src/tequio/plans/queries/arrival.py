"""Whether a plan was over when it came to this site: only such a one may be judged as of a past day."""

from __future__ import annotations

import json
from datetime import date, datetime
from uuid import UUID

from tequio.kit.ids import made_at
from tequio.kit.when import When
from tequio.plans.events import PlanPublished
from tequio.plans.models import ActionPlan, Milestone
from tequio.plans.vocab import PublicationKind, State
from tequio.record import queries as record


def is_past_plan(plan: ActionPlan, *, at: datetime) -> bool:
    """Tell whether all dates of a plan, also as first published, had passed when this site first showed it.

    That is when its first publication was written into the record, as the id of the entry tells, whatever earlier
    instant the entry claims. One that was never public comes at `at`.
    """
    ends, came_at = _list_ends(plan), at
    if first := plan.publications.filter(kind=PublicationKind.PUBLISHED).order_by("number").first():
        text, came_at = json.loads(first.document), first.at
        ends.append(When(date.fromisoformat(text["end"]), text["precision"]).last)
        for entry in record.entries_of(plan.urn).filter(type=PlanPublished.name):
            if entry.stated and entry.stated.data.get("number") == first.number:
                came_at = made_at(UUID(str(entry.stated.id)))
    return max(ends) < plan.jurisdiction.day_of(came_at)


def _list_ends(plan: ActionPlan) -> list[date]:
    commitments = plan.commitments.exclude(state=State.DRAFT)
    steps = Milestone.with_dropped.filter(commitment__in=commitments).select_related("key_action")
    of_steps = (day for one in steps for day in (one.ends_on, one.first_ends_on))
    return [day for day in (plan.ends_on, *(one.ends_on for one in commitments), *of_steps) if day]
