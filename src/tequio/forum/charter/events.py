"""The facts of rules and their reforms. Their words are cited by the SHA-256 of a canonical JSON."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, Text, tenant
from tequio.kit.topic import Topic

_SAID = ("body", "number", "title", "changes", "state", "in_force_on", "agreement", "basis", "instrument", "reason")
_RULES = (
    Shown(
        "charters",
        is_listed=True,
        says={"jurisdiction": tenant},
        under="",
        text=Text(says={name: name for name in _SAID}),
    ),
)
_TOLD = Text(says={name: name for name in ("body", "title", "considerations", "state", "meetings", "topics")})


class CharterDrafted(Trace):
    """Somebody wrote a version of the rules that is not public yet."""

    name = "forum.charter-drafted"
    sentence = _("%(actor)s wrote a draft of the rules of a body.")


class CharterDeleted(Trace):
    """A version that was never public was deleted."""

    name = "forum.charter-deleted"
    sentence = _("%(actor)s deleted a draft of the rules of a body.")


class CharterProposed(Fact):
    """A version of the rules is public, and waits for its approval."""

    name = "forum.charter-proposed"
    topic = Topic.RULES
    sentence = _("%(actor)s proposed version %(number)s of the rules of %(body)s.")
    shown = _RULES

    body: str
    number: int
    text: str


class CharterPutToSign(Fact):
    """A version of the rules was put to its parties, to be signed."""

    name = "forum.charter-put-to-sign"
    topic = Topic.RULES
    sentence = _("%(actor)s asked the parties to sign version %(number)s of the rules.")
    shown = _RULES

    number: int
    text: str


class CharterEnacted(Fact):
    """A version of the rules is in force from a day; said again, it corrects the day or the approval."""

    name = "forum.charter-enacted"
    topic = Topic.RULES
    sentence = _("%(actor)s noted that version %(number)s of the rules is in force from %(on)s.")
    shown = _RULES

    number: int
    on: date
    text: str


class CharterSuspended(Fact):
    """A version that was in force by its signatures lost one, and waits for its approval again."""

    name = "forum.charter-suspended"
    topic = Topic.RULES
    sentence = _("%(actor)s noted that version %(number)s of the rules is not in force: it lacks a signature.")
    shown = _RULES

    number: int
    text: str


class CharterWithdrawn(Fact):
    """A version that was proposed will not be in force; its text says why."""

    name = "forum.charter-withdrawn"
    topic = Topic.RULES
    sentence = _("%(actor)s withdrew version %(number)s of the rules.")
    shown = _RULES

    number: int
    text: str


class ReformDrafted(Trace):
    """Somebody wrote in a reform that is not public yet."""

    name = "forum.reform-drafted"
    sentence = _("%(actor)s wrote in the draft of a reform.")


class ReformDeleted(Trace):
    """A reform that was never public was deleted."""

    name = "forum.reform-deleted"
    sentence = _("%(actor)s deleted the draft of a reform.")


class ReformTold(Fact):
    """How a reform stands is public: for the first time, or after a change."""

    name = "forum.reform-told"
    topic = Topic.RULES
    sentence = _("%(actor)s published how a reform of the rules of %(body)s stands.")
    shown = (Shown("reforms", is_listed=True, says={"jurisdiction": tenant}, under="", text=_TOLD),)

    body: str
    text: str
