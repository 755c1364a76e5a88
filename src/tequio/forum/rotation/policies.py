"""Who may name a contact point; and the reason when not. Turns are set by whoever keeps the body."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.forum.models import Seat
from tequio.forum.policies import can_change_body
from tequio.forum.rotation import queries
from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no


def can_name_contact(actor: Actor, seat: Seat) -> Decision:
    """Name, change, publish or erase a seat's contact point: its own institution, and whoever keeps the body."""
    if isinstance(actor, System) or queries.speaks_for(actor, seat) or can_change_body(actor, seat.body):
        return YES
    return no(_("Only the institution itself and those who manage this body can name a contact point."))
