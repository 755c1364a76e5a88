"""The facts of calls. Their words, and their results, are cited by the SHA-256 of the call's canonical JSON."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, Text
from tequio.kit.topic import Topic

TOLD = (
    "title", "purpose", "audience", "channels", "directions", "opens_on", "closes_on", "takes_proposals", "invited",
    "state", "moves", "results", "concluded_on",
)  # fmt: skip
_TEXT = Text(says={name: name for name in (*TOLD, "jurisdiction", "questionnaire", "population")})


class CallDrafted(Trace):
    """Somebody wrote a call, or changed one that is not public yet."""

    name = "consultations.call-drafted"
    sentence = _("%(actor)s wrote the draft of a consultation.")


class CallDeleted(Trace):
    """A call that was never public was deleted."""

    name = "consultations.call-deleted"
    sentence = _("%(actor)s deleted the draft of a consultation.")


class CallPublished(Fact):
    """What is asked, of whom and until when, is public."""

    name = "consultations.call-published"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s called a consultation, from %(opens_on)s to %(closes_on)s.")
    shown = (Shown("consultations", is_listed=True, text=_TEXT),)

    opens_on: date
    closes_on: date
    text: str


class CallCorrected(Fact):
    """A public call was corrected; `why` is the SHA-256 of the reason, which is published beside it."""

    name = "consultations.call-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected a consultation.")
    shown = (Shown("consultations", cites={"reason": "why"}, text=_TEXT),)

    text: str
    why: str


class CallExtended(Fact):
    """A call has a later last day; the reason stands in its text."""

    name = "consultations.call-extended"
    topic = Topic.DATES
    sentence = _("%(actor)s extended a consultation from %(closed_on)s to %(closes_on)s.")
    shown = (Shown("consultations", text=_TEXT),)

    closed_on: date
    closes_on: date
    text: str


class CallClosed(Fact):
    """A call was closed before its time; the reason stands in its text."""

    name = "consultations.call-closed"
    topic = Topic.DATES
    sentence = _("%(actor)s closed a consultation before its time.")
    shown = (Shown("consultations", text=_TEXT),)

    text: str


class CallWithdrawn(Fact):
    """A call in which nobody took part left the lists; its page stays, with the reason that `why` is the SHA-256 of."""

    name = "consultations.call-withdrawn"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s withdrew a consultation in which nobody had taken part.")
    shown = (Shown("consultations", is_listed=False),)

    why: str


class ResultsDrafted(Trace):
    """Somebody worked on the results of a call; `step` says on what. It holds nothing that people answered."""

    name = "consultations.results-drafted"
    sentence = _("%(actor)s worked on the results of a consultation.")

    step: str


class QuotationRemoved(Trace):
    """A quotation was taken away."""

    name = "consultations.quotation-removed"
    sentence = _("%(actor)s removed a quotation from the results of a consultation.")


class ResultsPublished(Fact):
    """What came of a call is public. If it was before, the reason of the change stands in its text."""

    name = "consultations.results-published"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s published the results of a consultation.")
    shown = (Shown("consultations", text=_TEXT),)

    needs: int
    text: str
