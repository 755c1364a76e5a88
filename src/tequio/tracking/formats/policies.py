"""Who may write, observe, fill and review indicator formats; and the reason when not."""

from __future__ import annotations

from collections.abc import Sequence

from django.utils.translation import gettext_lazy as _

from tequio.evidence.policies import can_take_again, can_take_back, can_take_review_back
from tequio.kit.actor import Actor
from tequio.kit.articles import fill_sentence
from tequio.kit.clock import now
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer
from tequio.questionnaires import policies as questionnaires
from tequio.tracking.formats import queries
from tequio.tracking.formats.models import FilledFormat, FormatEvidence, IndicatorFormat
from tequio.tracking.formats.vocab import FormatState
from tequio.tracking.policies.evidence import can_review_piece
from tequio.tracking.queries import is_public


def can_manage_formats(actor: Actor, jurisdiction: Jurisdiction | int) -> Decision:
    """Write, propose, approve and ask formats: coordination of the place."""
    if coordinates(actor, jurisdiction):
        return YES
    return no(_("Only the coordination can do that with indicator formats."))


def can_word_format(actor: Actor, format: IndicatorFormat) -> Decision:
    """Change the words of an axis: coordination, before it is approved."""
    if format.is_approved:
        return no(_("This format is in force and stays as it is: open another one to change it."))
    return can_manage_formats(actor, format.plan.jurisdiction_id)


def can_delete_format(actor: Actor, format: IndicatorFormat) -> Decision:
    """Delete a draft that nobody was shown, with its questions."""
    if format.state != FormatState.DRAFT:
        return no(_("It cannot be deleted: it was shown to the members, and it is in the public record."))
    return questionnaires.can_delete_questionnaire(actor, format.questionnaire)


def find_wording_obstacle(format: IndicatorFormat, findings: Sequence[queries.ForeignName]) -> str:
    """Return why a format can be neither proposed nor approved now, given its `findings_of`; or nothing."""
    if not format.plan.is_published:
        return str(_("Publish its plan first: nobody sees it before."))
    for one in findings:
        where = one.axis or _("what every axis is asked")
        wrong = _("A question of “%(where)s” names %(name)s. Write {institution} instead: each axis fills its own.")
        return fill_sentence(wrong, {"where": where, "name": one.name})
    return ""


def can_view_format(actor: Actor, format: IndicatorFormat) -> Decision:
    """See a format: everybody once proposed in a public plan; before, the offices of the place and coordination."""
    if format.is_public or coordinates(actor, format.plan.jurisdiction_id):
        return YES
    is_near = isinstance(actor, Officer) and actor.jurisdiction_id == format.plan.jurisdiction_id
    if is_near and format.state != FormatState.DRAFT:
        return YES
    return no(_("This format is not public."))


def can_observe_format(actor: Actor, format: IndicatorFormat) -> Decision:
    """Observe a proposed format: the offices of the place, also after the deadline; what is late is marked so."""
    if format.state != FormatState.PROPOSED or not format.plan.is_published:
        return no(_("This format takes no observations now."))
    if isinstance(actor, Officer) and actor.jurisdiction_id == format.plan.jurisdiction_id:
        return YES
    return no(_("Sign in with your role to comment on this format."))


def can_fill_format(actor: Actor, filled: FilledFormat) -> Decision:
    """Fill a format: the institution of its axis, until it is sent."""
    return questionnaires.can_fill(actor, filled.response)


def can_correct_format(actor: Actor, filled: FilledFormat) -> Decision:
    """Correct a format that was sent: its institution, while the axis is public."""
    allowed = questionnaires.can_begin_correction(actor, filled.response, None, now())
    if allowed and not is_public(filled.commitment):
        return no(_("This commitment is not public: nobody can report on it until it is."))
    return allowed


def can_view_filled(actor: Actor, filled: FilledFormat) -> Decision:
    """Read a filled format: everybody once it was sent; before, its institution and coordination."""
    commitment = filled.commitment
    if filled.response.is_submitted and is_public(commitment):
        return YES
    if isinstance(actor, Officer) and actor.institution_id == filled.institution.current_id:
        return YES
    if coordinates(actor, commitment.plan.jurisdiction_id):
        return YES
    return no(_("This format was not sent yet."))


def can_prove_indicator(actor: Actor, filled: FilledFormat) -> Decision:
    """Hand in evidence of an indicator: the institution of the axis, before and after it sends the format."""
    if isinstance(actor, Officer) and actor.institution_id == filled.institution.current_id:
        return YES
    if isinstance(actor, Officer) and filled.institution.ended_on and filled.evidence.filter(heir=actor.institution_id):
        return YES
    return no(_("Only the institution of this axis can hand in its evidence."))


def can_review_indicator(actor: Actor, piece: FormatEvidence) -> Decision:
    """Accept or return evidence of an indicator: as any other evidence, where one may read the format."""
    is_seen = bool(can_view_filled(actor, piece.filled)) and queries.sees_piece(actor, piece)
    return can_review_piece(actor, piece, piece.filled.commitment, is_seen=is_seen)


def can_undo_indicator_review(actor: Actor, piece: FormatEvidence) -> Decision:
    """Take back the review of evidence of an indicator: as any other evidence."""
    commitment = piece.filled.commitment
    allowed = can_take_review_back(actor, piece, reviewer=piece.reviewer, place=commitment.plan.jurisdiction)
    if allowed and not (is_public(commitment) and can_view_filled(actor, piece.filled)):
        return no(_("This evidence can no longer be reviewed."))
    return allowed


def can_withdraw_proof(actor: Actor, piece: FormatEvidence) -> Decision:
    """Take back evidence of an indicator: as any other evidence."""
    return can_take_back(actor, piece, heir=piece.heir_id)


def can_resubmit_proof(actor: Actor, piece: FormatEvidence) -> Decision:
    """Hand it in again as it was: as any other evidence, while one may prove its indicator."""
    beside = FormatEvidence.objects.filter(filled=piece.filled_id, indicator=piece.indicator)
    return can_take_again(actor, piece, beside, heir=piece.heir_id) and can_prove_indicator(actor, piece.filled)
