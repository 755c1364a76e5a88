"""Calling a session, mailing its call, and cancelling it."""

from __future__ import annotations

from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.forum.sessions import events, policies, queries
from tequio.forum.sessions.actions import _writing as writing
from tequio.forum.sessions.actions._letters import mail_call
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.vocab import LONGEST_ITEM, Change, SessionState
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.record.actions import audit, record


@transaction.atomic
def call_session(*, session: Session, short_notice: str = "", actor: Actor, at: datetime) -> Session:
    """Publish a session with its agenda, and mail it to every seat.

    Raises Refused without a place, or with less notice than the body's rule asks and no reason for it.
    """
    session = writing.lock_session(session)
    require(policies.can_call_session(actor, session))
    if session.starts_at <= at:
        raise Refused(None, _("That day and hour have passed."))
    writing.check_place(session)
    notice = writing.give_notice(session, short_notice, at)
    session.state, session.called_at, session.changed_at = SessionState.CALLED, at, at
    session.save()
    said = {"body": session.body.urn, "on": session.on, "text": queries.write_call_text(session)[1]}
    fact = events.SessionCalled(**writing.name_session(session) | said, notice=notice.given, owed=notice.owed)
    record(fact, actor=actor, at=at)
    mail_call(session, at)
    return session


@transaction.atomic
def retell_session(*, session: Session, actor: Actor, at: datetime) -> Session:
    """Publish a session that has taken place, to note what happened in it: no mail leaves, and no notice is claimed."""
    session = writing.lock_session(session)
    require(policies.can_call_session(actor, session))
    if session.starts_at > at:
        raise Refused(None, _("This session is still to come: call it."))
    session.state, session.is_retold, session.changed_at = SessionState.CALLED, True, at
    session.save()
    said = {"body": session.body.urn, "on": session.on, "text": queries.write_call_text(session)[1]}
    record(events.SessionRetold(**writing.name_session(session) | said), actor=actor, at=at)
    return session


@transaction.atomic
def send_call(*, session: Session, actor: Actor, at: datetime) -> int:
    """Mail the call as it reads now to the holders who lack it, and return how many they are."""
    session = writing.lock_session(session)
    require(policies.can_send_call(actor, session))
    holders = mail_call(session, at)
    if not holders:
        return 0
    audit(events.CallSent(**writing.name_session(session), holders=holders), actor=actor, at=at)
    return holders


@transaction.atomic
def cancel_session(*, session: Session, reason: str, actor: Actor, at: datetime) -> Session:
    """Cancel a session, with a reason that is published, and tell the seats; calendars keep it as such."""
    session = writing.lock_session(session)
    require(policies.can_cancel_session(actor, session))
    reason = writing.take_words("reason", take_reason(reason), LONGEST_ITEM)
    session.state = SessionState.CANCELLED
    writing.amend_session(session, Change.CANCELLED, reason=reason, at=at)
    text = queries.write_call_text(session)[1]
    record(events.SessionCancelled(**writing.name_session(session), on=session.on, text=text), actor=actor, at=at)
    mail_call(session, at)
    return session


@transaction.atomic
def restore_session(*, session: Session, reason: str, actor: Actor, at: datetime) -> Session:
    """Take back a cancellation, with a reason that is published, and tell the seats."""
    session = writing.lock_session(session)
    require(policies.can_restore_session(actor, session, at))
    reason = writing.take_words("reason", take_reason(reason), LONGEST_ITEM)
    writing.fill_session(session, {})  # holds its number against a draft that is being written
    session.state = SessionState.CALLED
    writing.amend_session(session, Change.RESTORED, reason=reason, at=at)
    text = queries.write_call_text(session)[1]
    record(events.SessionRestored(**writing.name_session(session), on=session.on, text=text), actor=actor, at=at)
    mail_call(session, at)
    return session
