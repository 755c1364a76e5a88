"""How the demo tells initiatives."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.catalogue.queries.citing import offer_versions
from tequio.lab.actions import WORKFLOW
from tequio.lab.initiatives.models import Initiative
from tequio.plans.models import ActionPlan


def tell_initiative(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish an initiative that uses the newest versions of some datasets."""
    newest = {one.dataset.title: one.urn for one in offer_versions(plan.jurisdiction)}
    values = {**told, "sources": [newest[title] for title in told["datasets"]]}
    WORKFLOW.publish(item=WORKFLOW.draft(kind=Initiative, jurisdiction=plan.jurisdiction, values=values, **who), **who)


TELLERS = {"initiative": tell_initiative}
