"""Who may write, freeze and correct an act; and the reason when not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.forum.acts.models import Act
from tequio.forum.acts.vocab import ENDED, HAS_ACT
from tequio.forum.policies import can_keep_body
from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, no


def can_write_act(actor: Actor, act: Act) -> Decision:
    """Read its draft, write in its free places and adjust its sheet: whoever keeps the body."""
    if act.is_public:
        return no(_("These minutes are final. Correct them with an addendum."))
    if act.session.state not in HAS_ACT:
        return no(_("A session has minutes once it begins, or once it is declared not held."))
    return can_keep_body(actor, act.session.body)


def can_freeze_act(actor: Actor, act: Act) -> Decision:
    """Make it final, or put one that was signed on paper in its place, once the session has ended."""
    if not (may := can_write_act(actor, act)) or act.session.state in ENDED:
        return may
    return no(_("Close the session first: the minutes say what time it ended."))


def can_correct_act(actor: Actor, act: Act) -> Decision:
    """Add an addendum."""
    if not act.is_public:
        return no(_("The minutes are still a draft: correct the draft itself."))
    return can_keep_body(actor, act.session.body)


def can_replace_paper(actor: Actor, act: Act) -> Decision:
    """Put the right file in the place of one that was published as the minutes by mistake."""
    if not act.original_id:
        return no(_("These minutes were not signed on paper."))
    return can_correct_act(actor, act)
