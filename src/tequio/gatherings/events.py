"""The facts of gatherings. The words of a report are cited by the SHA-256 of its canonical JSON."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.gatherings.vocab import COUNTS
from tequio.kit.event import Fact, Trace
from tequio.kit.passing import PassedOn, show_heir
from tequio.kit.shown import SUBJECT, UNSAID, Part, Plus, Shown, Text, day, just
from tequio.kit.topic import Topic

_LESSON = {"urn": "lesson"}


def _count_people(text: Mapping[str, Any]) -> int:
    return sum(row[name] for row in text.get("attendance", ()) for name in COUNTS)


# What a report does not tell yet, its text does not hold.
_TEXT = Text(
    says={
        **{name: name for name in ("jurisdiction", "kind", "title", "on", "precision", "venue")},
        "summary": lambda text: text.get("summary", ""),
        "attendance": lambda text: text.get("attendance", []),
        "people": _count_people,
    },
    parts=(
        Part(
            "lessons",
            "lessons",
            of="gathering",
            says={
                **{name: name for name in ("kind", "text", "addressee")},
                "gathering": lambda _row, text: text["id"],
                "jurisdiction": lambda _row, text: text["jurisdiction"],
                "said_on": lambda _row, text: text["on"],
                "source": lambda _row, _text: "",
            },
            starts={"owner": None, "due_on": None, "settled_on": None, "outcome": ""},
        ),
    ),
)


class GatheringDrafted(Trace):
    """Somebody wrote down a gathering, or changed one that is not public yet."""

    name = "gatherings.gathering-drafted"
    sentence = _("%(actor)s added an event.")


class GatheringDeleted(Trace):
    """A gathering that was never public was deleted."""

    name = "gatherings.gathering-deleted"
    sentence = _("%(actor)s deleted the draft of an event.")


class GatheringAnnounced(Fact):
    """When, where and what for is public."""

    name = "gatherings.gathering-announced"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s announced an event for %(on)s.")
    shown = (
        Shown(
            "gatherings",
            is_listed=True,
            under="",
            says={"kind": "kind", "on": "on", "state": just("announced"), "people": just(0)},
            text=_TEXT,
        ),
    )

    kind: str
    on: date
    text: str


class GatheringReported(Fact):
    """What happened is public: who took part, in figures, and what everybody takes away."""

    name = "gatherings.gathering-reported"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s reported on the event of %(on)s: %(people)s people, %(lessons)s lessons.")
    shown = (
        Shown(
            "gatherings",
            is_listed=True,
            under="",
            says={"kind": "kind", "on": "on", "people": "people", "state": just("reported")},
            text=_TEXT,
        ),
    )

    kind: str
    on: date
    people: int
    lessons: int
    text: str


class GatheringCorrected(Fact):
    """A public gathering was corrected; `why` is the SHA-256 of the reason, which is published beside it."""

    name = "gatherings.gathering-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected the event of %(on)s.")
    # What it corrected, the text says.
    shown = (Shown("gatherings", says={"on": "on", "kind": just(UNSAID), "people": just(UNSAID)}, text=_TEXT),)

    on: date
    text: str
    why: str


class GatheringReportWithdrawn(Fact):
    """A report was of another event, or of none: this one is only announced. `why` is the SHA-256 of the reason."""

    name = "gatherings.report-withdrawn"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s withdrew the report on the event of %(on)s.")
    shown = (Shown("gatherings", says={"on": "on", "state": just("announced"), "people": just(0)}, text=_TEXT),)

    on: date
    text: str
    why: str


class GatheringCancelled(Fact):
    """An announced gathering does not take place; `why` is the SHA-256 of the reason."""

    name = "gatherings.gathering-cancelled"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s cancelled the event of %(on)s.")
    shown = (
        Shown(
            "gatherings",
            says={"on": "on", "state": just("cancelled"), "cancellations.#": Plus(1)},
            cites={"cancellations.last.reason": "why"},
        ),
    )

    on: date
    why: str


class GatheringRestored(Fact):
    """A cancellation is taken back: what was announced holds again. `why` is the SHA-256 of the reason."""

    name = "gatherings.gathering-restored"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s took back the cancellation of the event of %(on)s.")
    shown = (
        Shown(
            "gatherings",
            says={"on": "on", "state": just("announced"), "cancellations.#": Plus(0)},
            cites={"cancellations.last.taken_back": "why"},
        ),
    )

    on: date
    why: str


class LessonAdded(Fact):
    """Something learned outside of any gathering; its words by SHA-256."""

    name = "gatherings.lesson-added"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s added a lesson (%(kind)s).")
    # Those of a gathering are told by the text of its report.
    shown = (
        Shown(
            "lessons",
            key=_LESSON,
            is_listed=True,
            says={"kind": "kind", "jurisdiction": SUBJECT, "gathering": just(None)},
            cites={"text": "text"},
        ),
    )

    lesson: str
    kind: str
    text: str


class LessonCorrected(Fact):
    """A lesson, or what was done about it, says something else; its words and the reason by SHA-256."""

    name = "gatherings.lesson-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected a lesson, or what was done about it.")
    shown = (
        Shown("lessons", key=_LESSON, says={"kind": "kind"}, cites={"text": "text"}, when="text"),
        Shown("lessons", key=_LESSON, cites={"outcome": "outcome"}, when="outcome"),
        Shown("lessons", key=_LESSON, cites={"reason": "why"}),
    )

    lesson: str
    kind: str
    text: str  # empty for one of a report, which cites its words
    outcome: str
    why: str


class RecommendationAssigned(Fact):
    """Somebody has to see to a recommendation, by a day."""

    name = "gatherings.recommendation-assigned"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s asked %(institution)s to see to a recommendation by %(due)s.")
    shown = (
        Shown(
            "lessons",
            key=_LESSON,
            says={
                "owner": "institution",
                "due_on": "due",
                "settled_on": just(None),
                "outcome": just(""),
            },
        ),
    )

    lesson: str
    institution: str
    due: date | None


class RecommendationSettled(Fact):
    """A recommendation was seen to; what was done, by SHA-256."""

    name = "gatherings.recommendation-settled"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s reported what was done about a recommendation.")
    shown = (Shown("lessons", key=_LESSON, says={"settled_on": day}, cites={"outcome": "text"}),)

    lesson: str
    text: str


class GatheringPassedOn(PassedOn):
    """A successor holds a gathering that was announced."""

    name = "gatherings.gathering-passed-on"
    shown = ()


class RecommendationPassedOn(PassedOn):
    """A successor has a recommendation to see to, by the same day."""

    name = "gatherings.recommendation-passed-on"
    sentence = _("%(actor)s passed a recommendation from %(ended)s to its successor, %(successor)s.")
    shown = show_heir("lessons")
