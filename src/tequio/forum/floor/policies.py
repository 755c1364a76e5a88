"""Who may note what happens in a session."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.forum.policies import can_keep_body
from tequio.forum.sessions.models import Session
from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, no


def can_run_session(actor: Actor, session: Session) -> Decision:
    """Whoever keeps its body, from the call on."""
    if not session.is_public:
        return no(_("This session has not been called yet."))
    return can_keep_body(actor, session.body)


def can_correct_roll(actor: Actor, session: Session) -> Decision:
    """The same, once seats were counted and until the act is frozen."""
    if session.sealed_at:
        return no(_("Its minutes are final: this session can only be corrected with an addendum."))
    if not session.procedure:
        return no(_("Nothing was counted yet: undo the note that is wrong."))
    return can_run_session(actor, session)
