"""The facts of a jury, in a chain of its own. Each cites the jury's JSON by its SHA-256."""

from __future__ import annotations

from collections.abc import Mapping
from operator import itemgetter
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import File, Shown, Text, tenant
from tequio.kit.topic import Topic
from tequio.practices.juries.vocab import Amendment

_TEXT = Text(
    says={name: name for name in ("call", "stage", "rules", "seats", "rubric", "amendments", "scores_sha256")},
    files=(File("{url}/calificaciones.json", itemgetter("scores_sha256")),),
)
SHOWN = (Shown("juries", is_listed=True, says={"jurisdiction": tenant}, text=_TEXT),)


class JuryPrepared(Trace):
    """Something changed in a jury whose list is not public yet."""

    name = "practices.jury-prepared"
    sentence = _("%(actor)s prepared a jury.")


class JuryPublished(Fact):
    """It is public which institutions judge a call, and by which rules."""

    name = "practices.jury-published"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s published the list of a jury.")
    shown = SHOWN

    text: str


class JuryAmended(Fact):
    """The seats or the rules of a public jury are others; its text has the reason."""

    name = "practices.jury-amended"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s published a change in a jury. %(what)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"what": dict(Amendment.choices)}
    shown = SHOWN

    what: str
    text: str


class JurorInvited(Trace):
    """Somebody was invited to a seat, or invited again."""

    name = "practices.juror-invited"
    sentence = _("%(actor)s invited somebody to a jury.")

    seat: str


class JurorLinkWritten(Trace):
    """The link of an invitation was made, for its mail."""

    name = "practices.juror-link-written"
    sentence = _("%(actor)s created the link for an invitation to a jury.")

    seat: str


class JurorSeated(Fact):
    """Whoever was invited to a public jury accepted."""

    name = "practices.juror-seated"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s accepted a seat in a jury.")
    shown = SHOWN

    text: str


class ConflictsDeclared(Fact):
    """A juror declared their conflicts, or corrected that. Which they are is sealed with the ballot."""

    name = "practices.conflicts-declared"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s made their declaration of conflicts of interest.")
    shown = SHOWN

    text: str


class JuryMotionMade(Trace):
    """A juror put something to the vote. What it says is not told here."""

    name = "practices.motion-made"
    sentence = _("%(actor)s put a proposal to the vote of a jury.")


class JuryVoteCast(Trace):
    """A juror voted, and nothing is decided yet."""

    name = "practices.vote-cast"
    sentence = _("%(actor)s voted on a proposal of a jury.")


class RubricApproved(Fact):
    """A jury approved its rubric, which is frozen; `rubric` is its SHA-256."""

    name = "practices.rubric-approved"
    topic = Topic.ASSESSMENTS
    sentence = _("With the vote of %(actor)s, a jury approved its rubric.")
    shown = SHOWN

    rubric: str
    text: str


class ConflictFound(Fact):
    """A conflict of a sealed `seat` with an `application` was pointed out or, as `what` says, its score set aside."""

    name = "practices.conflict-found"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s declared a conflict in a sealed ballot. %(what)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"what": dict(Amendment.choices)}
    shown = SHOWN

    what: str
    seat: str
    application: str
    text: str
