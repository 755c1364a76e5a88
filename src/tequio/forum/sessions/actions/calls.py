"""Calling a session, mailing its call, and cancelling it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from tequio.forum.policies import can_change_body, can_keep_body
from tequio.forum.sessions import events, policies, queries
from tequio.forum.sessions.actions import _writing as writing
from tequio.forum.sessions.actions._letters import mail_call
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.vocab import LONGEST_ITEM, Change, SessionState
from tequio.kit import clock
from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, Refused, require
from tequio.people.actions import Workflow
from tequio.record.actions import audit, record


class SessionWorkflow(Workflow[Session]):
    """A session is published by its call and withdrawn by its cancellation; the seats are mailed each time."""

    model = Session
    drafted, deleted, published = events.SessionDrafted, events.SessionDeleted, events.SessionCalled
    withdrawn, restored = events.SessionCancelled, events.SessionRestored

    def can_keep(self, actor: Actor, item: Session) -> Decision:
        return can_keep_body(actor, item.body)

    def can_change(self, actor: Actor, item: Session) -> Decision:
        return policies.can_change_session(actor, item)

    def can_publish(self, actor: Actor, item: Session) -> Decision:
        return policies.can_call_session(actor, item)

    def can_restore(self, actor: Actor, item: Session) -> Decision:
        return super().can_restore(actor, item) and can_change_body(actor, item.body)

    def lock(self, item: Session) -> Session:
        return writing.lock_session(item)

    def fill(self, item: Session, values: Mapping[str, Any], at: datetime) -> None:
        item.short_notice = values.get("short_notice", "")

    def hash_words(self, item: Session) -> str:
        return queries.write_call_text(item)[1]

    def describe_facts(self, item: Session) -> dict[str, Any]:
        return {"body": item.body.urn, "on": item.on, "notice": item.notice_given, "owed": item.notice_owed}

    def check_ready(self, item: Session, at: datetime) -> None:
        if item.starts_at <= at:
            raise Refused(None, _("That day and hour have passed."))
        writing.check_place(item)

    def check_return(self, item: Session, at: datetime) -> None:
        if item.starts_at <= at:
            raise Refused(None, _("Only the cancellation of a session that is still to come can be taken back."))
        if writing.is_number_taken(item):
            raise Refused(None, _("Another session has its number by now."))

    def explain_return(self, item: Session, reason: str) -> str:
        return reason

    def list_warnings(self, item: Session, step: str) -> Iterable[Any]:
        if step == "delete":
            return item.papers.all()
        count = queries.count_reachable(item, at=clock.now())
        said = ngettext("%(count)s member will be told by email.", "%(count)s members will be told by email.", count)
        return [said % {"count": count}] if count else []

    def prepare(self, item: Session, step: str, actor: Actor, at: datetime) -> None:
        if step == "delete":
            writing.drop_papers(item.papers.all(), at=at)
        elif step == "publish":
            writing.give_notice(item, item.short_notice, at)
            item.called_at = item.changed_at = at
        else:
            if step == "restore":
                writing.fill_session(item, {})  # holds its number against a draft that is being written
            change = Change.CANCELLED if item.is_withdrawn else Change.RESTORED
            writing.amend_session(item, change, reason=writing.take_words("reason", item.reason, LONGEST_ITEM), at=at)

    def follow(self, item: Session, actor: Actor, at: datetime) -> None:
        mail_call(item, at)


WORKFLOW = SessionWorkflow()


@transaction.atomic
def call_session(*, session: Session, short_notice: str = "", actor: Actor, at: datetime) -> Session:
    """Publish a session with its agenda, and mail it to every seat.

    Raises Refused without a place, or with less notice than the body's rule asks and no reason for it.
    """
    return WORKFLOW.publish(item=session, values={"short_notice": short_notice}, actor=actor, at=at)


@transaction.atomic
def retell_session(*, session: Session, actor: Actor, at: datetime) -> Session:
    """Publish a session that has taken place, to note what happened in it: no mail leaves, and no notice is claimed."""
    session = writing.lock_session(session)
    require(policies.can_call_session(actor, session))
    if session.starts_at > at:
        raise Refused(None, _("This session is still to come: call it."))
    session.state, session.is_retold, session.changed_at = SessionState.CALLED, True, at
    session.save()
    record(WORKFLOW.build_event(events.SessionRetold, session), actor=actor, at=at)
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
