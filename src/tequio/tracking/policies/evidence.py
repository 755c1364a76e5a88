"""Who may say how a milestone stands, hand in evidence, see it and review it; and the reason when not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.catalogue.queries.citing import find_cited_file
from tequio.contributions.queries import talk_of
from tequio.evidence.models import Piece
from tequio.evidence.policies import can_review, can_take_again, can_take_back, can_take_review_back
from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer
from tequio.people.vocab import REVIEWERS
from tequio.plans.models import Commitment, Milestone
from tequio.plans.policies import DROPPED
from tequio.tracking import queries
from tequio.tracking.models import Evidence


def can_report_status(actor: Actor, milestone: Milestone) -> Decision:
    """Say how a milestone stands: coordination of its place, and the institutions that answer for it."""
    commitment = milestone.commitment
    if not isinstance(actor, Officer):
        return no(_("Sign in with your role to report on this milestone."))
    if not queries.is_public(commitment):
        # What were reported in private would show, once published, as progress that the record never told.
        return no(_("This commitment is not public: nobody can report on it until it is."))
    if milestone.is_dropped:
        return no(DROPPED)
    if coordinates(actor, commitment.plan.jurisdiction_id) or queries.is_answering(actor, milestone):
        return YES
    return no(_("Only the coordination and the institutions responsible for this milestone can report on it."))


def can_report_together(actor: Actor) -> Decision:
    """Report on many milestones at once: any office; each milestone is judged by itself."""
    return YES if isinstance(actor, Officer) else no(_("Sign in with your role to report on this milestone."))


def can_report_on_everything(actor: Actor, place: Jurisdiction) -> Decision:
    """Report on every milestone of a place, whoever answers for it: its coordination."""
    if coordinates(actor, place):
        return YES
    return no(_("Only the coordination and the institutions responsible for this milestone can report on it."))


def can_submit_evidence(actor: Actor, milestone: Milestone) -> Decision:
    """Hand in evidence: whoever may report on the milestone."""
    return can_report_status(actor, milestone)


def can_view_evidence(actor: Actor, evidence: Evidence) -> Decision:
    """See a piece's content: everybody once accepted; before, whoever handed it in and those who review there."""
    if queries.evidence_visible_to(actor).filter(pk=evidence.pk).exists():
        return YES
    return no(_("This evidence is not public: nobody else has accepted it."))


def can_review_evidence(actor: Actor, evidence: Evidence) -> Decision:
    """Accept or return a piece: whom the rule of all evidence lets, of what they may see."""
    if evidence.milestone.is_dropped:
        return no(DROPPED)
    return can_review_piece(
        actor, evidence, evidence.milestone.commitment, is_seen=bool(can_view_evidence(actor, evidence))
    )


def can_review_piece(actor: Actor, piece: Piece, commitment: Commitment, *, is_seen: bool) -> Decision:
    """Decide on a review of whatever proves something of a commitment: only what one sees, while it is public."""
    if not isinstance(actor, Officer) or not is_seen:
        return no(_("Only those who review evidence here can do that."))
    if not queries.is_public(commitment):
        return no(_("This commitment is not public: nothing can be reviewed in it until it is."))
    return can_review(actor, piece, place=commitment.plan.jurisdiction)


def can_undo_review(actor: Actor, evidence: Evidence) -> Decision:
    """Take back the review of a piece: who made it, unless another piece took its place or a question on it waits."""
    commitment, review = evidence.milestone.commitment, next(iter(evidence.reviews.all()), None)
    reviewer = review.office if review else None
    allowed = can_take_review_back(actor, evidence, reviewer=reviewer, place=commitment.plan.jurisdiction)
    if not allowed:
        return allowed
    if evidence.milestone.is_dropped or not queries.is_public(commitment) or not can_view_evidence(actor, evidence):
        return no(_("This evidence can no longer be reviewed."))
    if evidence.successors.exists():
        return no(_("Its institution already handed in other evidence in its place: review that one."))
    if (talk := talk_of(evidence.urn)).count > talk.answered:
        return no(_("Somebody wrote about this evidence and waits for an answer. It has to be answered first."))
    return YES


def can_state_copy(actor: Actor) -> Decision:
    """Tell the record that evidence has another public copy: the installation, which makes them."""
    return YES if isinstance(actor, System) else no(_("Only the site itself makes the public copies of files."))


def can_withdraw_evidence(actor: Actor, evidence: Evidence) -> Decision:
    """Take a piece back: the office that handed it in or its successor, before anybody reviews it."""
    allowed = can_take_back(actor, evidence, heir=evidence.heir_id)
    if allowed and not queries.is_public(evidence.milestone.commitment):
        return no(_("This commitment is not public: nothing can be taken back in it until it is."))
    return allowed


def can_resubmit_evidence(actor: Actor, evidence: Evidence) -> Decision:
    """Hand in a withdrawn piece again as it was: whoever could withdraw it, while they answer for its milestone."""
    beside = Evidence.objects.filter(milestone=evidence.milestone)
    allowed = can_take_again(actor, evidence, beside, heir=evidence.heir_id)
    if allowed and evidence.cited and find_cited_file(evidence.cited.version) is None:
        return no(_("Only a version that is still published can be evidence."))
    return allowed and can_submit_evidence(actor, evidence.milestone)


def can_open_review_queue(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Open the list of evidence to review: whoever holds a role that reviews; what is in it, each piece decides."""
    if isinstance(actor, Officer) and actor.role in REVIEWERS:
        return YES
    return no(_("Your role does not review evidence."))
