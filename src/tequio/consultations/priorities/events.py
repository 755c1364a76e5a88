"""The facts of rankings. A published one never changes: the record cites the SHA-256 of its canonical JSON."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, Text
from tequio.kit.topic import Topic

_TEXT = Text(says={name: name for name in ("jurisdiction", "published_on", "title", "purpose", "weights", "topics")})


class RankingDrafted(Trace):
    """Somebody worked on a ranking that is not public yet."""

    name = "consultations.ranking-drafted"
    sentence = _("%(actor)s worked on the draft of a ranking of topics.")


class RankingDeleted(Trace):
    """A ranking that was never public was deleted."""

    name = "consultations.ranking-deleted"
    sentence = _("%(actor)s deleted the draft of a ranking of topics.")


class RankingPublished(Fact):
    """A ranking is public, with its weights, scores and reasons."""

    name = "consultations.ranking-published"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s published a ranking of %(topics)s topics.")
    shown = (Shown("rankings", is_listed=True, text=_TEXT),)

    topics: int
    text: str


class RankingWithdrawn(Fact):
    """A ranking no longer holds; its page stays, with the reason that `why` is the SHA-256 of."""

    name = "consultations.ranking-withdrawn"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s withdrew a ranking of topics.")
    shown = (Shown("rankings", is_listed=False),)

    why: str
