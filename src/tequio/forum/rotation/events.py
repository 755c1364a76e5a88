"""The facts of coordination in turns. Of a contact point, not even the private trail keeps the address."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.passing import PassedOn
from tequio.kit.shown import Shown, Text, tenant
from tequio.kit.topic import Topic

_TEXT = Text(says={name: name for name in ("body", "months", "duties", "turns", "reason")})
_SHOWN = (Shown("rotations", is_listed=True, says={"jurisdiction": tenant}, under="", text=_TEXT),)


class RotationPlanned(Fact):
    """Who coordinates a body in which turn is public: for the first time, or anew."""

    name = "forum.rotation-planned"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s published in which turns %(body)s is coordinated.")
    shown = _SHOWN

    body: str
    text: str


class CoordinationHandedOver(Fact):
    """A turn ended early, and the next began; the text says why."""

    name = "forum.coordination-handed-over"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s noted that the coordination of %(body)s changes hands early, on %(on)s.")
    shown = _SHOWN

    body: str
    on: date
    text: str


class ContactPointSaved(Trace):
    """A contact point was named or changed."""

    name = "forum.contact-point-saved"
    sentence = _("%(actor)s saved a contact point of a body.")


class ContactPointErased(Trace):
    """A contact point was erased."""

    name = "forum.contact-point-erased"
    sentence = _("%(actor)s erased a contact point of a body.")


class TurnsPassedOn(PassedOn):
    """The turns that a seat had left are its successor's."""

    name = "forum.turns-passed-on"
    shown = _SHOWN

    body: str
    text: str
