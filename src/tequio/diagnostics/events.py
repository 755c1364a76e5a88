"""The facts of diagnoses. Their words and figures are cited by the SHA-256 of the diagnosis's canonical JSON."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.diagnostics.vocab import BRIEFS
from tequio.kit.event import Fact, Trace
from tequio.kit.passing import PassedOn
from tequio.kit.shown import UNSAID, Shown, Text, just, tenant
from tequio.kit.topic import Topic

_ASKED = ("title", "scope", "starts_on", "ends_on", "closes_on", "caveat", "state", "areas")
_FOUND = ("theory", "notes", "recommendations", "figures")
_TEXT = Text(says={name: name for name in (*_ASKED, *_FOUND)})


class DiagnosisDrafted(Trace):
    """Somebody wrote a part of a diagnosis that is not public yet."""

    name = "diagnostics.diagnosis-drafted"
    sentence = _("%(actor)s worked on a diagnosis.")


class DiagnosisDeleted(Trace):
    """A diagnosis that was never public was deleted."""

    name = "diagnostics.diagnosis-deleted"
    sentence = _("%(actor)s deleted the draft of a diagnosis.")


class RecipientsChanged(Trace):
    """Somebody added, changed, joined or removed institutions that are asked. It holds no mail address."""

    name = "diagnostics.recipients-changed"
    sentence = _("%(actor)s changed whom a diagnosis asks.")


class RecipientsReminded(Trace):
    """Institutions that have not answered were reminded."""

    name = "diagnostics.recipients-reminded"
    sentence = _("%(actor)s reminded %(recipients)s institutions of a diagnosis.")

    recipients: int


class RecipientAnswered(Trace):
    """The answer of an institution arrived; `is_again`: it takes the place of an earlier one."""

    name = "diagnostics.recipient-answered"
    sentence = _("%(actor)s sent the answer of an institution to a diagnosis.")

    recipient: str
    channel: str
    is_again: bool


class DiagnosisOpened(Fact):
    """What a diagnosis studies and whom it asks is public."""

    name = "diagnostics.diagnosis-opened"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s opened a diagnosis that asks %(recipients)s institutions.")
    shown = (Shown("diagnoses", is_listed=True, says={"jurisdiction": tenant}, text=_TEXT),)

    recipients: int
    text: str


class AreaActivated(Fact):
    """A comptroller's office activated the form for its own institutions; by letter, coordination noted it."""

    name = "diagnostics.area-activated"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s noted that %(comptroller)s activated the form of a diagnosis.")
    shown = (Shown("diagnoses", text=_TEXT),)

    comptroller: str
    is_by_letter: bool
    text: str


class DiagnosisPublished(Fact):
    """The figures, findings and recommendations of a diagnosis are public."""

    name = "diagnostics.diagnosis-published"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s published a diagnosis: %(answered)s of %(asked)s institutions answered.")
    shown = (Shown("diagnoses", says={"asked": "asked", "answered": "answered"}, text=_TEXT),)

    asked: int
    answered: int
    text: str


class DiagnosisCorrected(Fact):
    """Something public of a diagnosis changed; `why` is the SHA-256 of the reason, which is published beside it."""

    name = "diagnostics.diagnosis-corrected"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s corrected a diagnosis.")
    shown = (Shown("diagnoses", cites={"reason": "why"}, text=_TEXT),)

    text: str
    why: str


class DiagnosisReopened(Fact):
    """A diagnosis that was published asks again, and what it found waits; `why` cites what its page says of that."""

    name = "diagnostics.diagnosis-reopened"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s reopened a published diagnosis, to take more answers.")
    shown = (Shown("diagnoses", says={"asked": UNSAID, "answered": UNSAID}, cites={"reason": "why"}, text=_TEXT),)

    text: str
    why: str


class DiagnosisWithdrawn(Fact):
    """A diagnosis left the lists, with its recommendations; its page stays, with the reason that `why` is a hash of."""

    name = "diagnostics.diagnosis-withdrawn"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s withdrew a diagnosis.")
    shown = (Shown("diagnoses", is_listed=False),)

    why: str


_NAMES = {"index": _("an index"), "panorama": _("a panorama of the country"), "candidate": _("a candidate practice")}


def _show_kind(kind: str, **how: Any) -> Shown:
    where, told = BRIEFS[kind]
    text = Text(says={name: name for name in told}) if how.get("is_listed", True) else None
    return Shown(where, when=lambda body: body["data"]["kind"] == kind, text=text, **how)


class BriefDrafted(Trace):
    """Somebody wrote or changed a brief that is not public yet."""

    name = "diagnostics.brief-drafted"
    sentence = _("%(actor)s worked on an index, a panorama or a candidate practice.")


class BriefDeleted(Trace):
    """A brief that was never public was deleted."""

    name = "diagnostics.brief-deleted"
    sentence = _("%(actor)s deleted the draft of an index, a panorama or a candidate practice.")


class BriefPublished(Fact):
    """A brief is public; `text` is the SHA-256 of its canonical JSON."""

    name = "diagnostics.brief-published"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s published %(kind)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"kind": _NAMES}
    shown = tuple(_show_kind(one, is_listed=True, says={"jurisdiction": tenant, "reason": just("")}) for one in BRIEFS)

    kind: str
    text: str


class BriefCorrected(Fact):
    """A public brief changed; `why` is the SHA-256 of the reason, which is published beside it."""

    name = "diagnostics.brief-corrected"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s corrected %(kind)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"kind": _NAMES}
    shown = tuple(_show_kind(one, cites={"reason": "why"}) for one in BRIEFS)

    kind: str
    text: str
    why: str


class BriefWithdrawn(Fact):
    """A brief left its list; its page keeps its title, and the reason that `why` is the SHA-256 of."""

    name = "diagnostics.brief-withdrawn"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s withdrew %(kind)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"kind": _NAMES}
    shown = tuple(_show_kind(one, is_listed=False) for one in BRIEFS)

    kind: str
    why: str


class DiagnosisPassedOn(PassedOn):
    """A successor follows up on an area of a diagnosis, or has its recommendation to see to."""

    name = "diagnostics.diagnosis-passed-on"
    shown = ()
