"""Who may call a session and write its agenda, and until when; and the reason when not."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.forum.policies import can_change_body, can_keep_body
from tequio.forum.sessions import queries
from tequio.forum.sessions.models import Item, Session
from tequio.forum.sessions.vocab import AHEAD, ENDED, ItemKind, SessionState
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no

_OVER = _("This session is over and can no longer be changed.")


def can_change_session(actor: Actor, session: Session) -> Decision:
    """Change when, where and what for: until it begins."""
    if session.state not in AHEAD:
        return no(_OVER if session.state in ENDED else _("The session has begun: its call cannot be changed."))
    return can_keep_body(actor, session.body)


def can_call_session(actor: Actor, session: Session) -> Decision:
    """Call a draft of a public body."""
    if session.is_public:
        return no(_("This session was called already."))
    if not session.body.is_public:
        return no(_("Publish the body first: a call is public."))
    return can_change_body(actor, session.body)


def can_send_call(actor: Actor, session: Session) -> Decision:
    """Mail the call to whoever lacks it, while the session is still to come."""
    if session.state != SessionState.CALLED or session.is_retold:
        return no(_("The call is sent only while the session is still to come."))
    return can_keep_body(actor, session.body)


def can_call_again(actor: Actor, session: Session) -> Decision:
    """Prepare the second call of a session that lacked quorum: once."""
    if session.state != SessionState.NOT_HELD or session.first_call_id:
        return no(_("A second call follows only a first one that lacked quorum."))
    if Session.objects.filter(first_call=session).exists():
        return no(_("This session has its second call already."))
    return can_keep_body(actor, session.body)


def can_write_agenda(actor: Actor, session: Session) -> Decision:
    """Work on the agenda and its papers, until the session ends."""
    return no(_OVER) if session.state in ENDED else can_keep_body(actor, session.body)


def can_write_below(actor: Actor, session: Session, point: Item | None) -> Decision:
    """Add, change or withdraw what stands below a point, or a point: once approved, general matters only."""
    allowed = can_write_agenda(actor, session)
    if allowed and not is_open_below(session, point):
        return no(_("The agenda was approved: now only general matters can be added."))
    return allowed


def is_open_below(session: Session, point: Item | None) -> bool:
    """Tell whether the approval of an agenda leaves room below a point."""
    return not session.agenda_approved_at or (point is not None and point.kind == ItemKind.GENERAL)


def can_order_agenda(actor: Actor, session: Session) -> Decision:
    """Move items, and add points: only while nobody can have cited a numeral."""
    if session.has_fixed_numerals:
        return no(
            _(
                "Members already know this numbering, so it cannot change. Add the matter as a sub-item of one of the"
                " points."
            )
        )
    return can_keep_body(actor, session.body)


def can_read_call(actor: Actor, session: Session, at: datetime) -> Decision:
    """Read what is for the seats alone: the address to take part from afar, and who was sent the call."""
    if queries.is_seated(actor, session, at=at) or can_keep_body(actor, session.body):
        return YES
    return no(_("Only the members of this body and those who manage it can read that."))
