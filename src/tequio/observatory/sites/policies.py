"""Who says what was found on a site."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no


def can_read_sites(actor: Actor) -> Decision:
    """Only the installation: nobody hands in a reading of their own making, or opens a private network to it."""
    return YES if isinstance(actor, System) else no(_("Only the installation itself reads other sites."))
