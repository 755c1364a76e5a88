"""Who may keep a body; and the reason when not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.forum import queries
from tequio.forum.models import Body
from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no


def can_keep_body(actor: Actor, body: Body) -> Decision:
    """Call, run and write: its secretary, its presidency, whoever coordinates it in turn, and the place."""
    if isinstance(actor, System) or queries.keeps(actor, body):
        return YES
    return no(_("Only the secretary of this body, its presidency and the coordination can do that."))
