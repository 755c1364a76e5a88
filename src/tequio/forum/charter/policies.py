"""Who may write a body's rules and reforms; and the reason when not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.forum.charter.models import Charter
from tequio.forum.charter.vocab import CharterState
from tequio.forum.policies import can_change_body
from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, no


def can_enact_charter(actor: Actor, charter: Charter) -> Decision:
    """Say from which day a version is in force, or correct that."""
    if charter.state not in (CharterState.PROPOSED, CharterState.ENACTED):
        return no(_("This is only for a version that was proposed, and not withdrawn."))
    return can_change_body(actor, charter.body)


def can_ask_signatures(actor: Actor, charter: Charter) -> Decision:
    """Put a version to its parties, before or after its approval."""
    if charter.sheet:
        return no(_("This version has its signature sheet already."))
    return can_enact_charter(actor, charter)
