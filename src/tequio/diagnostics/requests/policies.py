"""Who may import requests, name their topics and publish their reports; and the reason when not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates


def can_keep_requests(actor: Actor, jurisdiction: Jurisdiction | int) -> Decision:
    """Import, group and publish: the coordination of the place, and the installation."""
    if isinstance(actor, System) or coordinates(actor, jurisdiction):
        return YES
    return no(_("Only the coordination works with requests for information."))
