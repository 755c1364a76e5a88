"""Handing in evidence, reviewing it, and taking it back."""

from __future__ import annotations

from datetime import date, datetime
from decimal import Decimal
from typing import Any

from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.models import Version
from tequio.catalogue.queries.citing import find_cited_file, write_address
from tequio.evidence import checks
from tequio.evidence.vocab import UNDONE, EvidenceState
from tequio.files.queries import examine_first
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.plans.models import Milestone
from tequio.record.actions import record
from tequio.tracking import policies, progress, queries
from tequio.tracking.actions import _telling
from tequio.tracking.actions.statuses import report_status
from tequio.tracking.events import (
    EvidenceAccepted,
    EvidenceCopied,
    EvidenceReturned,
    EvidenceSubmitted,
    EvidenceWithdrawn,
    ReviewUndone,
)
from tequio.tracking.models import Evidence, Review, Standing
from tequio.tracking.vocab import Cause, Status


@examine_first
@transaction.atomic
def submit_evidence(
    *,
    milestone: Milestone,
    kind: str,
    title: str,
    credit: str,
    licence: str,
    upload: UploadedFile[bytes] | None = None,
    url: str = "",
    dated_on: date | None = None,
    value: Decimal | None = None,
    supersedes: Evidence | None = None,
    version: Version | None = None,
    consent: str | None = None,
    happened_on: date | None = None,
    actor: Actor,
    at: datetime,
) -> Evidence:
    """Hand in a file, an address or a published version of a dataset as evidence of a milestone.

    `value` is the value reached that the piece proves, for a numeric target; `supersedes`, the returned piece that it
    mends; `consent`, what was stated of the people in a picture, if that was asked; `happened_on`, the day of a claim
    that had none.
    Raises Denied if the office does not answer for the milestone, and Refused if the piece cannot be taken.
    """
    milestone = _telling.lock_milestone(milestone)
    require(policies.can_submit_evidence(actor, milestone))
    officer = _telling.officer(actor)
    value = _telling.check_value(milestone, value)
    _check_successor(milestone, supersedes)
    if happened_on and happened_on != _telling.load_standing(milestone).finished_day:
        report_status(milestone=milestone, status=Status.FINISHED, happened_on=happened_on, actor=actor, at=at)
    piece = Evidence(milestone=milestone, kind=kind, title=title, credit=credit, licence=licence, url=url)
    piece.dated_on, piece.value, piece.supersedes = dated_on, value, supersedes
    place, beside = milestone.commitment.plan.jurisdiction, Evidence.objects.filter(milestone=milestone)
    if version:
        _cite_version(piece, version, has_other=bool(upload or url))
    checks.take(piece, upload, beside=beside, place=place, actor=officer, at=at, consent=consent)
    piece.save()
    record(_state_piece(piece), actor=actor, at=at)
    return piece


@transaction.atomic
def review_evidence(
    *,
    evidence: Evidence,
    decision: str,
    reason: str = "",
    shows_personal_data: bool | None = None,
    actor: Actor,
    at: datetime,
) -> Review:
    """Accept a piece, or return it with a reason.

    The acceptance that completes a claim makes the milestone finished in the same fact; a return takes a claim back
    when an announced kind is left without a piece. Raises Denied unless the actor is a second person who may review it.
    A scan or photo is accepted but stays private unless `shows_personal_data` is False.
    """
    milestone = _telling.lock_milestone(evidence.milestone)
    evidence = _lock_piece(evidence, milestone)
    require(policies.can_review_evidence(actor, evidence))
    is_accepted, reason = checks.ruling(decision, reason)
    office = _telling.officer(actor).office
    review = Review.objects.create(
        evidence=evidence, decision=decision, reason=reason, office=office, person=_telling.officer(actor).user, at=at
    )
    standing = _telling.load_standing(milestone)
    about: dict[str, Any] = _telling.event_fields(milestone) | {
        "institution": office.institution.urn,
        "piece": evidence.urn,
        "kind": evidence.kind,
    }
    fact: EvidenceAccepted | EvidenceReturned
    if is_accepted:
        checks.review_file(evidence, shows_personal_data, tenant=about["tenant"], actor=actor, at=at)
        completes = _accept_piece(evidence, standing, actor=actor, at=at)
        fact = EvidenceAccepted(
            **about, value=evidence.value, status=standing.code, completes=completes, evidence=evidence.proofs
        )
    else:
        evidence.state = EvidenceState.RETURNED
        evidence.save(update_fields=["state"])
        taken = _telling.undo_claim(standing, Cause.RETURN, actor=actor, at=at)
        fact = EvidenceReturned(**about, status=standing.code, takes_back=taken, evidence=evidence.proofs)
    record(fact, actor=actor, at=at)
    return review


