"""How the demo tells pledges: what `demo/agreements/` says, by the actions that people would use."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from tequio.agreements import actions
from tequio.agreements.models import Pledge
from tequio.agreements.pacts import demo as pacts
from tequio.people.actions import add_institution
from tequio.people.queries import institution_called
from tequio.people.vocab import Sector
from tequio.plans.models import ActionPlan, Commitment


def tell_pledge(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Write down the letter of an institution, and publish it."""
    place, called = plan.jurisdiction, told["institution"]
    values = {name: told[name] for name in ("signatory", "topic", "practices")} | {
        "institution": institution_called(place, called)
        or add_institution(jurisdiction=place, name=called, sector=Sector.GOVERNMENT, **who),
        "commitment": Commitment.objects.filter(plan=plan).order_by("pk")[told["commitment"] - 1],
        "signed_on": date.fromisoformat(told["signed_on"]),
        "stated": len(told["practices"]),
    }
    actions.WORKFLOW.publish(item=actions.WORKFLOW.draft(jurisdiction=place, values=values, **who), **who)


def tell_practice(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Say how a practice stands."""
    pledge = Pledge.objects.get(jurisdiction=plan.jurisdiction, institution__name=told["institution"])
    report = {name: told[name] for name in ("number", "progress", "url")}
    actions.report_practice(pledge=pledge, **report, **who)


TELLERS = {"pledge": tell_pledge, "practice": tell_practice, **pacts.TELLERS}
