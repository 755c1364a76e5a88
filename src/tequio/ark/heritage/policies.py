"""Who may go on from an ark, and erase what came in it."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction


def can_keep_heritage(actor: Actor) -> Decision:
    """Only the installation itself."""
    return YES if isinstance(actor, System) else no(_("This is done on the site's own server."))


def can_continue_ark(actor: Actor) -> Decision:
    """The same, while it has no place."""
    return no(_("This site already exists.")) if Jurisdiction.objects.exists() else can_keep_heritage(actor)
