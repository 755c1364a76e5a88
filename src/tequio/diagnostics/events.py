"""The facts of diagnoses. Their words and figures are cited by the SHA-256 of the diagnosis's canonical JSON."""

from __future__ import annotations

from dataclasses import dataclass

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, Text, tenant
from tequio.kit.topic import Topic

_ASKED = ("title", "scope", "starts_on", "ends_on", "closes_on", "caveat", "state", "areas")
_FOUND = ("theory", "notes", "recommendations", "figures")
_TEXT = Text(says={name: name for name in (*_ASKED, *_FOUND)})


@dataclass(frozen=True, kw_only=True)
class DiagnosisDrafted(Trace):
    """Somebody wrote a part of a diagnosis that is not public yet."""

    name = "diagnostics.diagnosis-drafted"
    sentence = _("%(actor)s worked on a diagnosis.")


@dataclass(frozen=True, kw_only=True)
class DiagnosisDeleted(Trace):
    """A diagnosis that was never public was deleted."""

    name = "diagnostics.diagnosis-deleted"
    sentence = _("%(actor)s deleted the draft of a diagnosis.")


@dataclass(frozen=True, kw_only=True)
class RecipientsChanged(Trace):
    """Somebody added, changed, joined or removed institutions that are asked. It holds no mail address."""

    name = "diagnostics.recipients-changed"
    sentence = _("%(actor)s changed whom a diagnosis asks.")


@dataclass(frozen=True, kw_only=True)
class RecipientsReminded(Trace):
    """Institutions that have not answered were reminded."""

    name = "diagnostics.recipients-reminded"
    sentence = _("%(actor)s reminded %(recipients)s institutions of a diagnosis.")

    recipients: int


@dataclass(frozen=True, kw_only=True)
class RecipientAnswered(Trace):
    """The answer of an institution arrived; `is_again`: it takes the place of an earlier one."""

    name = "diagnostics.recipient-answered"
    sentence = _("%(actor)s sent the answer of an institution to a diagnosis.")

    recipient: str
    channel: str
    is_again: bool


@dataclass(frozen=True, kw_only=True)
class DiagnosisOpened(Fact):
    """What a diagnosis studies and whom it asks is public."""

    name = "diagnostics.diagnosis-opened"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s opened a diagnosis that asks %(recipients)s institutions.")
    shown = (Shown("diagnoses", is_listed=True, says={"jurisdiction": tenant}, text=_TEXT),)

    recipients: int
    text: str


@dataclass(frozen=True, kw_only=True)
class AreaActivated(Fact):
    """A comptroller's office activated the form for its own institutions; by letter, coordination noted it."""

    name = "diagnostics.area-activated"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s noted that %(comptroller)s activated the form of a diagnosis.")
    shown = (Shown("diagnoses", text=_TEXT),)

    comptroller: str
    is_by_letter: bool
    text: str


@dataclass(frozen=True, kw_only=True)
class DiagnosisPublished(Fact):
    """The figures, findings and recommendations of a diagnosis are public."""

    name = "diagnostics.diagnosis-published"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s published a diagnosis: %(answered)s of %(asked)s institutions answered.")
    shown = (Shown("diagnoses", says={"asked": "asked", "answered": "answered"}, text=_TEXT),)

    asked: int
    answered: int
    text: str


@dataclass(frozen=True, kw_only=True)
class DiagnosisCorrected(Fact):
    """Something public of a diagnosis changed; `why` is the SHA-256 of the reason, which is published beside it."""

    name = "diagnostics.diagnosis-corrected"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s corrected a diagnosis.")
    shown = (Shown("diagnoses", cites={"reason": "why"}, text=_TEXT),)

    text: str
    why: str
