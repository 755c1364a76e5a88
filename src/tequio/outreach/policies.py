"""Who may tell of the plan in the name of a place; and the reason when not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.outreach.models import Item
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates


def can_keep_outreach(actor: Actor, jurisdiction: Jurisdiction | int) -> Decision:
    """Write, publish, correct and withdraw: the coordination of the place."""
    return YES if coordinates(actor, jurisdiction) else no(_("Only the coordination can write this."))


def can_publish_item(actor: Actor, item: Item) -> Decision:
    """Whoever may change it; and the installation, which releases what was scheduled."""
    return YES if isinstance(actor, System) else item.is_changeable and can_keep_outreach(actor, item.jurisdiction_id)
