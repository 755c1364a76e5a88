"""Who calls on civil society, who may answer, and who erases; and the reason when not."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.forum.joining import queries
from tequio.forum.joining.models import Appeal
from tequio.forum.policies import can_keep_body
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no


def can_express_interest(appeal: Appeal, at: datetime) -> Decision:
    """Send the form: anybody, until the last day of the call."""
    if queries.open_appeals(appeal.body.jurisdiction.day_of(at)).filter(pk=appeal.pk).exists():
        return YES
    return no(_("This call is not open."))


def can_publish_appeal(actor: Actor, appeal: Appeal) -> Decision:
    """Publish a call: whoever keeps its body, once that is public."""
    return can_keep_body(actor, appeal.body) if appeal.body.is_public else no(_("Publish its body first."))


def can_list_interest(actor: Actor, appeal: Appeal) -> Decision:
    """Enter an expression of interest in the register of a public call."""
    return can_keep_body(actor, appeal.body) if appeal.stands else no(_("This call is not open."))
