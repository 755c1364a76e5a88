"""Who may write about training: whoever manages the gatherings of the place."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.gatherings.policies import can_edit_gathering, can_manage_gatherings
from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, no
from tequio.training.models import Workshop


def can_manage_workshop(actor: Actor, workshop: Workshop) -> Decision:
    """See what is private of a workshop."""
    return can_manage_gatherings(actor, workshop.gathering.jurisdiction_id)


def can_edit_workshop(actor: Actor, workshop: Workshop) -> Decision:
    """Change it, unless it was cancelled."""
    return can_edit_gathering(actor, workshop.gathering)


def can_follow_up_workshop(actor: Actor, workshop: Workshop, at: datetime) -> Decision:
    """Show what came of it, ask how it went and certify who came: once it is public, from its day on."""
    if not (allowed := can_edit_workshop(actor, workshop)):
        return allowed
    if not workshop.gathering.is_public:
        return no(_("Announce the workshop first."))
    if workshop.jurisdiction.day_of(at) < workshop.gathering.on:
        return no(_("This opens on the day of the workshop."))
    return allowed
