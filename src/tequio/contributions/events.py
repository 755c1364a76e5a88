"""The facts of this room. What a stranger wrote never enters them: only salted digests, in `withheld`."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.contributions.vocab import MOST_POINTS, PLAIN_RULINGS, SIGNATURE, Channel, Kind, Purpose, Reason
from tequio.kit.event import Fact, Trace
from tequio.kit.shown import SUBJECT, UNCHANGED, UNSAID, Body, Shown, Source, actor, at, if_so, just, office
from tequio.kit.topic import Topic

_LABELS: Mapping[str, Mapping[str, Any]] = {
    "channel": dict(Channel.choices),
    "kind": dict(Kind.choices),
    "purpose": dict(Purpose.choices),
    "reason": dict(Reason.choices),
    "ruling": {code.value: said for code, said in PLAIN_RULINGS.items()},
}


_ONE = {"urn": "contribution"}
_WORDS = ("text", "name", "source", "quote")
_NO_WORDS = {"institution": just(None)} | {name: just("") for name in _WORDS}
_WORDS_AGAIN = {name: just(UNSAID) for name in _NO_WORDS}
_NO_GROUPS = {f"points.number={number}.group": just("") for number in range(1, MOST_POINTS + 1)}
_WITHDRAWN = {"state": just("withdrawn"), **_NO_WORDS, **_NO_GROUPS}
_ERASED = {name: if_so("keeps_text", UNCHANGED, gone) for name, gone in _WITHDRAWN.items()} | {
    name: just("") for name in SIGNATURE
}
_MASKED = {name: if_so(f"erases_{name}", just(""), UNCHANGED) for name in SIGNATURE}
_SUBMITTED = {"origin": just("site"), "entered_by": just(None)}
# Points that are made anew stand in no group and changed nothing; who answers them is not told again.
_NEW_POINTS = {
    f"points.number={number}.{name}": just(value)
    for number in range(1, MOST_POINTS + 1)
    for name, value in {"group": "", "outcome": None, "assignee": UNSAID, "due_on": UNSAID}.items()
}


def _speaking_office(body: Body) -> Any:
    """Return the office in whose name something was said: none in a group's, whoever was signed in."""
    return office(body) if body["data"]["channel"] == Channel.WEB else None


def _answered_at(body: Body) -> Any:
    """Return when a contribution was answered whole, if this answer did that; a correction changes nothing of it."""
    data = body["data"]
    return body["at"] if data["completes"] and data["was"] is None else UNCHANGED


class ThreadOpened(Fact):
    """A window opened in which everybody may speak about a thing; `deadline` is the last day in time."""

    name = "contributions.thread-opened"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s opened “%(thing)s” to what anybody has to say (%(purpose)s, until %(deadline)s).")
    shown = ()
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS

    thing: str
    purpose: str
    deadline: date | None


class ThreadClosed(Fact):
    """A thread takes nothing more. Nothing in it waits for an answer."""

    name = "contributions.thread-closed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s closed what could be said about “%(thing)s” (%(purpose)s): %(contributions)s received.")
    shown = ()
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS

    thing: str
    purpose: str
    contributions: int


def _show_new(**says: Source) -> Shown:
    """Return how the API shows a contribution that has just come."""
    return Shown(
        "contributions",
        key=_ONE,
        is_listed=True,
        says={
            "about": "thing",
            "kind": "kind",
            "is_late": "is_late",
            "answer_by": "answer_by",
            "state": just("shown"),
            "hidden_for": just(""),
            "submitted_at": at,
            "answered_at": just(None),
            "points.#": just(1),
            **{f"points.number=1.{name}": just(None) for name in ("group", "assignee", "due_on", "outcome")},
            **says,
        },
        withheld={name: name == "text" for name in _WORDS},
        within={"points.text": "text"},
        erased={name: {name: just("")} for name in _WORDS} | {"text": _WITHDRAWN},
        others={"origin": "document"},
        under="thing",
    )


