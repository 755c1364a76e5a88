"""The facts of cycles. What a workshop says is part of its gathering's text, which the gathering's facts cite."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, Text
from tequio.kit.topic import Topic

_TEXT = Text(says={name: name for name in ("jurisdiction", "title", "year", "purpose", "stages")})


class WorkshopWritten(Trace):
    """Somebody wrote down a workshop or its programme, or changed either."""

    name = "training.workshop-written"
    sentence = _("%(actor)s wrote a workshop or its programme.")


class CycleDrafted(Trace):
    """Somebody wrote down a cycle, or changed one that is not public yet."""

    name = "training.cycle-drafted"
    sentence = _("%(actor)s added a training cycle.")


class CycleDeleted(Trace):
    """A cycle that was never public was deleted."""

    name = "training.cycle-deleted"
    sentence = _("%(actor)s deleted the draft of a training cycle.")


class CyclePublished(Fact):
    """A cycle and its stages are public."""

    name = "training.cycle-published"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s published a training cycle.")
    shown = (Shown("cycles", is_listed=True, text=_TEXT),)

    text: str


class CycleCorrected(Fact):
    """A public cycle was corrected; `why` is the SHA-256 of the reason."""

    name = "training.cycle-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected a training cycle.")
    shown = (Shown("cycles", cites={"reason": "why"}, text=_TEXT),)

    text: str
    why: str


class CycleWithdrawn(Fact):
    """A cycle left its list, and its workshops name it no more; `why` is the SHA-256 of the reason."""

    name = "training.cycle-withdrawn"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s withdrew a training cycle.")
    shown = (Shown("cycles", is_listed=False),)

    why: str
