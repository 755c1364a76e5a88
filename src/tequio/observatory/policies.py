"""Who keeps an observatory."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates


def can_keep_observatory(actor: Actor, place: Jurisdiction) -> Decision:
    """Say what an observatory reads and imports: the coordination of its place, or whoever runs the server."""
    if isinstance(actor, System) or coordinates(actor, place):
        return YES
    return no(_("Only the coordination of %(place)s may do this.") % {"place": place.name})