class ContributionSubmitted(Fact):
    """Somebody spoke about a thing. The words and the name, if there is one, are withheld."""

    name = "contributions.contribution-submitted"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s wrote about “%(thing)s” (%(kind)s).")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS
    shown = (_show_new(**_SUBMITTED, office=office, channel=just("web"), passage=just(None)),)

    thing: str
    contribution: str
    kind: str
    is_late: bool
    answer_by: date | None


class ContributionPlaced(Fact):
    """Somebody spoke about one passage of a thing, or as the guest of a group. What they quote is withheld too."""

    name = "contributions.contribution-placed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s wrote about “%(thing)s” (%(kind)s).")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS
    shown = (_show_new(**_SUBMITTED, office=_speaking_office, channel="channel", passage="passage"),)

    thing: str
    contribution: str
    kind: str
    passage: str | None
    channel: str
    is_late: bool
    answer_by: date | None


class ContributionEntered(Fact):
    """An office wrote down what somebody said elsewhere. The words, the name and where it was said are withheld."""

    name = "contributions.contribution-entered"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s wrote down what somebody said about “%(thing)s” (%(channel)s).")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS
    shown = (
        _show_new(origin=just("entered"), office=just(None), entered_by=actor, channel="channel", passage="passage"),
    )

    thing: str
    contribution: str
    kind: str
    passage: str | None
    channel: str
    is_late: bool
    answer_by: date | None


class ContributionEdited(Fact):
    """Whoever wrote it changed its text before anything rested on it. The new words are withheld, as the old ones were.

    To erase the text of any of its entries erases that of all.
    """

    name = "contributions.contribution-edited"
    topic = Topic.PARTICIPATION
    sentence = _("Whoever wrote about “%(thing)s” edited their text: other words stood there before.")
    shown = (
        Shown("contributions", key=_ONE, says={"edited_at": at}, withheld={"text": True}, erased={"text": _WITHDRAWN}),
    )

    thing: str
    contribution: str


class ContributionMasked(Fact):
    """Coordination masked personal data in a text. The masked words are withheld; all earlier ones are erased."""

    name = "contributions.contribution-masked"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s masked personal data in what somebody wrote about “%(thing)s”.")
    shown = (Shown("contributions", key=_ONE, says=_MASKED, withheld={"text": True}, erased={"text": _WITHDRAWN}),)

    thing: str
    contribution: str
    erases_name: bool
    erases_source: bool


class PointsSeparated(Fact):
    """A long contribution was divided in points, so that each gets its own answer."""

    name = "contributions.points-separated"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s divided in %(points)s points what somebody wrote about “%(thing)s”.")
    shown = (Shown("contributions", key=_ONE, says={"points.#": "points", **_NEW_POINTS}),)

    thing: str
    contribution: str
    points: int


class PointsMerged(Fact):
    """What was divided in points is one again, and gets one answer."""

    name = "contributions.points-merged"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s joined again the points of what somebody wrote about “%(thing)s”.")
    shown = (Shown("contributions", key=_ONE, says={"points.#": just(1), **_NEW_POINTS}),)

    thing: str
    contribution: str


class PointAnswered(Fact):
    """An office ruled on a point, and said why: `answer` is the SHA-256 of the words that the page shows.

    `was` is the earlier ruling where this corrects one; `completes` tells that nothing in the contribution waits.
    """

    name = "contributions.point-answered"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s answered what somebody wrote about “%(thing)s”: %(ruling)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS
    shown = (
        Shown(
            "contributions",
            key=_ONE,
            says={
                "points.number={point}.ruling": "ruling",
                "points.number={point}.answers.0.ruling": "ruling",
                "points.number={point}.answers.0.at": at,
                "points.number={point}.answers.0.office": actor,
                "points.number={point}.answers.0.institution": "institution",
                "answered_at": _answered_at,
            },
            cites={"points.number={point}.answers.0.text": "answer"},
        ),
        Shown(
            "answers",
            key={"contribution": "contribution", "point": "point", "at": at},
            is_each=True,
            is_listed=True,
            says={"ruling": "ruling", "institution": "institution", "office": actor},
            cites={"text": "answer"},
            emptied={"answer": "text"},
            under="thing",
        ),
    )

    thing: str
    contribution: str
    point: int
    institution: str
    ruling: str
    was: str | None
    answer: str
    completes: bool


