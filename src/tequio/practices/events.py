"""The facts of calls. Their words are cited by the SHA-256 of the call's canonical JSON; their term is spelt out."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.passing import PassedOn, show_heir
from tequio.kit.shown import Shown, Text, just
from tequio.kit.topic import Topic

_TEXT = Text(says={name: name for name in ("title", "convener", "objective", "results_by", "winners", "mentions")})
_TERM = {name: name for name in ("opens_at", "closes_at", "time_zone", "is_extensible")}


class CallDrafted(Trace):
    """Somebody wrote a call, or changed one that is not public yet."""

    name = "practices.call-drafted"
    sentence = _("%(actor)s wrote the draft of a call for practices.")


class CallDeleted(Trace):
    """A call that was never public was deleted."""

    name = "practices.call-deleted"
    sentence = _("%(actor)s deleted the draft of a call for practices.")


class CallPublished(Fact):
    """A call is public. `closes_at` is the last second that enters; both instants are RFC 3339.

    `rules` is the SHA-256 of what no later fact may change, so the monitor notices even a signed change of it.
    After a cancellation it takes that back; its text holds the reason.
    """

    name = "practices.call-published"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s published a call for practices.")
    shown = (
        Shown(
            "calls", is_listed=True, says={**_TERM, "state": just("published")}, cites={"rules": "rules"}, text=_TEXT
        ),
    )

    opens_at: str
    closes_at: str
    time_zone: str
    is_extensible: bool
    rules: str
    text: str


class CallCorrected(Fact):
    """The words of a public call were corrected; its text holds the reason."""

    name = "practices.call-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected a call for practices.")
    shown = (Shown("calls", text=_TEXT),)

    text: str


class CallExtended(Fact):
    """A call that allowed it closes later; its text holds the reason."""

    name = "practices.call-extended"
    topic = Topic.DATES
    sentence = _("%(actor)s extended a call for practices.")
    shown = (Shown("calls", says={"closes_at": "closes_at"}, text=_TEXT),)

    closes_at: str
    text: str


class CallCancelled(Fact):
    """A call ended without results; its text holds the reason."""

    name = "practices.call-cancelled"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s cancelled a call for practices.")
    shown = (Shown("calls", says={"state": just("cancelled")}, text=_TEXT),)

    text: str


class CallPassedOn(PassedOn):
    """A successor runs a call, under the same bases."""

    name = "practices.call-passed-on"
    shown = show_heir("calls")
