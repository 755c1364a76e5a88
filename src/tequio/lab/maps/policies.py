"""Who keeps readings. Whoever may change a map may ask for one."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no


def can_keep_reading(actor: Actor) -> Decision:
    """Say what a server gave, and remove it: only the installation."""
    return YES if isinstance(actor, System) else no(_("Only the site itself keeps what a server gave."))
