"""The facts of a succession. Its words are cited by the SHA-256 of its canonical JSON."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, Text, just, tenant
from tequio.kit.topic import Topic
from tequio.succession.vocab import CITATION, SuccessionState

_TEXT = Text(
    says={name: name for name in ("institution", "ends_on", "successor", "successors", "decree_sha256", *CITATION)}
)


def _listed_as(state: SuccessionState) -> tuple[Shown, ...]:
    return (
        Shown("successions", is_listed=True, says={"state": just(state.value), "jurisdiction": tenant}, text=_TEXT),
    )


class SuccessionDrafted(Trace):
    """Somebody wrote down a decree and its successors, or changed them before they were public."""

    name = "succession.draft-saved"
    sentence = _("%(actor)s prepared a succession.")


class SuccessionDeleted(Trace):
    """A succession that was never public was deleted."""

    name = "succession.draft-deleted"
    sentence = _("%(actor)s deleted the draft of a succession.")


class HoldingsAllotted(Trace):
    """Somebody chose which successor gets what."""

    name = "succession.holdings-allotted"
    sentence = _("%(actor)s chose which successor gets what.")


class LeftoversPassed(Trace):
    """What named an institution after its end went to who answers for it; each room stated its own."""

    name = "succession.leftovers-passed"
    sentence = _("%(actor)s passed on what still named an institution that ended.")

    count: int


class SuccessionAnnounced(Fact):
    """An institution will end on a day."""

    name = "succession.succession-announced"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s announced that %(institution)s will end on %(ends_on)s. %(successor)s will be responsible.")
    shown = _listed_as(SuccessionState.ANNOUNCED)

    institution: str
    successor: str
    ends_on: date
    text: str


class SuccessionEnacted(Fact):
    """An institution ended, and all that it held has passed on."""

    name = "succession.succession-enacted"
    topic = Topic.PEOPLE
    sentence = _("%(institution)s ceased to exist on %(ends_on)s. Its main successor is %(successor)s.")
    shown = _listed_as(SuccessionState.IN_EFFECT)

    institution: str
    successor: str
    ends_on: date
    text: str


class SuccessionCalledOff(Fact):
    """What was announced will not happen; `why` is the SHA-256 of the reason, which is published beside it."""

    name = "succession.succession-called-off"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s called off the end of %(institution)s.")
    shown = (Shown("successions", says={"state": just(SuccessionState.CALLED_OFF.value)}, cites={"reason": "why"}),)

    institution: str
    why: str


class CitationCorrected(Fact):
    """The decree of a public succession is cited otherwise; `why` is the SHA-256 of the reason."""

    name = "succession.citation-corrected"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s corrected how the decree of a succession is cited.")
    shown = (Shown("successions", cites={"reason": "why"}, text=_TEXT),)

    text: str
    why: str


class DayCorrected(Fact):
    """An announced succession has another day, and perhaps another citation; `why` is the SHA-256 of the reason."""

    name = "succession.day-corrected"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s corrected the day on which %(institution)s will end: it is %(ends_on)s.")
    shown = CitationCorrected.shown

    institution: str
    ends_on: date
    text: str
    why: str
