"""The facts of a session as it runs. Who came and left stands in the quorum that they freeze, and in the act."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.forum.floor.vocab import StepKind, VoteResult
from tequio.kit.event import Fact, Trace
from tequio.kit.passing import PassedOn, show_heir
from tequio.kit.shown import SUBJECT, UNCHANGED, UNSAID, Body, Plus, Shown, Sources, Text, just, tenant
from tequio.kit.topic import Topic

_COUNTS = ("method", "yes", "no", "abstain", "result", "present", "needed", "casting")
_WORDS = ("session", "number", "kind", "text", "responsible", "due_on", "observations_until")
_TEXT = Text(says={name: name for name in _WORDS})
_QUORUM = {f"quorum.{name}": name for name in ("present", "seats", "needed")} | {"quorum.attended": "present"}


def _unsay_roll_call(body: Body) -> Any:
    return UNSAID if body["data"]["kind"] in (StepKind.OPENING, StepKind.NOT_HELD) else UNCHANGED


def _show_correction(kind: str) -> Shown:
    says: Sources = {"corrections.#": Plus(1), "corrections.last.kind": just(kind)}
    return Shown("sessions", says=says, cites={"corrections.last.reason": "why"})


class StepNoted(Trace):
    """The secretary noted something that decides nothing by itself, or struck such a note out."""

    name = "forum.step-noted"
    sentence = _("%(actor)s noted something in a session.")


class AttendeeCorrected(Trace):
    """The name or the post of a member was corrected in the sessions that have no act yet."""

    name = "forum.attendee-corrected"
    sentence = _("%(actor)s corrected a member's details in the sessions that have no minutes yet.")


class SessionOpened(Fact):
    """Quorum was declared; `counted` is the SHA-256 of the ids of the seats that made it."""

    name = "forum.session-opened"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s declared quorum with %(present)s of %(seats)s seats.")
    shown = (Shown("sessions", says={"state": just("open"), **_QUORUM}),)

    present: int
    seats: int
    needed: int
    counted: str


class SessionNotHeld(Fact):
    """Too few came; `counted` as when it opens."""

    name = "forum.session-not-held"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s recorded that there was no quorum: %(present)s of %(seats)s seats came.")
    shown = (Shown("sessions", says={"state": just("not-held"), **_QUORUM}),)

    present: int
    seats: int
    needed: int
    counted: str


class SessionSuspended(Fact):
    """A session stopped, to go on later."""

    name = "forum.session-suspended"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s suspended a session.")
    shown = (Shown("sessions", says={"state": just("suspended")}),)


class SessionResumed(Fact):
    """It went on, with quorum."""

    name = "forum.session-resumed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s resumed a session with %(present)s seats.")
    shown = (Shown("sessions", says={"state": just("open")}),)

    present: int


class SessionClosed(Fact):
    """It ended."""

    name = "forum.session-closed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s closed a session.")
    shown = (Shown("sessions", says={"state": just("closed")}),)

    agreements: int


class VoteClosed(Fact):
    """A vote ended, with the quorum of that moment. `question` and `ballots` are SHA-256."""

    name = "forum.vote-closed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s closed a vote: %(yes)s in favour, %(no)s against. %(result)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"result": dict(VoteResult.choices)}
    shown = (
        Shown(
            "votes",
            key={"urn": "vote"},
            says={"jurisdiction": tenant, "session": SUBJECT, **{name: name for name in _COUNTS}},
            cites={"question": "question", "ballots": "ballots"},
            is_listed=True,
        ),
    )

    vote: str
    question: str
    ballots: str
    method: str
    yes: int
    no: int
    abstain: int
    casting: str
    result: str
    present: int
    needed: int


class RollCorrected(Fact):
    """Others were there than had been noted. The counts are those of the opening; a fact follows for each vote."""

    name = "forum.roll-corrected"
    topic = Topic.PARTICIPATION
    sentence = _(
        "%(actor)s corrected the roll call of a session. Votes counted again: %(recounted)s; annulled: %(annulled)s."
    )
    shown = (_show_correction("roll"), Shown("sessions", says=_QUORUM))

    present: int
    seats: int
    needed: int
    recounted: int
    annulled: int
    why: str


class VoteCorrected(Fact):
    """A vote was miscounted. A fact follows that gives its figures or, if they turn it, strikes it out."""

    name = "forum.vote-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected the count of a vote.")
    shown = (
        _show_correction("vote"),
        Shown("votes", key={"urn": "vote"}, says={"method": "method"}),
    )

    vote: str
    method: str
    why: str


class VoteRecounted(Fact):
    """A vote has other figures after a correction of the roll or of its count, and the same result."""

    name = "forum.vote-recounted"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s counted a vote again, and its result stands: %(yes)s in favour, %(no)s against.")
    shown = (
        Shown(
            "votes",
            key={"urn": "vote"},
            says={name: name for name in ("yes", "no", "abstain", "casting", "present")},
            cites={"ballots": "ballots"},
        ),
    )

    vote: str
    ballots: str
    yes: int
    no: int
    abstain: int
    casting: str
    present: int


class AgreementTaken(Fact):
    """A body decided something, or took note of it."""

    name = "forum.agreement-taken"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s noted agreement %(number)s of a session.")
    shown = (Shown("agreements", key={"urn": "agreement"}, is_listed=True, says={"jurisdiction": tenant}, text=_TEXT),)

    agreement: str
    number: int
    text: str


class AgreementCorrected(Fact):
    """The words of an agreement were corrected before the act was frozen."""

    name = "forum.agreement-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected agreement %(number)s of a session.")
    shown = (Shown("agreements", key={"urn": "agreement"}, text=_TEXT),)

    agreement: str
    number: int
    text: str


class StepStruck(Fact):
    """What a fact had told of a session was noted by mistake; `why` is the SHA-256 of the reason."""

    name = "forum.step-struck"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s struck out a note of a session: %(kind)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"kind": dict(StepKind.choices)}
    shown = (
        Shown("sessions", says={"state": "state", **dict.fromkeys(_QUORUM, _unsay_roll_call)}),
        Shown("votes", key={"urn": "vote"}, is_listed=False, when="vote"),
        Shown("agreements", key={"urn": "agreement"}, is_listed=False, when="agreement"),
    )

    step: int
    kind: str
    state: str
    vote: str | None
    agreement: str | None
    why: str


class AgreementPassedOn(PassedOn):
    """A successor owes an agreement, whose words stay."""

    name = "forum.agreement-passed-on"
    shown = show_heir("agreements")
