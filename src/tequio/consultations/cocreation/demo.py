"""How the demo tells what gatherings led to."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.consultations.cocreation import actions
from tequio.gatherings.models import Gathering
from tequio.plans.models import ActionPlan, Commitment


def tell_origins(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Say which commitments come from a gathering: pairs of a commitment's number and a table's, or none."""
    met = Gathering.objects.get(jurisdiction=plan.jurisdiction, title=told["title"])
    commitments = list(Commitment.objects.filter(plan=plan).order_by("pk"))
    for commitment, number in told["origins"]:
        table = met.tables.get(number=number) if number else None
        actions.link_origin(commitment=commitments[commitment - 1], gathering=met, table=table, **who)


TELLERS = {"met_origins": tell_origins}
