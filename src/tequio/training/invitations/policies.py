"""Who may invite; and the reason when not."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.gatherings.registration.models import Seating
from tequio.gatherings.registration.policies import can_keep_list, can_register
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no


def can_invite_people(actor: Actor, seating: Seating, at: datetime) -> Decision:
    """Map people and write to them: whoever keeps the list, while they could register."""
    if not (allowed := can_keep_list(actor, seating)):
        return allowed
    return YES if can_register(seating, at) else no(_("Registration is closed, so nobody else can be invited."))
