"""Undoing a note: it stays in the log, and nothing that rests on it is left standing on air."""

from __future__ import annotations

from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from django.db import transaction
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.forum.actions import reopen_nomination
from tequio.forum.floor import events
from tequio.forum.floor.actions._log import Pen, take_pen, take_words
from tequio.forum.floor.models import Agreement, Step, Vote
from tequio.forum.floor.policies import can_run_session, is_correctable
from tequio.forum.floor.queries import undoers
from tequio.forum.floor.vocab import FIRM, RECOUNTS, StepKind, VotePurpose
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.vocab import SessionState
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Refused, require
from tequio.record.actions import audit, record

_PRESENCE = (StepKind.ARRIVAL, StepKind.DEPARTURE, StepKind.RECUSAL)
# What no later step depends on, and what tells no fact.
_LOOSE = (StepKind.ITEM, StepKind.INTERVENTION)
_TRACED = (*_PRESENCE, *_LOOSE, StepKind.VOTING, StepKind.ACCREDITATION)
_MENDING = (StepKind.STRIKE, StepKind.RENAMING, *RECOUNTS)
_DECIDING = (StepKind.RESULT, StepKind.AGREEMENT, StepKind.ACCREDITATION)
_STATE_BEFORE: dict[str, str] = {
    StepKind.OPENING: SessionState.CALLED,
    StepKind.NOT_HELD: SessionState.CALLED,
    StepKind.SUSPENSION: SessionState.OPEN,
    StepKind.RESUMPTION: SessionState.SUSPENDED,
    StepKind.CLOSING: SessionState.OPEN,
}


@transaction.atomic
def strike_step(
    *,
    step: Step,
    text: str = "",
    session: Session,
    key: str = "",
    when: datetime | None = None,
    actor: Actor,
    at: datetime,
) -> Step:
    """Strike out a note that was wrong; one that decided something, only with a reason that is published."""
    pen = take_pen(session, key, when, at)
    require(can_run_session(actor, pen.session))
    if done := pen.find_repeat(StepKind.STRIKE):
        return done
    if done := next((one for one in pen.floor.log if one.strikes_id == step.pk), None):
        return done
    pen.expect(*set(SessionState.values) - {SessionState.CANCELLED})
    step = _find_loose(pen, pen.own("step", step))
    if not (words := take_words("text", text, is_required=False)) and step.kind in _DECIDING:
        raise Refused("text", _("Say why: the reason is published beside the change."))
    if step.kind == StepKind.ACCREDITATION and step.holder:
        reopen_nomination(holder=step.holder, actor=actor, at=at)
    if step.kind == StepKind.AGREEMENT and step.agreement:
        undoers.ask(step.agreement, actor, at)
    _undo_step(pen, step)
    struck = pen.write(StepKind.STRIKE, strikes=step, text=words)
    if step.kind in _TRACED:
        audit(pen.trace(struck), actor=actor, at=at)
        return struck
    record(_name_struck(pen, step, words), actor=actor, at=at)
    return struck


def _name_struck(pen: Pen, step: Step, words: str) -> events.StepStruck:
    gone: dict[str, Any] = {
        "vote": step.vote.urn if step.vote else None,
        "agreement": step.agreement.urn if step.agreement else None,
    }
    said: dict[str, Any] = {
        "step": step.number,
        "kind": step.kind,
        "state": str(pen.session.state),
        "why": hash_text(words),
    }
    return events.StepStruck(**pen.names, **gone, **said)


def _find_loose(pen: Pen, asked: Step) -> Step:
    """Return a step as it stands now, unless something rests on it."""
    step = next((one for one in pen.floor.steps if one.pk == asked.pk), None)
    if step is None or step.kind in FIRM:
        raise Refused("step", _("This note cannot be struck out: note again what is right."))
    if step.kind == StepKind.NOT_HELD and Session.objects.filter(first_call=pen.session).exists():
        raise Refused("step", _("Its second call is written already."))
    _expect_no_frozen_act(step)
    for later in reversed(pen.floor.steps):
        if later.place > step.place and later.kind not in _MENDING and _rests_on(later, step):
            raise Refused("step", _tell_hindrance(pen, later, step))
    return step


def _tell_hindrance(pen: Pen, later: Step, step: Step) -> str:
    """Say what stands in the way, by the hour and the words that the page shows of it."""
    if step.kind in (StepKind.ARRIVAL, StepKind.DEPARTURE) and pen.floor.opening:
        return _("A later note rests on this one. Use «Correct the roll call», which counts everything again.")
    words = later.agreement or later.vote or later.attendee
    note = later.get_kind_display() + (f": {Truncator(str(words)).words(12, truncate='…')}" if words else "")
    said = {"hour": f"{later.when.astimezone(ZoneInfo(pen.session.jurisdiction.time_zone)):%H:%M}", "note": note}
    return _("A later note rests on this one (%(hour)s, %(note)s): strike that out first.") % said


def _expect_no_frozen_act(step: Step) -> None:
    if step.kind == StepKind.RESULT and step.vote and not (may := is_correctable(step.vote)):
        raise Refused("step", may.reason)


def _rests_on(later: Step, step: Step) -> bool:
    if step.kind in _LOOSE:
        return False
    if step.kind in _PRESENCE:
        return bool(later.frozen) or later.attendee_id == step.attendee_id
    if step.kind == StepKind.AGREEMENT:
        return later.kind in (StepKind.AGREEMENT, StepKind.CLOSING)
    if step.kind in (StepKind.VOTING, StepKind.RESULT):
        voted = later.agreement.vote_id if later.agreement and not later.agreement.is_struck else later.vote_id
        return voted == step.vote_id or later.kind == StepKind.CLOSING
    return later.kind != StepKind.CORRECTION and (step.kind == StepKind.OPENING or later.kind not in _LOOSE)


def _undo_step(pen: Pen, step: Step) -> None:
    session = pen.session
    Step.objects.filter(pk=step.pk).update(is_struck=True)
    if step.kind in (StepKind.VOTING, StepKind.RESULT):
        Vote.objects.filter(steps=step).update(is_struck=True)
        session.log.filter(vote=step.vote_id).update(is_struck=True)
        agendas = [one for one in pen.floor.votes if one.purpose == VotePurpose.AGENDA and one.is_approved]
        session.agenda_approved_at = agendas[0].closed_at if agendas else None
    elif step.kind == StepKind.AGREEMENT:
        Agreement.objects.filter(steps=step).update(is_struck=True)
        session.log.filter(agreement=step.agreement_id).update(is_struck=True)
    elif step.kind in _STATE_BEFORE:
        session.state, session.closed_at = _STATE_BEFORE[step.kind], None
        pauses = pen.floor.of_kind(StepKind.SUSPENSION, StepKind.RESUMPTION)
        if step.kind == StepKind.CLOSING and pauses and pauses[-1].kind == StepKind.SUSPENSION:
            session.state = SessionState.SUSPENDED
        if session.state == SessionState.CALLED:
            session.opened_at, session.procedure = None, {}
