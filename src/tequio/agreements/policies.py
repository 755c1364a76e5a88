"""Who may write pledges and say how their practices stand; and the reason when not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.agreements.models import Pledge
from tequio.agreements.vocab import State
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer


def can_keep_pledges(actor: Actor, jurisdiction: Jurisdiction | int) -> Decision:
    """Write, publish, correct and withdraw: the coordination of the place."""
    if coordinates(actor, jurisdiction):
        return YES
    return no(_("Only the coordination records pledges."))


def can_report_practices(actor: Actor, pledge: Pledge) -> Decision:
    """Say how its practices stand: whoever acts for the institution that pledged."""
    if pledge.state != State.PUBLISHED:
        return no(_("Only the practices of a public pledge are reported."))
    if isinstance(actor, Officer) and actor.institution_id == pledge.answerer.current_id:
        return YES
    return no(_("Only the institution that pledged says how its practices stand."))
