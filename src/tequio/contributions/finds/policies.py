"""Who searches texts for personal data, and who decides on what is found."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.contributions.models import Contribution
from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.policies import coordinates


def can_search_texts(actor: Actor) -> Decision:
    """Search what is kept: the installation."""
    return YES if isinstance(actor, System) else no(_("The site searches the texts by itself."))


def can_decide_finds(actor: Actor, place: int) -> Decision:
    """See what was found in the texts of a place, and decide on it: its coordination."""
    if coordinates(actor, place):
        return YES
    return no(_("Only the coordination decides about personal data in what people wrote."))


def can_mask(actor: Actor, contribution: Contribution) -> Decision:
    """Mask personal data in a contribution that everybody reads: the coordination of its place."""
    allowed = can_decide_finds(actor, contribution.thread.jurisdiction_id)
    if allowed and not contribution.is_public:
        return no(_("This text is not public, so there is nothing to mask."))
    return allowed
