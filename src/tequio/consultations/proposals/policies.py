"""Who may propose, support, merge and answer; and the reason when not."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.consultations import policies as calls
from tequio.consultations.models import Consultation
from tequio.consultations.proposals.models import Proposal
from tequio.contributions.policies import can_answer
from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.policies import can_judge, coordinates, holds
from tequio.people.queries import Officer
from tequio.people.vocab import CIVIL_SOCIETY

_NO_PROPOSALS = _("This consultation takes no proposals.")
GONE = _("This proposal was hidden or erased.")


def can_propose(actor: Actor, consultation: Consultation, at: datetime) -> Decision:
    """Propose: anybody, while a consultation that takes proposals is open; but the coordination, which answers."""
    if not consultation.takes_proposals:
        return no(_NO_PROPOSALS)
    if coordinates(actor, consultation.jurisdiction_id):
        return no(_("Your role answers these proposals, so you cannot make one. You can type in other people's."))
    return calls.can_take_part(consultation, at)


def can_speak_for_core(actor: Actor, consultation: Consultation) -> Decision:
    """Bring a project of the civil-society core: the offices of civil society of the place."""
    is_here = isinstance(actor, Officer) and actor.jurisdiction_id == consultation.jurisdiction_id
    if is_here and holds(actor, CIVIL_SOCIETY):
        return YES
    return no(_("Only those with a civil society role here can bring projects of the core."))


def can_enter_proposals(actor: Actor, consultation: Consultation) -> Decision:
    """Type in what was proposed elsewhere: the coordination, also after the last day and until the results are out."""
    if not consultation.takes_proposals:
        return no(_NO_PROPOSALS)
    if consultation.is_concluded:
        return no(_("Its results are published: call another consultation."))
    return calls.can_systematise(actor, consultation)


def can_support_proposal(actor: Actor, proposal: Proposal, at: datetime, *, is_given: bool = True) -> Decision:
    """Support a proposal that everybody reads, or take a support back: anybody, while the consultation is open."""
    if is_given and not proposal.is_shown:
        return no(GONE)
    return calls.can_take_part(proposal.consultation, at)


def can_edit_proposal(proposal: Proposal, at: datetime) -> Decision:
    """Give a proposal other words: while its consultation is open, and nobody supports, merged or discusses these."""
    if proposal.supports:
        return no(_("Somebody already supports it, so its words stay as they are."))
    others = proposal.words.thread.contributions.exclude(pk=proposal.words.pk)
    if proposal.merged_into_id or proposal.merged.exists() or others.exists():
        return no(_("It was merged with another or commented on, so its words stay as they are."))
    return calls.can_take_part(proposal.consultation, at)


def can_merge_proposal(actor: Actor, proposal: Proposal) -> Decision:
    """Merge a proposal with another that says the same: the coordination."""
    if proposal.merged_into_id:
        return no(_("It is merged with another one already."))
    return can_separate_proposal(actor, proposal) if proposal.is_shown else no(GONE)


def can_separate_proposal(actor: Actor, proposal: Proposal) -> Decision:
    """Undo a merging: the coordination."""
    return calls.can_systematise(actor, proposal.consultation)


def can_answer_proposal(actor: Actor, proposal: Proposal) -> Decision:
    """Answer: the coordination, which speaks for the secretariat; never one's own."""
    allowed = can_answer(actor, proposal.words)
    return can_judge_proposal(actor, proposal) if allowed else allowed


def can_judge_proposal(actor: Actor, proposal: Proposal) -> Decision:
    """Judge a proposal: nobody of the institution that made it, whoever typed it in."""
    bodies = [proposal.organisation.current_id] if proposal.organisation else []
    return can_judge(actor, by=None, bodies=bodies, since=proposal.words.submitted_at.date())


def can_forget_supporters(actor: Actor) -> Decision:
    """Only the installation."""
    return YES if isinstance(actor, System) else no(_("The platform does this by itself."))
