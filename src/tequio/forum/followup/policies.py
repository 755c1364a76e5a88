"""Who may say what of an agreement; each rule is given the state in which it is."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.forum.floor.models import Agreement
from tequio.forum.followup import queries
from tequio.forum.followup.models import Note
from tequio.forum.followup.vocab import OPEN, AgreementState
from tequio.forum.policies import can_keep_body
from tequio.forum.sessions.vocab import SessionState
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.people.policies import can_judge
from tequio.people.queries import Officer


def can_report_agreement(actor: Actor, agreement: Agreement, state: str) -> Decision:
    """Set milestones and say how it goes: whoever owes it, and whoever keeps the body."""
    if not (is_open := _is_open(agreement, state)):
        return is_open
    if isinstance(actor, Officer) and agreement.answerer and actor.institution_id == agreement.answerer.current_id:
        return YES
    if can_keep_body(actor, agreement.session.body):
        return YES
    return no(_("Only the institution responsible for this agreement and the secretary of its body report on it."))


def can_observe_agreement(actor: Actor, agreement: Agreement, state: str, today: date) -> Decision:
    """Send observations, also late: the seats; and whoever keeps the body, for what came by other ways."""
    if agreement.observations_until is None:
        return no(_("This agreement asks for no observations."))
    if not (is_open := _is_open(agreement, state)):
        return is_open
    if can_keep_body(actor, agreement.session.body) or queries.own_seats(actor, agreement, today).exists():
        return YES
    return no(_("Only the members of this body can send observations."))


def can_settle_agreement(actor: Actor, agreement: Agreement, state: str) -> Decision:
    """Close it, or say that it is pending again: whoever keeps the body."""
    if state == AgreementState.ON_RECORD or not _is_open(agreement, AgreementState.PENDING):
        return _is_open(agreement, state)
    return can_keep_body(actor, agreement.session.body)


def is_own_note(actor: Actor, note: Note) -> bool:
    """Tell whether somebody's institution wrote a note."""
    writer = note.office.institution.current_id if note.office else None
    return isinstance(actor, Officer) and writer == actor.institution_id


def can_correct_note(actor: Actor, note: Note) -> Decision:
    """Correct its words, also once the agreement is closed: who wrote them. The body's keeper only takes some out."""
    if is_own_note(actor, note) or can_keep_body(actor, note.agreement.session.body):
        return YES
    return no(_("Only the institution that wrote this note can correct it."))


def can_confirm_fulfilment(actor: Actor, agreement: Agreement) -> Decision:
    """Close it without a decision of the body: nobody of the institution that owes it."""
    owing = [one.current_id for one in (agreement.responsible, agreement.answerer) if one]
    session = agreement.session
    return can_judge(actor, by=None, bodies=owing, since=session.jurisdiction.day_of(session.starts_at))


def _is_open(agreement: Agreement, state: str) -> Decision:
    if agreement.is_struck or agreement.session.state != SessionState.CLOSED:
        return no(_("An agreement is followed once its session has ended."))
    return YES if state in OPEN else no(_("Nothing of this agreement is pending."))
