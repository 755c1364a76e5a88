"""What people asked about a commitment or a plan, in one line."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.contributions import queries as contributions
from tequio.contributions.models import thread_url
from tequio.kit.actor import Actor
from tequio.kit.aspect import Aspect
from tequio.people.models import Jurisdiction
from tequio.plans.models import ActionPlan, Commitment


def questions_aspect(commitment: Commitment, actor: Actor, at: datetime) -> Aspect | None:
    """Tell on a commitment's page what people asked about it and all beneath it; one query."""
    if not (commitment.is_published and commitment.plan.is_published):
        return None
    return _thread_aspect(commitment.plan.jurisdiction, commitment.urn)


def plan_questions_aspect(plan: ActionPlan, actor: Actor, at: datetime) -> Aspect | None:
    """Tell on a plan's page what people asked about the plan itself; one query."""
    return _thread_aspect(plan.jurisdiction, plan.urn) if plan.is_published else None


def _thread_aspect(place: Jurisdiction, name: str) -> Aspect:
    count, waiting = contributions.count_talk(name)
    said = ngettext("%(n)s contribution", "%(n)s contributions", count) % {"n": count}
    if waiting:
        said += ngettext(", %(n)s without an answer", ", %(n)s without an answer", waiting) % {"n": waiting}
    sentence = f"{said}." if count else _("Ask, comment or disagree: you need no account.")
    return Aspect(_("Questions and comments"), sentence, thread_url(place, name))
