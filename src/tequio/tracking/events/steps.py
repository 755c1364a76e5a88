"""The facts of milestones: how they stand, and what proves it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.evidence.vocab import EvidenceKind
from tequio.kit.event import Fact, Trace
from tequio.kit.shown import (
    SUBJECT,
    UNCHANGED,
    UNSAID,
    AtLeast,
    Body,
    First,
    Plus,
    Shown,
    Source,
    Sources,
    actor,
    at,
    first_file,
    if_so,
    just,
    public_file,
    read_source,
)
from tequio.kit.topic import Topic
from tequio.tracking.vocab import CLAIM, STANDING_WORDS, Status

_LABELS: Mapping[str, Mapping[str, Any]] = {
    "status": STANDING_WORDS,
    "was": STANDING_WORDS,
    "kind": {one.value: one.label for one in EvidenceKind},
}

_LEAF: Sources = {"urn": "milestone"}
_PIECE: Sources = {"urn": "piece"}
_CHANGE: Sources = {"milestone": "milestone", "at": at}
_REVIEWED: Sources = {"reviewed_at": at, "reviewer": actor}
_ENDED = frozenset({Status.FINISHED, CLAIM})


def _status_since(body: Body) -> Any:
    """Return since when a milestone has the status that an office reported."""
    return UNCHANGED if body["data"]["was"] == body["data"]["status"] else body["at"]


def _first_begun(body: Body) -> Any:
    """Return when somebody first reported that a milestone had begun."""
    return UNCHANGED if body["data"]["status"] == Status.NOT_STARTED else First(body["at"])


def _first_finished(body: Body) -> Any:
    """Return when a milestone was first reported as finished, while it is: its acceptance is no later end."""
    if body["data"]["status"] not in _ENDED:
        return None
    return UNCHANGED if body["data"]["was"] in _ENDED else body["at"]


def _day_finished(body: Body) -> Any:
    """Return the day that an office tells of an end, after a report without a day: a day that was told before stays."""
    is_repeated = body["data"]["status"] in _ENDED and body["data"]["was"] in _ENDED
    return UNCHANGED if is_repeated else None


def _begun_without_claim(body: Body) -> Any:
    """Return when a milestone began whose claim was taken back: of one that had not, only its office knows."""
    return UNSAID if body["data"]["status"] == Status.NOT_STARTED else UNCHANGED


def _finished_without_claim(body: Body) -> Any:
    """Return when a milestone was finished whose claim was taken back."""
    return UNCHANGED if body["data"]["status"] in _ENDED else None


def _proven_value(body: Body) -> Any:
    """Return how much of a number an accepted piece proves: the largest that was ever proven counts."""
    value = body["data"]["value"]
    return UNCHANGED if value is None else AtLeast(value)


def _describe_change(cause: str) -> Sources:
    """Say what a change of status is that a review of evidence made."""
    told: Sources = {"was": just("claim"), "status": "status", "cause": just(cause), "note": just("")}
    told = {**told, "happened_on": just(None)}
    return {**told, "office": actor, "institution": "institution", "commitment": SUBJECT}


def _show_lost_piece(cause: str, says: Sources, **counts: Plus) -> tuple[Shown, ...]:
    """Say where a piece that does not stand any more is shown, and the claim that may have gone with it."""
    unsaid = {name: if_so("takes_back", just(UNSAID)) for name in ("value", "note", "is_confirmed")}
    days = dict.fromkeys(("began_at", "began_on"), _begun_without_claim)
    days |= dict.fromkeys(("finished_at", "finished_on"), _finished_without_claim)
    unsaid |= {name: if_so("takes_back", source) for name, source in days.items()}
    counted = {f"evidence.{state}": more for state, more in counts.items()}
    return (
        Shown("evidence", key=_PIECE, is_listed=False, says=says),
        Shown(
            "milestones",
            key=_LEAF,
            says={"status": "status", **unsaid, "since": if_so("takes_back", at), **counted},
        ),
        Shown(
            "changes",
            key=_CHANGE,
            is_each=True,
            is_listed=True,
            when="takes_back",
            says=_describe_change(cause),
        ),
    )


class StatusReported(Fact):
    """An office said how a milestone stands.

    `status` and `was` are one of the five codes, or "claim": reported as finished, under review. `value` is the value
    reached where there is a numeric target; `note` is the SHA-256 of the words that the page shows.
    """

    name = "tracking.status-reported"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s reported “%(milestone)s” as: %(status)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS
    shown = (
        Shown(
            "milestones",
            key=_LEAF,
            says={
                "status": "status",
                "value": "value",
                "is_confirmed": just(True),
                "since": _status_since,
                "began_at": _first_begun,
                "finished_at": _first_finished,
                "finished_on": _day_finished,
            },
            cites={"note": "note"},
        ),
        Shown(
            "changes",
            key=_CHANGE,
            is_each=True,
            is_listed=True,
            says={
                "was": "was",
                "status": "status",
                "value": "value",
                "institution": "institution",
                "cause": just("report"),
                "office": actor,
                "commitment": SUBJECT,
                "happened_on": just(None),
            },
            cites={"note": "note"},
            emptied={"note": "note"},
        ),
    )

    milestone: str
    institution: str
    was: str
    status: str
    value: Decimal | None
    note: str | None


def _if_ended(source: Source) -> Source:
    return lambda body: read_source(source, body) if body["data"]["status"] in _ENDED else None


_LEAF_SHOWN, _CHANGE_SHOWN = StatusReported.shown


class DatedStatusReported(StatusReported):
    """An office said how a milestone stands, and on which day it came to stand so: a claim, told at the instant `at`.

    `begins`: that day is also the one on which the milestone began.
    """

    name = "tracking.dated-status-reported"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s reported “%(milestone)s” as: %(status)s, on %(happened_on)s.")
    shown = (
        replace(
            _LEAF_SHOWN,
            says={
                **_LEAF_SHOWN.says,
                "began_at": if_so("begins", at, _first_begun),
                "began_on": if_so("begins", "happened_on"),
                "finished_at": _if_ended(at),
                "finished_on": _if_ended("happened_on"),
            },
        ),
        replace(_CHANGE_SHOWN, says={**_CHANGE_SHOWN.says, "happened_on": "happened_on"}),
    )

    happened_on: date
    begins: bool


class EvidenceSubmitted(Fact):
    """An office handed in a piece of evidence: `piece` is its urn, the leaf's evidence its hash."""

    name = "tracking.evidence-submitted"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s handed in evidence of “%(milestone)s” (%(kind)s).")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS
    shown = (
        Shown(
            "evidence",
            key=_PIECE,
            is_listed=False,
            says={
                "milestone": "milestone",
                "kind": "kind",
                "institution": "institution",
                "commitment": SUBJECT,
                "submitted_at": at,
                "sha256": first_file,
            },
        ),
        Shown("milestones", key=_LEAF, says={"evidence.submitted": Plus(1)}),
    )

    milestone: str
    institution: str
    piece: str
    kind: str
    value: Decimal | None
    supersedes: str | None


