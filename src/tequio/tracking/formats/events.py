"""The facts of indicator formats."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.evidence.vocab import EvidenceKind, ReviewDecision
from tequio.kit.event import Fact, Trace
from tequio.kit.shown import (
    SUBJECT,
    Plus,
    Shown,
    Source,
    Sources,
    actor,
    at,
    first_file,
    just,
    public_file,
)
from tequio.kit.topic import Topic

_KINDS: Mapping[str, Mapping[str, Any]] = {"kind": {one.value: one.label for one in EvidenceKind}}
_FORMAT: Sources = {"urn": "format"}
_PIECE: Sources = {"urn": "piece"}


class FormatDrafted(Trace):
    """Somebody opened an indicator format, or worded its questions for an axis, before anybody was shown it."""

    name = "tracking.format-drafted"
    sentence = _("%(actor)s drafted the indicator format.")

    format: str


class FormatDeleted(Trace):
    """An indicator format was deleted before anybody was shown it."""

    name = "tracking.format-deleted"
    sentence = _("%(actor)s deleted the draft of an indicator format.")

    format: str


class FormatProposed(Fact):
    """A format was sent to the members: `text` is the hash of its questions, `closes_on` the deadline as expressed."""

    name = "tracking.format-proposed"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s proposed the indicator format to the members, who observe it until %(closes_on)s.")
    shown = (
        Shown(
            "formats",
            key=_FORMAT,
            is_listed=True,
            says={
                "plan": SUBJECT,
                "state": just("proposed"),
                "windows.0.opens_on": "opens_on",
                "windows.0.closes_on": "closes_on",
            },
        ),
    )

    format: str
    text: str
    opens_on: date
    closes_on: date
    members: int


class FormatApproved(Fact):
    """A format is in force: hashes of its questions, of the words of each axis, and of the session's name."""

    name = "tracking.format-approved"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s recorded that the indicator format was approved.")
    shown = (
        Shown(
            "formats",
            key=_FORMAT,
            says={"state": just("approved"), "approved_at": at},
            cites={"approved_in": "session", "wording": "wording"},
        ),
    )

    format: str
    text: str
    wording: str
    session: str


def _show_correction(was: Source, **more: Source) -> Shown:
    """Say where a filled format lists what was corrected in it, and why."""
    told = {f"corrections.last.{name}": source for name, source in {"was": was, **more}.items()}
    return Shown(
        "filled-formats",
        key={"urn": "filled"},
        says={"corrections.#": Plus(1), **told},
        cites={"corrections.last.reason": "why"},
    )


class FormatAsked(Fact):
    """Each axis was asked to fill the format for a period."""

    name = "tracking.format-asked"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s asked %(axes)s axes to fill the indicator format by %(due_on)s.")
    shown = ()

    format: str
    axes: int
    due_on: date
    period: str | None


class FormatFilled(Fact):
    """An institution filled the format of its axis: `text` is the SHA-256 of its answers."""

    name = "tracking.format-filled"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s filled the indicator format of the axis.")
    shown: ClassVar[tuple[Shown, ...]] = (
        Shown(
            "filled-formats",
            key={"urn": "filled"},
            is_listed=True,
            says={"institution": "institution", "commitment": SUBJECT, "submitted_at": at, "sha256": "text"},
            cites={"document": "text"},
        ),
    )

    filled: str
    institution: str
    text: str


class FormatCorrected(FormatFilled):
    """An institution sent other answers in place of those of the hash `was`, which stay public."""

    name = "tracking.format-corrected"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s corrected the indicator format of the axis.")
    shown = (*FormatFilled.shown, _show_correction(just("sent")))

    was: str
    why: str


class FormatEvidenceSubmitted(Fact):
    """An institution handed in evidence of an indicator."""

    name = "tracking.format-evidence-submitted"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s handed in evidence of an indicator (%(kind)s).")
    shown = (
        Shown(
            "indicator-evidence",
            key=_PIECE,
            is_listed=False,
            says={
                **{name: name for name in ("filled", "indicator", "kind", "institution")},
                "submitted_at": at,
                "sha256": first_file,
            },
        ),
    )
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _KINDS

    filled: str
    indicator: str
    piece: str
    institution: str
    kind: str


class FormatEvidenceReviewed(Fact):
    """A second person accepted a piece of evidence of an indicator, or returned it."""

    name = "tracking.format-evidence-reviewed"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s reviewed evidence of an indicator: %(decision)s.")
    shown = (
        Shown(
            "indicator-evidence",
            key=_PIECE,
            is_listed=True,
            when=lambda body: body["data"]["decision"] == ReviewDecision.ACCEPTED,
            says={"reviewed_at": at, "reviewer": actor},
            files={"file_url": public_file},
        ),
    )
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {
        "decision": {one.value: one.label for one in ReviewDecision},
    }

    filled: str
    indicator: str
    piece: str
    institution: str
    decision: str


class FormatReviewUndone(Fact):
    """Whoever reviewed evidence of an indicator took that back, and it waits again; `was` is what had been decided."""

    name = "tracking.format-review-undone"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s undid the review of evidence of an indicator.")
    shown = (Shown("indicator-evidence", key=_PIECE, is_listed=False), _show_correction("was", indicator="indicator"))

    filled: str
    indicator: str
    piece: str
    institution: str
    was: str
    why: str


class FormatEvidenceWithdrawn(Fact):
    """Whoever handed in evidence of an indicator took it back before anybody reviewed it; it was never public."""

    name = "tracking.format-evidence-withdrawn"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s withdrew evidence of an indicator (%(kind)s).")
    shown = (Shown("indicator-evidence", key=_PIECE, is_listed=False),)
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _KINDS

    filled: str
    indicator: str
    piece: str
    institution: str
    kind: str


class FormatEvidenceCopied(Fact):
    """Accepted evidence of an indicator has another public copy than the last fact about it cites."""

    name = "tracking.format-evidence-copied"
    topic = Topic.EVIDENCE
    sentence = _("The public copy of evidence of an indicator was made again. The file itself did not change.")
    shown = (Shown("indicator-evidence", key=_PIECE, is_listed=True, files={"file_url": public_file}),)

    filled: str
    indicator: str
    piece: str


class FormatPassedOn(Fact):
    """A successor fills a format that was not sent, and answers for its open evidence. The day due stays."""

    name = "tracking.format-passed-on"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s recorded that %(successor)s completes an indicator format in place of %(ended)s.")
    shown = ()

    filled: str
    ended: str
    successor: str
    succession: str
    on: date


class WindowPassedOn(Fact):
    """A successor is invited to observe a proposed format, until the same day."""

    name = "tracking.window-passed-on"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s recorded that %(successor)s comments on the proposed format in place of %(ended)s.")
    shown = ()

    format: str
    ended: str
    successor: str
    succession: str
    on: date
