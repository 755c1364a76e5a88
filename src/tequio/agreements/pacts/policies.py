"""Who may move a data agreement, and from which state; and the reason when not."""

from __future__ import annotations

from datetime import date, datetime

from django.utils.translation import gettext_lazy as _

from tequio.agreements.pacts.models import Pact, PromisedDataset
from tequio.agreements.pacts.queries.reading import find_proposed_addendum
from tequio.agreements.pacts.vocab import PactState
from tequio.catalogue.queries.datasets import find_publisher
from tequio.formalities.signing.queries import list_lines
from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import can_act_in, coordinates


def can_keep_pacts(actor: Actor, jurisdiction: Jurisdiction | int) -> Decision:
    """Write agreements and their template: the coordination of the place."""
    return YES if coordinates(actor, jurisdiction) else no(_("Only the coordination manages data agreements."))


def can_change_pact(actor: Actor, pact: Pact) -> Decision:
    """Change its words, parties or promises, or put it to signature: while it is proposed."""
    if pact.state != PactState.PROPOSED:
        return no(
            _(
                "Only a proposal can be changed. Withdraw the agreement from signature or, if it is in force, sign a "
                "new one."
            )
        )
    return can_keep_pacts(actor, pact.jurisdiction_id)


def can_choose_parties(actor: Actor, pact: Pact) -> Decision:
    """Add a party or take one out: not in an addendum."""
    allowed = can_change_pact(actor, pact)
    return no(_("The same parties sign an amending agreement.")) if allowed and pact.amends_id else allowed


def can_amend_pact(actor: Actor, pact: Pact) -> Decision:
    """Begin an addendum to one that is in force: one at a time."""
    if pact.state != PactState.IN_FORCE:
        return no(_("This data agreement is not in force."))
    allowed = can_keep_pacts(actor, pact.jurisdiction_id)
    if allowed and find_proposed_addendum(pact):
        return no(_("An amending agreement is under way already: go on with that one."))
    return allowed


def can_give_way(actor: Actor, addendum: Pact) -> Decision:
    """Let the amended agreement give way: once its addendum is in force."""
    if not (addendum.amends and addendum.state == PactState.IN_FORCE and addendum.amends.state != PactState.AMENDED):
        return no(_("This data agreement is not in force."))
    return _can_conclude(actor, addendum)


def _can_conclude(actor: Actor, pact: Pact) -> Decision:
    """The installation puts an addendum in force, with its last signature."""
    return YES if pact.amends_id and isinstance(actor, System) else can_keep_pacts(actor, pact.jurisdiction_id)


def can_recall_pact(actor: Actor, pact: Pact) -> Decision:
    """Take it back from signature, unless it was in force before."""
    if pact.state == PactState.SIGNING and pact.is_public:
        return no(_("It was published, and lost a signature: get that signature, or end the agreement."))
    return _can_settle_signing(actor, pact)


def _can_settle_signing(actor: Actor, pact: Pact) -> Decision:
    if pact.state != PactState.SIGNING:
        return no(_("This data agreement is not in signature."))
    return _can_conclude(actor, pact)


def can_enact_pact(actor: Actor, pact: Pact) -> Decision:
    """Put it in force: unlike an act, it needs every signature."""
    allowed = _can_settle_signing(actor, pact)
    if allowed and not (pact.instrument and all(one.is_signed for one in list_lines(pact.instrument))):
        if pact.is_public:
            return can_recall_pact(actor, pact)
        return no(_("Every party must sign it. If one will not, withdraw it from signature."))
    before = pact.amends if allowed and not pact.is_public else None
    # One that ran out since the last signature is still amended.
    if before and (before.reason or before.state == PactState.SIGNING or find_last_signature(pact) > before.ends_on):
        return no(_("The agreement that it amends is no longer in force: propose a new one instead."))
    return allowed


def is_signed_in_term(pact: Pact) -> Decision:
    """Tell whether the last signature of an agreement came by its last day, and if not, what is left to do."""
    if find_last_signature(pact) <= pact.ends_on:
        return YES
    return no(_("It was signed after its term ended. Withdraw it from signature and set a new term."))


def find_last_signature(pact: Pact) -> date:
    """Return the day on which the last line of its sheet was signed."""
    if (paper := pact.instrument) is None:
        return date.min
    return max(
        one.signed_on or pact.jurisdiction.day_of(one.settled_at or paper.frozen_at) for one in list_lines(paper)
    )


def can_end_pact(actor: Actor, pact: Pact) -> Decision:
    """End one that is in force, or give up one that came back from signature."""
    is_over = pact.state in (PactState.ENDED, PactState.AMENDED)
    if not pact.number or is_over or (pact.state == PactState.SIGNING and not pact.is_public):
        return no(_("Only one that is in force, or came back from signature, can be ended."))
    return can_keep_pacts(actor, pact.jurisdiction_id)


def can_resume_pact(actor: Actor, pact: Pact, at: datetime) -> Decision:
    """Take back an end that somebody gave it: within its term, and while it has all its signatures."""
    if pact.state != PactState.ENDED or not pact.reason or pact.jurisdiction.day_of(at) > pact.ends_on:
        return no(_("An end is taken back only before the term of the agreement is over."))
    if not (allowed := can_keep_pacts(actor, pact.jurisdiction_id)):
        return allowed
    if pact.instrument and not all(one.is_signed for one in list_lines(pact.instrument)):
        return no(_("It lacks a signature, so it cannot be in force again."))
    if not pact.is_public and pact.amends and find_proposed_addendum(pact.amends):
        return no(_("An amending agreement is under way already: go on with that one."))
    return YES


def can_link_promise(actor: Actor, promise: PromisedDataset) -> Decision:
    """Say which dataset keeps a promise: whoever publishes for its party, and the coordination."""
    if promise.pact.state != PactState.IN_FORCE:
        return no(_("This data agreement is not in force."))
    body = promise.party.body_id
    if (body and find_publisher(actor) == body) or coordinates(actor, promise.pact.jurisdiction_id):
        return YES
    return no(_("Only that institution and the coordination can do that."))


def can_offer_pact(actor: Actor, pact: Pact) -> Decision:
    """Choose a milestone that a signed agreement proves; `tracking` says for which one an office may."""
    return can_act_in(actor, pact.jurisdiction) if pact.is_public else no(_("This data agreement is not in force."))


def can_watch_terms(actor: Actor) -> Decision:
    """Remind parties, and end what ran out: the installation, as its timetable says."""
    return YES if isinstance(actor, System) else no(_("The site does this by itself, every day."))
