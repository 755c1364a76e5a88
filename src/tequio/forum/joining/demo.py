"""How the demo tells calls to civil society: what `demo/joining/` says, by the actions that people would use."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.formalities.correspondence.queries import find_by_number
from tequio.forum.joining import actions
from tequio.forum.models import Body
from tequio.plans.models import ActionPlan


def tell_appeal(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish the call of a body, and enter the letters that answered it."""
    body = Body.objects.get(jurisdiction=plan.jurisdiction, short_name=told["body"])
    appeal = actions.WORKFLOW.publish(item=actions.draft_appeal(body=body, values=told, **who), **who)
    for one in told["interests"]:
        actions.register_interest(
            appeal=appeal, letter=find_by_number(plan.jurisdiction, one["letter"]).get(), values=one, **who
        )


TELLERS = {"appeal": tell_appeal}
