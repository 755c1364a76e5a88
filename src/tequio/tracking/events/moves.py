"""The facts of other dates that somebody asked for; that a date moved, plans.events says."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact
from tequio.kit.shown import SUBJECT, Shown, actor, at
from tequio.kit.topic import Topic


class MoveProposed(Fact):
    """An office proposed other dates; `why` is the SHA-256 of the reason that the page shows."""

    name = "tracking.move-proposed"
    topic = Topic.DATES
    sentence = _("%(actor)s proposed that “%(milestone)s” end on %(ends_on)s.")
    # What became of it, the move says, or a fact that does not name which proposal it answers.
    shown = (
        Shown(
            "proposals",
            key={"milestone": "milestone", "at": at},
            is_listed=True,
            says={
                **{name: name for name in ("begins_on", "ends_on", "institution")},
                "office": actor,
                "commitment": SUBJECT,
            },
            cites={"reason": "why"},
        ),
    )

    milestone: str
    institution: str
    begins_on: date | None
    ends_on: date
    why: str


class MoveAccepted(Fact):
    """Proposed dates were accepted; the entry before it moved them (plans.milestone-moved, number `move`)."""

    name = "tracking.move-accepted"
    topic = Topic.DATES
    sentence = _("%(actor)s accepted the dates proposed for “%(milestone)s”.")
    shown = ()

    milestone: str
    move: int


class MoveDeclined(Fact):
    """Proposed dates were declined, with a reason."""

    name = "tracking.move-declined"
    topic = Topic.DATES
    sentence = _("%(actor)s declined the dates proposed for “%(milestone)s”.")
    shown = ()

    milestone: str
    why: str


class MoveWithdrawn(Fact):
    """Whoever proposed other dates took the proposal back."""

    name = "tracking.move-withdrawn"
    topic = Topic.DATES
    sentence = _("%(actor)s took back the dates proposed for “%(milestone)s”.")
    shown = ()

    milestone: str
