"""What this subject says in the pages of others."""

from __future__ import annotations

from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.actor import Actor
from tequio.kit.aspect import Aspect
from tequio.plans.models import ActionPlan, Commitment
from tequio.tracking import queries as tracking


def _lead_to_forms(plan: ActionPlan, anchor: str = "") -> Aspect | None:
    if not (plan.is_published and plan.jurisdiction.follows_ogp):
        return None
    url = reverse("reports:partnership", args=[plan.jurisdiction.slug, plan.public_id]) + anchor
    return Aspect(_("The Partnership's forms"), _("Filled in from what is public."), url)


def _lead_from_commitment(commitment: Commitment, _actor: Actor, _at: datetime) -> Aspect | None:
    return _lead_to_forms(commitment.plan, f"#c-{commitment.public_id}") if commitment.is_published else None


def fill() -> None:
    """Speak in the slots below."""
    tracking.plan_aspects.add(lambda plan, _actor, _at: _lead_to_forms(plan))
    tracking.commitment_aspects.add(_lead_from_commitment)
