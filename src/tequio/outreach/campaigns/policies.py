"""Who may let a bulletin go, and when."""

from __future__ import annotations

from django.utils.translation import gettext as _

from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.outreach.campaigns.models import Bulletin
from tequio.outreach.policies import can_publish_item
from tequio.outreach.vocab import State


def can_schedule_bulletin(actor: Actor, bulletin: Bulletin) -> Decision:
    """Whoever may publish it, until it has gone out."""
    return no(_("It went out already.")) if bulletin.released_on else can_publish_item(actor, bulletin)


def has_strategy(bulletin: Bulletin) -> Decision:
    """Tell whether its strategy is public, without which a bulletin does not go out."""
    is_public = bulletin.campaign.state == State.PUBLISHED
    return YES if is_public else no(_("Its strategy is not published: publish it, or choose another one."))
