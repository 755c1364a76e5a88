"""Who may note what happens in a session."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.forum.floor.models import Vote
from tequio.forum.floor.queries.recount import is_on_frozen_act
from tequio.forum.policies import can_keep_body
from tequio.forum.sessions.models import Session
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no


def can_run_session(actor: Actor, session: Session) -> Decision:
    """Whoever keeps its body, from the call on."""
    if not session.is_public:
        return no(_("This session has not been called yet."))
    return can_keep_body(actor, session.body)


def can_correct_notes(actor: Actor, session: Session) -> Decision:
    """The same, until the act is frozen."""
    if session.sealed_at:
        return no(_("Its minutes are final: this session can only be corrected with an addendum."))
    return can_run_session(actor, session)


def can_correct_roll(actor: Actor, session: Session) -> Decision:
    """The same, once seats were counted."""
    if not (session.procedure or session.sealed_at):
        return no(_("Nothing was counted yet: undo the note that is wrong."))
    return can_correct_notes(actor, session)


def is_correctable(vote: Vote) -> Decision:
    """Tell whether a vote may still change: not if it approved the act of an earlier session, which is frozen."""
    if is_on_frozen_act(vote):
        return no(_("This vote is on minutes that have since been published: only an addendum can correct it."))
    return YES
