"""Who may review or withdraw a piece, whatever it proves; `queries.reviewable_pieces` tells the first of many."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.evidence import queries
from tequio.evidence.models import Piece, PieceQuerySet
from tequio.evidence.vocab import EvidenceState
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction, Office
from tequio.people.policies import can_stand_apart
from tequio.people.queries import Officer
from tequio.people.vocab import CIVIL_SOCIETY


def can_review(actor: Actor, piece: Piece, *, place: Jurisdiction) -> Decision:
    """Accept or return a piece: a second person, of another institution, with a role that its place lets review it."""
    if not isinstance(actor, Officer):
        return no(_("Only those who review evidence here can do that."))
    if piece.state != EvidenceState.SUBMITTED:
        return no(_("This evidence is no longer waiting for a review."))
    return _can_judge_piece(actor, piece, place)


def can_take_review_back(actor: Actor, piece: Piece, *, reviewer: Office | None, place: Jurisdiction) -> Decision:
    """Let a reviewed piece wait again: who may review it, in the institution that did. Nobody overrules another."""
    if reviewer is None or piece.state not in (EvidenceState.ACCEPTED, EvidenceState.RETURNED):
        return no(_("This evidence has no review to undo."))
    if not isinstance(actor, Officer) or actor.institution_id != reviewer.institution.current_id:
        return no(_("Only the institution that reviewed it can undo that review."))
    return _can_judge_piece(actor, piece, place)


def _can_judge_piece(actor: Officer, piece: Piece, place: Jurisdiction) -> Decision:
    if piece.submitted_by_id == actor.user.pk:
        return no(_("You handed it in: a second person has to review it."))
    body = piece.office.institution.current_id
    if queries.shares_institution(actor, piece):
        return no(_("You belong to the institution that handed it in: another one has to review it."))
    return can_review_work_of(actor, place, piece.office.role_id) and can_stand_apart(
        actor, bodies=(body,), since=piece.submitted_on
    )


def can_review_work_of(actor: Actor, place: Jurisdiction, role: str = "") -> Decision:
    """Review what offices of some role hand in: whom the rules of the place name."""
    if not isinstance(actor, Officer):
        return no(_("Only those who review evidence here can do that."))
    if actor.role not in queries.reviewing_roles(place, role):
        return no(_("Other roles review this evidence here."))
    if actor.role != CIVIL_SOCIETY and actor.jurisdiction_id != place.pk:
        return no(_("Only those who review evidence here can do that."))
    return YES


def can_take_back(actor: Actor, piece: Piece, *, heir: int | None) -> Decision:
    """Withdraw a piece: the office that handed it in, or the institution that is its `heir`, before its review."""
    if not _holds_piece(actor, piece, heir):
        return no(_("Only the role that handed in the evidence can withdraw it."))
    if piece.state != EvidenceState.SUBMITTED:
        return no(_("It was already reviewed, so it cannot be withdrawn."))
    return YES


def can_take_again[P: Piece](actor: Actor, piece: P, beside: PieceQuerySet[P], *, heir: int | None) -> Decision:
    """Hand in a withdrawn piece as it was: the same people, unless the same came later among those `beside` it."""
    if not _holds_piece(actor, piece, heir):
        return no(_("Only the role that handed in the evidence can hand it in again."))
    if piece.state != EvidenceState.WITHDRAWN:
        return no(_("Only evidence that was withdrawn can be handed in again as it was."))
    same = beside.filter(file__original=piece.file.original_id) if piece.file else beside.filter(url=piece.url)
    if same.filter(kind=piece.kind, pk__gt=piece.pk).exists():
        return no(_("It was already handed in again."))
    return YES


def _holds_piece(actor: Actor, piece: Piece, heir: int | None) -> bool:
    return isinstance(actor, Officer) and (actor.office.pk == piece.office_id or actor.institution_id == heir)
