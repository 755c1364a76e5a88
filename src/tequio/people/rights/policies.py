"""Who may see and change a person's data, and who answers her requests."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.people import policies, queries
from tequio.people.models import Jurisdiction
from tequio.people.rights.models import RightsRequest
from tequio.people.rights.queries import Person


def can_manage_data(actor: Actor, person: Person) -> Decision:
    """Whoever reads her mail; but a mail alone never goes around the second step of her account."""
    if person.user and queries.account_of(actor) != person.user and queries.has_second_factor(person.user):
        return no(_("This address has an account with two-step verification: sign in with it to see its data."))
    return YES


def is_erasable(person: Person, at: datetime) -> Decision:
    """Unless a place would be left without a coordination."""
    held = queries.running_tenures_of(person.user, at) if person.user else ()
    return next((may for one in held if not (may := policies.is_endable(one, at))), YES)


def can_answer_requests(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Its coordination."""
    return policies.can_change_jurisdiction(actor, jurisdiction)


def is_extendable(request: RightsRequest, at: datetime) -> Decision:
    """Once, while its deadline runs."""
    if request.outcome or request.is_extended or request.due_on < request.jurisdiction.day_of(at):
        return no(_("A deadline is extended once, before it ends and before the answer."))
    return YES


def is_deletable(request: RightsRequest) -> Decision:
    """What the office noted by mistake; never what a person sent."""
    if request.is_proven:
        return no(_("Only a request that the office noted can be deleted."))
    return YES
