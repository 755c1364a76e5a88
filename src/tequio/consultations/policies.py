"""Who may write calls and their results, and when people take part; and the reason when not."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.consultations import queries
from tequio.consultations.models import Consultation
from tequio.consultations.vocab import Stage
from tequio.kit.actor import Actor
from tequio.kit.days import write_day
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates

_NOT_PUBLIC = _("This consultation is not public yet.")
_WITHDRAWN = _("This consultation was withdrawn.")


def can_keep_consultations(actor: Actor, jurisdiction: Jurisdiction | int) -> Decision:
    """Write, publish and correct calls, and work on their results: the coordination of the place."""
    if coordinates(actor, jurisdiction):
        return YES
    return no(_("Only the coordination manages consultations."))


def can_take_part(consultation: Consultation, at: datetime) -> Decision:
    """Answer, propose or support: anybody, from the first day to the last as the place counts them."""
    stage = _find_stage(consultation, at)
    if stage == Stage.OPEN:
        return YES
    if not consultation.stands:
        return no(_WITHDRAWN if consultation.is_withdrawn else _NOT_PUBLIC)
    if stage == Stage.COMING:
        return no(_("This consultation opens on %(day)s.") % {"day": write_day(consultation.opens_on)})
    return no(_("This consultation closed on %(day)s.") % {"day": write_day(consultation.closes_on)})


def can_extend_consultation(actor: Actor, consultation: Consultation) -> Decision:
    """Give a public call a later last day, also once it closed; not after its results."""
    if not consultation.stands:
        return no(_WITHDRAWN if consultation.is_withdrawn else _NOT_PUBLIC)
    if consultation.is_concluded:
        return no(_("Its results are published: call another consultation."))
    return can_keep_consultations(actor, consultation.jurisdiction_id)


def can_close_consultation(actor: Actor, consultation: Consultation, at: datetime) -> Decision:
    """End a call before its time."""
    if _find_stage(consultation, at) not in (Stage.COMING, Stage.OPEN):
        return no(_("Only a consultation that is open, or about to open, can be closed."))
    return can_keep_consultations(actor, consultation.jurisdiction_id)


def can_correct_first_day(actor: Actor, consultation: Consultation, at: datetime) -> Decision:
    """Give a public call another first day, if there is one that is true and shuts nobody out."""
    if not (allowed := can_systematise(actor, consultation)):
        return allowed
    earliest, latest = queries.find_first_days(consultation, at)
    return YES if earliest <= latest else no(_("Its first day stays: people have taken part, or its time is up."))


def can_systematise(actor: Actor, consultation: Consultation) -> Decision:
    """Work on the results of a public call, in private."""
    if not consultation.stands:
        return no(_WITHDRAWN if consultation.is_withdrawn else _NOT_PUBLIC)
    return can_keep_consultations(actor, consultation.jurisdiction_id)


def can_publish_results(actor: Actor, consultation: Consultation, at: datetime) -> Decision:
    """Say what came of a call, once nobody can take part any more."""
    allowed = can_systematise(actor, consultation)
    if allowed and _find_stage(consultation, at) in (Stage.COMING, Stage.OPEN):
        return no(_("Results are published once the consultation has closed."))
    return allowed


def _find_stage(consultation: Consultation, at: datetime) -> Stage:
    return consultation.stage_on(consultation.jurisdiction.day_of(at))