class ContributionHidden(Fact):
    """Coordination hid a contribution, with a reason of the public list. The text is kept."""

    name = "contributions.contribution-hidden"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s hid what somebody wrote about “%(thing)s”. %(reason)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS
    shown = (
        Shown(
            "contributions", key=_ONE, says={"state": just("hidden"), "hidden_for": "reason", **_NO_WORDS, **_NO_GROUPS}
        ),
    )

    thing: str
    contribution: str
    institution: str
    reason: str


class ContributionRestored(Fact):
    """Coordination showed again what it had hidden."""

    name = "contributions.contribution-restored"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s showed again what somebody wrote about “%(thing)s”.")
    shown = (Shown("contributions", key=_ONE, says={"state": just("shown"), "hidden_for": just(""), **_WORDS_AGAIN}),)

    thing: str
    contribution: str
    institution: str


class ContributionErased(Fact):
    """Whoever wrote it asked to erase their personal values; `keeps_text` tells that only the name and mail went."""

    name = "contributions.contribution-erased"
    topic = Topic.PARTICIPATION
    sentence = _("Whoever wrote about “%(thing)s” had their personal data erased.")
    shown = (Shown("contributions", key=_ONE, says=_ERASED),)

    thing: str
    contribution: str
    keeps_text: bool


class RulesChanged(Fact):
    """By what a place answers: working days, contributions per hour, days that an address is kept."""

    name = "contributions.rules-changed"
    topic = Topic.RULES
    sentence = _("%(actor)s changed how %(subject)s answers: within %(answer_days)s working days.")
    shown = (
        Shown(
            "response-times",
            key={"jurisdiction": SUBJECT},
            says={"answer_days": "answer_days"},
            under="",
            has_others=True,
        ),
    )

    answer_days: int
    most_per_hour: int
    mail_days: int


class ErrorReported(Trace):
    """Somebody said that a page is wrong."""

    name = "contributions.error-reported"
    sentence = _("%(actor)s reported an error on a page.")

    contribution: str


class ErrorAnswered(Trace):
    """Coordination answered a report of an error."""

    name = "contributions.error-answered"
    sentence = _("%(actor)s answered a report of an error.")

    contribution: str
    completes: bool


class ErrorErased(Trace):
    """Whoever reported an error had it erased."""

    name = "contributions.error-erased"
    sentence = _("%(actor)s erased a report of an error.")

    contribution: str


class CopiesErased(Trace):
    """What this room kept of personal values was erased with them: by law, or again after a restore."""

    name = "contributions.copies-erased"
    sentence = _("%(actor)s erased the personal data of a contribution.")

    contribution: str
    values: tuple[str, ...]


class CommentsBrought(Trace):
    """Comments that a document carried were kept beside what it promised."""

    name = "contributions.comments-brought"
    sentence = _("%(actor)s brought in %(contributions)s comments with a document.")

    thing: str
    contributions: int


class CommentsTakenBack(Trace):
    """Comments that a document had carried were deleted with the draft that it became."""

    name = "contributions.comments-taken-back"
    sentence = _("%(actor)s deleted the comments that a document had brought to a draft.")

    thing: str


class AddressForgotten(Trace):
    """The mail address of a contribution was deleted: nothing more will be written to it."""

    name = "contributions.address-forgotten"
    sentence = _("%(actor)s deleted the email address of whoever wrote a contribution.")

    contribution: str
