"""Who may seat people; and the reason when not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.gatherings.vocab import State
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.training.models import Workshop
from tequio.training.policies import can_manage_workshop


def can_seat_people(actor: Actor, workshop: Workshop) -> Decision:
    """Say who sits where: whoever manages the workshop, between its announcement and its report."""
    if not (allowed := can_manage_workshop(actor, workshop)):
        return allowed
    if workshop.gathering.state != State.ANNOUNCED:
        return no(_("Tables are arranged while the workshop is announced and has no report."))
    return YES
