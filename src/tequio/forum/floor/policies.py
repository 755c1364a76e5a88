"""Who may note what happens in a session."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.forum.floor.models import Vote
from tequio.forum.floor.vocab import VotePurpose
from tequio.forum.policies import can_keep_body
from tequio.forum.sessions.models import Session
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.record.queries import urn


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
    if vote.purpose == VotePurpose.ACT and vote.is_approved and vote.item and vote.item.matter:
        named = vote.item.matter.removeprefix(urn("act", ""))  # an act has its session's id
        if Session.objects.filter(public_id=named, sealed_at__isnull=False).exists():
            return no(_("This vote is on minutes that have since been published: only an addendum can correct it."))
    return YES
