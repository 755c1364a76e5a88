"""Filling an indicator format: its answers, its evidence, and what a second person says of it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.evidence import checks
from tequio.evidence.vocab import EvidenceState
from tequio.files.queries import examine_first
from tequio.files.vocab import Licence
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.questionnaires import actions as questionnaires
from tequio.record.actions import record
from tequio.tracking.actions._telling import officer
from tequio.tracking.formats import policies
from tequio.tracking.formats.events import (
    FormatCorrected,
    FormatEvidenceCopied,
    FormatEvidenceReviewed,
    FormatEvidenceSubmitted,
    FormatEvidenceWithdrawn,
    FormatFilled,
    FormatReviewUndone,
)
from tequio.tracking.formats.models import FilledFormat, FormatEvidence
from tequio.tracking.policies import can_state_copy
from tequio.tracking.queries import is_copy_cited


@transaction.atomic
def submit_format(*, filled: FilledFormat, actor: Actor, at: datetime) -> FilledFormat:
    """Send a filled format: its answers are public and stay as they are; evidence can still be added.

    Raises Refused beside the first question that needs an answer and has none.
    """
    filled = _lock_filled_format(filled)
    require(policies.can_fill_format(actor, filled))
    filled.response = questionnaires.submit_response(response=filled.response, actor=actor, at=at)
    fact = FormatFilled(**_event_fields(filled), institution=filled.institution.urn, text=filled.response.sha256)
    record(fact, actor=actor, at=at)
    return filled


@examine_first
@transaction.atomic
def correct_format(
    *, filled: FilledFormat, given: Mapping[str, questionnaires.Given], reason: str, actor: Actor, at: datetime
) -> FilledFormat:
    """Change answers of a format that was sent, with a public reason. What it said before stays, and counts no more."""
    filled = _lock_filled_format(filled)
    require(policies.can_correct_format(actor, filled))
    before, why = filled.response, take_reason(reason)
    copy = questionnaires.begin_correction(response=before, reason=why, actor=actor, at=at)
    questionnaires.save_answers(response=copy, given=given, actor=actor, at=at)
    filled.response = questionnaires.submit_response(response=copy, actor=actor, at=at)
    _note_correction(filled, before.submitted_at, at, was="sent", reason=why, response=before.public_id)
    said: dict[str, Any] = {"text": filled.response.sha256, "was": before.sha256, "why": hash_text(why)}
    record(FormatCorrected(**_event_fields(filled), institution=filled.institution.urn, **said), actor=actor, at=at)
    return filled


@examine_first
@transaction.atomic
def prove_indicator(
    *,
    filled: FilledFormat,
    indicator: str,
    kind: str,
    title: str,
    credit: str,
    licence: str = Licence.CC_BY,
    url: str = "",
    upload: UploadedFile[bytes] | None = None,
    dated_on: date | None = None,
    consent: str | None = None,
    actor: Actor,
    at: datetime,
) -> FormatEvidence:
    """Hand in a file or an address as evidence of one indicator; somebody of another institution reviews it."""
    filled = _lock_filled_format(filled)
    require(policies.can_prove_indicator(actor, filled))
    if indicator not in {one.code for one in filled.response.version.sections.all()}:
        raise Refused("indicator", _("Choose one of its indicators."))
    piece = FormatEvidence(filled=filled, indicator=indicator, kind=kind, title=title, credit=credit, url=url)
    piece.licence, piece.dated_on = licence, dated_on
    place = filled.commitment.plan.jurisdiction
    beside = FormatEvidence.objects.filter(filled=filled, indicator=indicator)
    checks.take(piece, upload, beside=beside, place=place, actor=officer(actor), at=at, consent=consent)
    piece.save()
    fact = FormatEvidenceSubmitted(**_piece_event_fields(piece, actor), kind=kind, evidence=piece.proofs)
    record(fact, actor=actor, at=at)
    return piece


@transaction.atomic
def review_indicator(
    *,
    piece: FormatEvidence,
    decision: str,
    reason: str = "",
    shows_personal_data: bool | None = None,
    actor: Actor,
    at: datetime,
) -> FormatEvidence:
    """Accept a piece of evidence of an indicator, or return it with a reason."""
    piece = _lock_proof(piece)
    filled = piece.filled
    require(policies.can_review_indicator(actor, piece))
    is_accepted, piece.reason = checks.ruling(decision, reason)
    if is_accepted:
        checks.review_file(
            piece, shows_personal_data, tenant=filled.commitment.plan.jurisdiction.urn, actor=actor, at=at
        )
    piece.state = EvidenceState.ACCEPTED if is_accepted else EvidenceState.RETURNED
    piece.reviewer, piece.reviewed_at = officer(actor).office, at
    piece.save()
    record(
        FormatEvidenceReviewed(**_piece_event_fields(piece, actor), decision=decision, evidence=piece.proofs),
        actor=actor,
        at=at,
    )
    return piece


@transaction.atomic
def undo_indicator_review(*, piece: FormatEvidence, reason: str, actor: Actor, at: datetime) -> None:
    """Take back the acceptance or return of evidence of an indicator, with a public reason: it waits again."""
    piece = _lock_proof(piece)
    require(policies.can_undo_indicator_review(actor, piece))
    was, why = piece.state, take_reason(reason)
    _note_correction(piece.filled, piece.reviewed_at, at, was=was, reason=why, indicator=piece.indicator)
    piece.state, piece.reviewer, piece.reviewed_at, piece.reason = EvidenceState.SUBMITTED, None, None, ""
    piece.save()
    checks.reopen_file(piece, tenant=piece.filled.commitment.plan.jurisdiction.urn, actor=actor, at=at)
    fact = FormatReviewUndone(**_piece_event_fields(piece, actor), was=was, why=hash_text(why), evidence=piece.proofs)
    record(fact, actor=actor, at=at)


@transaction.atomic
def withdraw_proof(*, piece: FormatEvidence, actor: Actor, at: datetime) -> None:
    """Take back evidence of an indicator that nobody has reviewed yet."""
    piece = _lock_proof(piece)
    require(policies.can_withdraw_proof(actor, piece))
    piece.state = EvidenceState.WITHDRAWN
    piece.save(update_fields=["state"])
    fact = FormatEvidenceWithdrawn(**_piece_event_fields(piece, actor), kind=piece.kind, evidence=piece.proofs)
    record(fact, actor=actor, at=at)


@transaction.atomic
def resubmit_proof(*, piece: FormatEvidence, actor: Actor, at: datetime) -> FormatEvidence:
    """Hand in again, as it was, evidence of an indicator that was withdrawn."""
    piece = _lock_proof(piece)
    require(policies.can_resubmit_proof(actor, piece))
    again = checks.take_again(piece, place=piece.filled.commitment.plan.jurisdiction, actor=officer(actor), at=at)
    again.heir = None
    again.save()
    fact = FormatEvidenceSubmitted(**_piece_event_fields(again, actor), kind=again.kind, evidence=again.proofs)
    record(fact, actor=actor, at=at)
    return again


@transaction.atomic
def state_indicator_copy(*, piece: FormatEvidence, actor: Actor, at: datetime) -> None:
    """Tell the record of the public copy that accepted evidence has, if the last fact about it cites another one."""
    require(can_state_copy(actor))
    filled = _lock_filled_format(piece.filled)
    piece = reload_row(FormatEvidence.objects.select_related("file__original", "file__public_copy"), piece.pk)
    if not piece.is_accepted or is_copy_cited(piece, filled.commitment.urn):
        return
    about: dict[str, Any] = _event_fields(filled) | {"indicator": piece.indicator, "piece": piece.urn}
    record(FormatEvidenceCopied(**about, evidence=piece.proofs), actor=actor, at=at)


def _note_correction(filled: FilledFormat, first: datetime | None, at: datetime, **said: str) -> None:
    place = filled.commitment.plan.jurisdiction
    days = {"first": place.day_of(first or at).isoformat(), "on": place.day_of(at).isoformat()}
    filled.corrections = [*filled.corrections, days | said]
    filled.save(update_fields=["response", "corrections"])


def _lock_proof(piece: FormatEvidence) -> FormatEvidence:
    filled = _lock_filled_format(piece.filled)
    related = ("office__institution", "file__original", "file__public_copy", "file__screening")
    found = reload_row(FormatEvidence.objects.select_related(*related), piece.pk)
    found.filled = filled
    return found


def _lock_filled_format(filled: FilledFormat) -> FilledFormat:
    related = FilledFormat.objects.select_related(
        "commitment__plan__jurisdiction", "institution", "response__version__questionnaire"
    )
    return lock_row(related, filled.pk)


def _event_fields(filled: FilledFormat) -> dict[str, Any]:
    one = filled.commitment
    return {"tenant": one.plan.jurisdiction.urn, "subject": one.urn, "filled": filled.urn}


def _piece_event_fields(piece: FormatEvidence, actor: Actor) -> dict[str, Any]:
    from_office = officer(actor).office.institution.urn
    said = {"indicator": piece.indicator, "piece": piece.urn, "institution": from_office}
    return _event_fields(piece.filled) | said