@transaction.atomic
def undo_review(*, evidence: Evidence, reason: str, actor: Actor, at: datetime) -> Review:
    """Take back an acceptance or a return, with a public reason: the piece waits for its review again.

    A milestone that only this piece verified is a claim again. A claim that fell with a return does not come back.
    Whatever let everybody read its file is asked again.
    """
    milestone = _telling.lock_milestone(evidence.milestone)
    evidence = _lock_piece(evidence, milestone)
    require(policies.can_undo_review(actor, evidence))
    officer, was = _telling.officer(actor), evidence.state
    review = Review.objects.create(
        evidence=evidence,
        decision=UNDONE,
        reason=take_reason(reason),
        office=officer.office,
        person=officer.user,
        at=at,
    )
    evidence.state = EvidenceState.SUBMITTED
    evidence.save(update_fields=["state"])
    checks.reopen_file(evidence, tenant=milestone.commitment.plan.jurisdiction.urn, actor=actor, at=at)
    standing = _telling.load_standing(milestone)
    reopens = was == EvidenceState.ACCEPTED and _recount_accepted(standing, actor=actor, at=at)
    fact = ReviewUndone(
        **_telling.event_fields(milestone),
        institution=officer.office.institution.urn,
        piece=evidence.urn,
        kind=evidence.kind,
        was=was,
        status=standing.code,
        accepted_value=standing.accepted_value,
        reopens=reopens,
        why=hash_text(review.reason),
        evidence=evidence.proofs,
    )
    record(fact, actor=actor, at=at)
    return review


@transaction.atomic
def withdraw_evidence(*, evidence: Evidence, actor: Actor, at: datetime) -> bool:
    """Take back a piece that nobody has reviewed yet, and with it a claim that it held up; tell whether one fell."""
    milestone = _telling.lock_milestone(evidence.milestone)
    evidence = _lock_piece(evidence, milestone)
    require(policies.can_withdraw_evidence(actor, evidence))
    evidence.state = EvidenceState.WITHDRAWN
    evidence.save(update_fields=["state"])
    standing = _telling.load_standing(milestone)
    taken = _telling.undo_claim(standing, Cause.WITHDRAWAL, actor=actor, at=at)
    fact = EvidenceWithdrawn(
        **_telling.event_fields(milestone),
        institution=_telling.officer(actor).office.institution.urn,
        piece=evidence.urn,
        kind=evidence.kind,
        status=standing.code,
        takes_back=taken,
        evidence=evidence.proofs,
    )
    record(fact, actor=actor, at=at)
    return taken


@transaction.atomic
def resubmit_evidence(*, evidence: Evidence, finished_on: date | None = None, actor: Actor, at: datetime) -> Evidence:
    """Hand in again, as it was, a piece that was withdrawn; the withdrawal stays in the record and on the page.

    With `finished_on`, the milestone is reported again as finished on that day.
    """
    milestone = _telling.lock_milestone(evidence.milestone)
    evidence = _lock_piece(evidence, milestone)
    require(policies.can_resubmit_evidence(actor, evidence))
    place = milestone.commitment.plan.jurisdiction
    piece = checks.take_again(evidence, place=place, actor=_telling.officer(actor), at=at)
    piece.heir = None
    piece.save()
    record(_state_piece(piece), actor=actor, at=at)
    if finished_on:
        report_status(milestone=milestone, status=Status.FINISHED, happened_on=finished_on, actor=actor, at=at)
    return piece


