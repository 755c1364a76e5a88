"""The facts of calls to civil society. What a stranger wrote enters none: a keeper words the line of the register."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, Text, tenant
from tequio.kit.topic import Topic

_CALL = Text(says={name: name for name in ("body", "title", "text", "legal_basis", "closes_on", "reason")})
_LINE = Text(says={name: name for name in ("call", "applicant", "signatories", "legal_basis", "dated_on")})


class AppealKept(Trace):
    """Something private happened to a call or to an expression of interest; `what` is a word for it."""

    name = "forum.appeal-kept"
    sentence = _("%(actor)s worked on a call to civil society.")

    what: str


class AppealPublished(Fact):
    """A body calls on civil society."""

    name = "forum.appeal-published"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s published a call to civil society.")
    shown = (Shown("appeals", is_listed=True, says={"jurisdiction": tenant}, text=_CALL),)

    text: str


class AppealCorrected(Fact):
    """The words or the last day of a public call changed; its text has the reason."""

    name = "forum.appeal-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected a call to civil society.")
    shown = (Shown("appeals", text=_CALL),)

    text: str


class AppealWithdrawn(Fact):
    """A call that nobody answered left the lists; its page stays, with the reason that `why` is the SHA-256 of."""

    name = "forum.appeal-withdrawn"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s withdrew a call to civil society that nobody had answered.")
    shown = (Shown("appeals", is_listed=False),)

    why: str


class InterestListed(Fact):
    """An expression of interest stands in the public register."""

    name = "forum.interest-listed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s entered an expression of interest in the register.")
    shown = (Shown("interests", is_listed=True, says={"jurisdiction": tenant}, text=_LINE),)

    text: str


class InterestRemoved(Fact):
    """An expression of interest left the register, and was erased."""

    name = "forum.interest-removed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s removed an expression of interest from the register.")
    shown = (Shown("interests", is_listed=False),)
