"""Who publishes a privacy notice."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import can_act_in, can_change_jurisdiction, holds
from tequio.people.vocab import LEGAL


def can_publish_notice(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Its coordination and its legal offices."""
    if can_change_jurisdiction(actor, jurisdiction) or (holds(actor, LEGAL) and can_act_in(actor, jurisdiction)):
        return YES
    return no(_("Only the coordination and the legal offices of this government may do this."))
