"""Who writes publication plans; and the reason when not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.catalogue.planning.models import PublicationPlan
from tequio.catalogue.queries.datasets import opens_data
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates


def can_draft_plans(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Begin a plan: whoever opens data in the place."""
    if opens_data(actor, jurisdiction):
        return YES
    return no(_("This is written by the liaison of each institution, or by the coordination."))


def can_set_deadline(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Say by when plans are due: the coordination."""
    if coordinates(actor, jurisdiction):
        return YES
    return no(_("Only the coordination sets the deadline for publication plans."))


def find_removal_obstacle(plan: PublicationPlan) -> str:
    """Say why no line can leave a plan, or nothing."""
    if plan.is_public and plan.lines.count() == 1:
        return str(_("A public plan keeps at least one dataset: add another before you remove this one."))
    return ""
