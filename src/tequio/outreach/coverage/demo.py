"""How the demo tells visits."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.outreach.actions import WORKFLOW
from tequio.outreach.coverage.models import Outing
from tequio.plans.models import ActionPlan


def tell_outings(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish a visit to each of some areas, on its day."""
    for area, on in told["areas"].items():
        values = {"title": told["title"], "area": area, "on": on}
        WORKFLOW.publish(item=WORKFLOW.draft(kind=Outing, jurisdiction=plan.jurisdiction, values=values, **who), **who)


TELLERS = {"outings": tell_outings}
