"""The facts of documents. A draft, and what is said of its document, are cited by the SHA-256 of their JSON."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.drafting.vocab import Phase
from tequio.kit.event import Fact, Trace
from tequio.kit.passing import PassedOn
from tequio.kit.shown import Keyed, Plus, Shown, Text, at, just
from tequio.kit.topic import Topic

_DETAILS = Text(
    cited="details",
    at="{details_url}",
    says={one: one for one in ("title", "summary", "kind", "aliases", "authors", "commitment", "isbn", "print_run")},
)
_TEXT = Text(
    at="{text_url}",
    says={one: one for one in ("document", "title", "changes", "is_final", "approved_by", "approved_on")},
)
_DRAFT = Shown(
    "drafts",
    key={"urn": "draft"},
    is_listed=True,
    says={"number": "number", "sha256": "text", "issued_at": at},
    text=_TEXT,
)


class DocumentDescribed(Trace):
    """Somebody began a document, or changed what is said of one that is not public yet."""

    name = "drafting.document-described"
    sentence = _("%(actor)s wrote down what a document is.")


class DocumentDeleted(Trace):
    """A document that was never public was deleted."""

    name = "drafting.document-deleted"
    sentence = _("%(actor)s deleted a document that was never public.")


class TextSaved(Trace):
    """The working copy of a document changed."""

    name = "drafting.text-saved"
    sentence = _("%(actor)s changed the working copy of a document.")

    revision: int
    paragraphs: int


class DraftIssued(Fact):
    """A draft is public, and so is its document from the first on."""

    name = "drafting.draft-issued"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s issued draft %(number)s of a document.")
    shown = (
        Shown(
            "documents",
            is_listed=True,
            says={"drafts": "number", "phase": "phase", "focus_groups": just(Keyed())},
            text=_DETAILS,
        ),
        _DRAFT,
    )

    draft: str
    number: int
    phase: str
    text: str
    details: str


class FinalVersionIssued(Fact):
    """A document has its last text; no point about it waits for an answer."""

    name = "drafting.final-version-issued"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s issued the final version of a document.")
    shown = (
        Shown(
            "documents",
            is_listed=True,
            says={"drafts": "number", "phase": just("final"), "closes_on": just(None)},
            text=_DETAILS,
        ),
        _DRAFT,
    )

    draft: str
    number: int
    text: str
    details: str


class DraftWithdrawn(Fact):
    """A draft, or the final version, is public no more; `text` is its hash and `why` that of the reason."""

    name = "drafting.draft-withdrawn"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s withdrew draft %(number)s of a document.")
    shown = (
        Shown(
            "documents",
            says={"phase": "phase", "withdrawals.number={number}.sha256": "text"},
            cites={"withdrawals.number={number}.reason": "why"},
        ),
        Shown("drafts", key={"urn": "draft"}, is_listed=False),
    )

    draft: str
    number: int
    phase: str
    text: str
    why: str


class DocumentCorrected(Fact):
    """What is said of a public document was corrected; `why` is the SHA-256 of the reason, published beside it."""

    name = "drafting.document-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected the details of a document.")
    shown = (Shown("documents", cites={"reason": "why"}, text=_DETAILS),)

    details: str
    why: str


class PhaseChanged(Fact):
    """A document entered a phase, or has a later last day in it; `number` is its newest draft then."""

    name = "drafting.phase-changed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s set the phase of a document: %(phase)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"phase": dict(Phase.choices)}
    shown = (Shown("documents", says={"phase": "phase", "closes_on": "closes_on"}),)

    phase: str
    closes_on: date | None
    number: int


class PhaseShortened(Fact):
    """A phase ends sooner than on the day that was announced, `closed_on`; `why` is the SHA-256 of the reason."""

    name = "drafting.phase-shortened"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s shortened the time to comment on a document: until %(closes_on)s, not %(closed_on)s.")
    shown = (
        Shown(
            "documents",
            says={"closes_on": "closes_on", "shortenings.0.before": "closed_on", "shortenings.#": Plus(1)},
            cites={"shortenings.0.reason": "why"},
        ),
    )

    closed_on: date
    closes_on: date
    why: str


class DocumentPassedOn(PassedOn):
    """A successor writes and answers in the place of an author, whose credit stays."""

    name = "drafting.document-passed-on"
    shown = ()
