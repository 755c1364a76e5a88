"""The words of acts (R076–R078)."""

from __future__ import annotations

from enum import StrEnum

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.forum.sessions.vocab import SessionState


class ActKind(models.TextChoices):
    """What was frozen."""

    ACT = "act", pgettext_lazy("act", "Minutes")
    NOT_HELD = "not-held", pgettext_lazy("act", "Record that the session was not held")
    PAPER = "paper", pgettext_lazy("act", "Minutes signed on paper")


class Standing(StrEnum):
    """How the approval of a draft stands, by the newest vote on it."""

    UNVOTED = "unvoted"
    REJECTED = "rejected"
    CHANGED = "changed"  # approved, and it says something else now
    APPROVED = "approved"


WHY_NOT = {
    Standing.UNVOTED: _(
        "The body has not approved these minutes yet. Put them to a vote, in this session or in a later one."
    ),
    Standing.REJECTED: _("The body did not approve these minutes. Correct them and put them to a vote again."),
    Standing.CHANGED: _("The minutes changed after the body approved them, so they need a new vote."),
}
ENDED = (SessionState.CLOSED, SessionState.NOT_HELD)
HAS_ACT = (SessionState.OPEN, SessionState.SUSPENDED, *ENDED)
# The free places; the narrative of an item stands under the item's public id.
OPENING, CLOSING, LEGAL_BASIS = "opening", "closing", "legal_basis"
# The articles on which quorum and votes rest, where they are others than those found in the rules.
QUORUM_BASIS, VOTES_BASIS = "quorum_basis", "votes_basis"
# The public ids of the papers that were approved and are not annexed, with blanks between them.
UNANNEXED = "unannexed"
# Any other place is narrative, which may be shaped.
PLAIN_PLACES = (LEGAL_BASIS, QUORUM_BASIS, VOTES_BASIS, UNANNEXED)
OWN_PLACES = (OPENING, CLOSING, *PLAIN_PLACES)
# Who presided or was secretary, in place of the key of an attendee: no key has these signs.
NOBODY, SOMEBODY_ELSE = "(nobody)", "(other)"
LONGEST_PLACE = 20_000
# Names the shape of a frozen document: what reads one goes on reading every earlier shape.
SHAPE = 2
MOST_PACKAGES = 60  # for one visitor in an hour: a package is made anew each time, with what is public then
