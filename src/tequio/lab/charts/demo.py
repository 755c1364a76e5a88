"""How the demo tells charts."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.catalogue.queries.datasets import published_datasets
from tequio.lab.actions import WORKFLOW
from tequio.lab.charts.models import Chart
from tequio.plans.models import ActionPlan


def tell_chart(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish a chart of the newest version of a dataset."""
    dataset = published_datasets().get(jurisdiction=plan.jurisdiction, title=told["dataset"])
    values = {**told, "version": dataset.current, "credit": "Equipo inventado para la demostración"}
    WORKFLOW.publish(item=WORKFLOW.draft(kind=Chart, jurisdiction=plan.jurisdiction, values=values, **who), **who)


TELLERS = {"chart": tell_chart}
