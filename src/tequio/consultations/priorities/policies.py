"""Who may rank topics; and the reason when not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates


def can_keep_rankings(actor: Actor, jurisdiction: Jurisdiction | int) -> Decision:
    """Score topics, and publish their ranking: the coordination of the place."""
    if coordinates(actor, jurisdiction):
        return YES
    return no(_("Only the coordination ranks topics."))
