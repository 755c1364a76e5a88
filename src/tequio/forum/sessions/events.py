"""The facts of calls and agendas. Their words are cited by the SHA-256 of the call's canonical JSON."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.forum.sessions.vocab import SessionState
from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, Text, at, just
from tequio.kit.topic import Topic

_SAID = ("jurisdiction", "body", "kind", "number", "first_call", "objective", "on", "hour", "mode", "where")
_TEXT = Text(says={name: name for name in (*_SAID, "on_implementation", "short_notice")})
_APPEARS = Shown("sessions", is_listed=True, under="", says={"state": just(SessionState.CALLED.value)}, text=_TEXT)
_CALLED = (_APPEARS, Shown("sessions", says={"called_at": at}))


class SessionDrafted(Trace):
    """Somebody wrote down a session, or changed one or its agenda before the call."""

    name = "forum.session-drafted"
    sentence = _("%(actor)s worked on the draft of a session.")


class SessionDeleted(Trace):
    """A session that was never called was deleted."""

    name = "forum.session-deleted"
    sentence = _("%(actor)s deleted the draft of a session.")


class CallSent(Trace):
    """The call, as it reads now, was mailed to so many holders who lacked it."""

    name = "forum.call-sent"
    sentence = _("%(actor)s sent the call to the members who had not been sent it.")

    holders: int


class SessionCalled(Fact):
    """A session was called, with `notice` days of the `owed` ones."""

    name = "forum.session-called"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s called a session for %(on)s.")
    shown = _CALLED

    body: str
    on: date
    notice: int
    owed: int
    text: str


class SessionRetold(Fact):
    """A session that had taken place was written down: nobody was called from here."""

    name = "forum.session-retold"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s wrote down afterwards the session of %(on)s.")
    shown = (_APPEARS,)

    body: str
    on: date
    text: str


class CallChanged(Fact):
    """The day, the place or the agenda of a public session changed; what and why, its text says."""

    name = "forum.call-changed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s changed the call or the agenda of the session of %(on)s.")
    shown = (Shown("sessions", text=_TEXT),)

    on: date
    change: str
    sequence: int
    text: str


class SessionCancelled(Fact):
    """A session that was called does not take place; why, its text says."""

    name = "forum.session-cancelled"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s cancelled the session of %(on)s.")
    shown = (Shown("sessions", says={"state": just(SessionState.CANCELLED.value)}, text=_TEXT),)

    on: date
    text: str


class SessionRestored(Fact):
    """A session that was cancelled takes place after all; why, its text says."""

    name = "forum.session-restored"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s took back the cancellation of the session of %(on)s.")
    shown = (_APPEARS,)

    on: date
    text: str