@transaction.atomic
def state_copy(*, evidence: Evidence, actor: Actor, at: datetime) -> None:
    """Tell the record of the public copy that accepted evidence has, if the last fact about it cites another one."""
    require(policies.can_state_copy(actor))
    milestone = _telling.lock_milestone(evidence.milestone)
    evidence = _lock_piece(evidence, milestone)
    if not evidence.is_accepted or queries.is_copy_cited(evidence, milestone.commitment.urn):
        return
    about = _telling.event_fields(milestone)
    record(
        EvidenceCopied(**about, piece=evidence.urn, kind=evidence.kind, evidence=evidence.proofs), actor=actor, at=at
    )


def _state_piece(piece: Evidence) -> EvidenceSubmitted:
    return EvidenceSubmitted(
        **_telling.event_fields(piece.milestone),
        institution=piece.office.institution.urn,
        piece=piece.urn,
        kind=piece.kind,
        value=piece.value,
        supersedes=piece.supersedes.urn if piece.supersedes else None,
        evidence=piece.proofs,
    )


def _cite_version(piece: Evidence, version: Version, *, has_other: bool) -> None:
    """Make a piece of a version: it has the version's address, and the licence of its dataset."""
    if has_other:
        raise Refused("version", _("Hand in a dataset, a file or a link: only one of them."))
    piece.cited = find_cited_file(version)
    if piece.cited is None:
        raise Refused("version", _("Only a version that is still published can be evidence."))
    piece.url, piece.licence = write_address(piece.cited.version), piece.cited.version.dataset.licence


def _lock_piece(evidence: Evidence, milestone: Milestone) -> Evidence:
    related = Evidence.objects.select_related(
        "office__institution", "office__role", "file__original", "file__public_copy", "file__screening", "cited"
    )
    found = lock_row(related, evidence.pk)
    found.milestone = milestone
    return found


def _accept_piece(evidence: Evidence, standing: Standing, *, actor: Actor, at: datetime) -> bool:
    """Accept a piece; tell whether a claim became finished with it."""
    milestone = evidence.milestone
    evidence.state = EvidenceState.ACCEPTED
    if progress.has_target(milestone.target):
        # A piece without a number of its own vouches for the one that stood when it was accepted, and for no later one.
        evidence.value = standing.value if evidence.value is None else evidence.value
        standing.accepted_value = max(standing.accepted_value, evidence.value or Decimal(0))
    evidence.save(update_fields=["state", "value"])
    if standing.is_claim and _telling.is_proven(milestone, standing):
        was = _telling.copy_standing(standing)
        standing.is_claim = False
        _telling.save_standing(standing, was=was, cause=Cause.ACCEPTANCE, actor=actor, at=at)
        return True
    if progress.has_target(milestone.target):
        standing.save()
    return False


def _recount_accepted(standing: Standing, *, actor: Actor, at: datetime) -> bool:
    """Count again what the accepted pieces prove; tell whether a finished milestone became a claim by that."""
    milestone, was = standing.milestone, _telling.copy_standing(standing)
    values = Evidence.objects.filter(milestone=milestone, state=EvidenceState.ACCEPTED).values_list("value", flat=True)
    standing.accepted_value = max(filter(None, values), default=Decimal(0))
    if standing.is_finished and not _telling.is_proven(milestone, standing):
        standing.is_claim = True
        _telling.save_standing(standing, was=was, cause=Cause.UNDOING, actor=actor, at=at)
        return True
    if standing.pk:
        standing.save()
    return False


def _check_successor(milestone: Milestone, supersedes: Evidence | None) -> None:
    if supersedes is None:
        return
    found = Evidence.objects.filter(pk=supersedes.pk, milestone=milestone, state=EvidenceState.RETURNED)
    if not found.filter(successors__isnull=True).exists():
        raise Refused("supersedes", _("Only returned evidence for this milestone can be corrected, and only once."))
