"""How the demo tells the bank: what `demo/bank/` says, by the actions that people would use."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.people.models import Institution
from tequio.people.queries import Visitor
from tequio.plans.models import ActionPlan
from tequio.practices.bank import actions, queries


def tell_sheet(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Complete the sheet of an application, or add one; then its English, and who copied it."""
    place, values = plan.jurisdiction, dict(told)
    if "relation" in told:
        values["commitment"] = queries.national_commitments().earliest("pk")
    if "application" in told:
        sheet = place.practice_sheets.get(application__number=told["application"])
        actions.WORKFLOW.change(item=sheet, values=values, reason="Se añadieron su alcance y sus etiquetas.", **who)
    else:
        values["institution"] = Institution.objects.listed().get(jurisdiction=place, name=told["institution"])
        sheet = actions.draft_sheet(jurisdiction=place, kind=told["kind"], values=values, **who)
        actions.WORKFLOW.publish(item=sheet, **who)
    actions.translate_sheet(sheet=sheet, values=told.get("english", {}), **who)
    for copy in told.get("copies", ()):
        actions.accept_copy(copy=actions.tell_copy(sheet=sheet, **copy, actor=Visitor(), at=who["at"]), **who)


TELLERS = {"practice_sheet": tell_sheet}
