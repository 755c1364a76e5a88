"""The facts of what is signed. Each cites the whole sheet by the SHA-256 of its canonical JSON, which names nobody."""

from __future__ import annotations

from collections.abc import Mapping
from operator import itemgetter
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.formalities.signing.vocab import LineState
from tequio.kit.event import Fact, Trace
from tequio.kit.shown import File, Shown, Text, at, tenant
from tequio.kit.topic import Topic

_TEXT = Text(
    says={name: name for name in ("title", "about", "sha256", "signed_sha256", "state", "reason", "lines")},
    files=(File("{url}/original.pdf", itemgetter("sha256")), File("{url}/firmado.pdf", itemgetter("signed_sha256"))),
)
_SHOWN = (Shown("instruments", is_listed=True, says={"jurisdiction": tenant}, text=_TEXT),)


class InstrumentPrepared(Trace):
    """A document that is not public was frozen."""

    name = "formalities.instrument-prepared"
    sentence = _("%(actor)s sent for signature a document that is not public.")


class SheetChanged(Trace):
    """Something happened to the sheet of a document that is not public."""

    name = "formalities.sheet-changed"
    sentence = _("%(actor)s wrote on the signature sheet of a document that is not public.")


class ScanDrafted(Trace):
    """A scan waits to be looked at, or waits no more."""

    name = "formalities.scan-drafted"
    sentence = _("%(actor)s brought or discarded a scan that signs nothing yet.")


class InstrumentFrozen(Fact):
    """A PDF, which `sha256` names, was put to so many `lines`."""

    name = "formalities.instrument-frozen"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s sent a document for signature.")
    shown = (*_SHOWN, Shown("instruments", says={"frozen_at": at}))

    sha256: str
    lines: int
    text: str


class InstrumentVoided(Fact):
    """A document was taken back before its signing ended."""

    name = "formalities.instrument-voided"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s voided a document that waited for signatures.")
    shown = _SHOWN

    sha256: str
    text: str


class LinesSettled(Fact):
    """Some `lines` of the PDF that `sha256` names were signed, or are known not to be; `how` says which."""

    name = "formalities.lines-settled"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s wrote on a signature sheet: %(how)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"how": dict(LineState.choices)}
    shown = _SHOWN

    sha256: str
    lines: tuple[int, ...]
    how: str
    is_complete: bool
    text: str


class SheetCorrected(Fact):
    """What the sheet said of some `lines` was wrong, and they wait again. Its text keeps what they said, and why."""

    name = "formalities.sheet-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected a signature sheet.")
    shown = _SHOWN

    sha256: str
    lines: tuple[int, ...]
    text: str


class ScanRemoved(Fact):
    """The same, and a scan was taken down, or replaced by another. The text of the sheet keeps its SHA-256."""

    name = "formalities.scan-removed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected a signature sheet, and took down a scan.")
    shown = _SHOWN

    sha256: str
    lines: tuple[int, ...]
    text: str


class InstrumentPublished(Fact):
    """A PDF that was signed in private is public, with its sheet."""

    name = "formalities.instrument-published"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s published a signed document.")
    shown = _SHOWN

    sha256: str
    text: str
