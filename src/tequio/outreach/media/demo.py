"""How the demo tells appearances in the media."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.outreach.actions import WORKFLOW
from tequio.outreach.media.models import Appearance
from tequio.plans.models import ActionPlan, Commitment


def tell_appearance(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """List an appearance of that day."""
    place, axis = plan.jurisdiction, Commitment.objects.get(plan=plan, title=told["commitment"])
    values = {**told, "commitment": axis, "appeared_on": place.day_of(who["at"])}
    WORKFLOW.publish(item=WORKFLOW.draft(kind=Appearance, jurisdiction=place, values=values, **who), **who)


TELLERS = {"appearance": tell_appearance}
