"""How the demo tells maps."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.lab.actions import WORKFLOW
from tequio.lab.maps import queries
from tequio.lab.maps.models import Map
from tequio.plans.models import ActionPlan


def tell_map(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish a map; its layers are styles, by the title of their dataset."""
    offered = {one.dataset.title: one for one in queries.offer_layers(plan.jurisdiction)}
    values = {
        **told,
        "layers": [queries.pin_version(offered[title]) | style for title, style in told["layers"].items()],
    }
    WORKFLOW.publish(item=WORKFLOW.draft(kind=Map, jurisdiction=plan.jurisdiction, values=values, **who), **who)


TELLERS = {"map": tell_map}
