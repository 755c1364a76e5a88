"""Who may record a focus group, invite to it and remove it."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.drafting.groups import queries
from tequio.drafting.groups.models import FocusGroup
from tequio.drafting.models import Document
from tequio.drafting.policies import can_write
from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, no


def can_organise_groups(actor: Actor, document: Document) -> Decision:
    """Record focus groups and invite to them: whoever writes the document, once it has a public draft."""
    allowed = can_write(actor, document)
    if allowed and (not document.is_public or document.is_blank):
        return no(_("Publish a draft first: it is what a focus group reads."))
    return allowed


def can_remove_group(actor: Actor, group: FocusGroup) -> Decision:
    """Remove a focus group: whoever organises it, while nothing was said in it."""
    allowed = can_organise_groups(actor, group.document)
    if allowed and any(one.keys for one in queries.reports_of(group.document) if one.group == group):
        return no(_("Something was said in this group, so it cannot be removed."))
    return allowed
