"""Who may launch a plan."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.people.policies import coordinates
from tequio.plans.models import ActionPlan
from tequio.plans.vocab import State


def can_launch_plan(actor: Actor, plan: ActionPlan) -> Decision:
    """Prepare and publish a plan, or the drafts of a public one: the coordination of its place."""
    if not coordinates(actor, plan.jurisdiction_id):
        return no(_("Only the coordination launches a plan."))
    if plan.state == State.WITHDRAWN:
        return no(_("This plan was withdrawn. Publish it again from its own page, with the reason."))
    return YES
