"""How the demo tells deliveries that beneficiaries confirm."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from tequio.consultations.deliveries import actions
from tequio.people.models import Institution
from tequio.people.queries import Visitor
from tequio.plans.models import ActionPlan

Told = Mapping[str, Any]


def tell_programme(plan: ActionPlan, told: Told, who: Told) -> None:
    """State some deliveries, and let a part of their beneficiaries answer."""
    programme = actions.publish_programme(
        institution=Institution.objects.listed().get(jurisdiction=plan.jurisdiction, name=told["institution"]),
        title=told["title"],
        support=told["support"],
        closes_on=plan.jurisdiction.day_of(who["at"]) + timedelta(days=told["days"]),
        **who,
    )
    actions.state_deliveries(programme=programme, folios=[f"M-{n + 1:04}" for n in range(told["deliveries"])], **who)
    for delivery, outcome in zip(programme.deliveries.all(), Counter[str](told["answers"]).elements(), strict=False):
        actions.confirm_delivery(delivery=delivery, outcome=outcome, actor=Visitor(), at=who["at"])


TELLERS = {"programme": tell_programme}
