"""How the demo tells official accounts."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.outreach.accounts.models import Handle
from tequio.outreach.actions import WORKFLOW
from tequio.people.models import Institution
from tequio.plans.models import ActionPlan, Commitment


def tell_handles(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish the accounts by which an institution tells of its axis."""
    body = Institution.objects.listed().get(jurisdiction=plan.jurisdiction, name=told["institution"])
    axis = Commitment.objects.get(plan=plan, title=told["commitment"])
    for network, name in told["handles"].items():
        values = {"institution": body, "network": network, "name": name, "commitment": axis}
        WORKFLOW.publish(item=WORKFLOW.draft(kind=Handle, jurisdiction=plan.jurisdiction, values=values, **who), **who)


TELLERS = {"handles": tell_handles}
