"""How the demo tells the indices and the panorama that its documents cite: `demo/indices/`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.diagnostics.actions import BRIEF_WORKFLOW
from tequio.diagnostics.indices import actions
from tequio.diagnostics.indices.models import Index, Panorama
from tequio.plans.models import ActionPlan


def tell_index(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Write an index with its editions, and publish it."""
    index = actions.save_index(brief=Index(jurisdiction=plan.jurisdiction), values=told, **who)
    for edition in told["editions"]:
        actions.save_edition(brief=index, values=edition, **who)
    BRIEF_WORKFLOW.publish(item=index, **who)


def tell_panorama(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Write a panorama, and publish it."""
    BRIEF_WORKFLOW.publish(
        item=actions.save_panorama(brief=Panorama(jurisdiction=plan.jurisdiction), values=told, **who), **who
    )


TELLERS = {"external_index": tell_index, "panorama": tell_panorama}