class EvidenceCopied(Fact):
    """Accepted evidence has another public copy than the last fact about it cites. The file as received is the same."""

    name = "tracking.evidence-copied"
    topic = Topic.EVIDENCE
    sentence = _(
        "The public copy of evidence of “%(milestone)s” was made again (%(kind)s). The file itself did not change."
    )
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS
    shown = (Shown("evidence", key=_PIECE, is_listed=True, files={"file_url": public_file}),)

    milestone: str
    piece: str
    kind: str


class EvidenceAccepted(Fact):
    """A second person accepted a piece; `completes` tells that its milestone became finished with it."""

    name = "tracking.evidence-accepted"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s accepted evidence of “%(milestone)s” (%(kind)s). The milestone is now: %(status)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS
    shown = (
        Shown(
            "evidence",
            key=_PIECE,
            is_listed=True,
            says={"milestone": "milestone", "kind": "kind", "sha256": first_file, **_REVIEWED},
            files={"file_url": public_file},
        ),
        Shown(
            "milestones",
            key=_LEAF,
            says={
                "status": "status",
                "since": if_so("completes", at),
                "accepted_value": _proven_value,
                "evidence.submitted": Plus(-1),
                "evidence.accepted": Plus(1),
            },
        ),
        Shown(
            "changes",
            key=_CHANGE,
            is_each=True,
            is_listed=True,
            when="completes",
            says=_describe_change("acceptance"),
        ),
    )

    milestone: str
    institution: str
    piece: str
    kind: str
    value: Decimal | None
    status: str
    completes: bool


class EvidenceReturned(Fact):
    """A second person returned a piece; neither the file nor the words of the reason are public."""

    name = "tracking.evidence-returned"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s returned evidence of “%(milestone)s” (%(kind)s). The milestone is now: %(status)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS
    shown = _show_lost_piece("return", _REVIEWED, submitted=Plus(-1), returned=Plus(1))

    milestone: str
    institution: str
    piece: str
    kind: str
    status: str
    takes_back: bool


class EvidenceWithdrawn(Fact):
    """Whoever handed in a piece took it back before anybody reviewed it."""

    name = "tracking.evidence-withdrawn"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s withdrew evidence of “%(milestone)s” (%(kind)s). The milestone is now: %(status)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS
    shown = _show_lost_piece("withdrawal", {}, submitted=Plus(-1))

    milestone: str
    institution: str
    piece: str
    kind: str
    status: str
    takes_back: bool


class ReviewUndone(Fact):
    """Whoever reviewed a piece took that back, and it waits again. `reopens`: its milestone is a claim again.

    `was` is the decision that stood; `accepted_value`, what the other accepted pieces prove.
    """

    name = "tracking.review-undone"
    topic = Topic.EVIDENCE
    sentence = _(
        "%(actor)s undid the review of evidence of “%(milestone)s” (%(kind)s). The milestone is now: %(status)s."
    )
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {name: _LABELS[name] for name in ("status", "kind")}
    shown = (
        Shown("evidence", key=_PIECE, is_listed=False, says=dict.fromkeys(_REVIEWED, UNSAID)),
        Shown(
            "undone-reviews",
            key={"evidence": "piece", "at": at},
            is_each=True,
            is_listed=True,
            says={"milestone": "milestone", "was": "was", "office": actor},
            cites={"reason": "why"},
        ),
        Shown(
            "milestones",
            key=_LEAF,
            says={
                "status": "status",
                "since": if_so("reopens", at),
                "accepted_value": "accepted_value",
                "evidence.submitted": Plus(1),
                "evidence.accepted": lambda body: Plus(-(body["data"]["was"] == "accepted")),
                "evidence.returned": lambda body: Plus(-(body["data"]["was"] == "returned")),
            },
        ),
        Shown(
            "changes",
            key=_CHANGE,
            is_each=True,
            is_listed=True,
            when="reopens",
            says={**_describe_change("undoing"), "was": just("finished")},
        ),
    )

    milestone: str
    institution: str
    piece: str
    kind: str
    was: str
    status: str
    accepted_value: Decimal
    reopens: bool
    why: str


class StatusesReported(Trace):
    """An office reported on many milestones at once; each report is a fact of its own."""

    name = "tracking.statuses-reported"
    sentence = _("%(actor)s reported on %(count)s milestones at once (%(way)s).")

    way: str
    count: int
