"""What this room publishes, for programs."""

from __future__ import annotations

from datetime import datetime
from typing import Any, Literal

from django.db.models import Prefetch
from django.utils.translation import gettext_lazy as _
from ninja import Field, Router, Schema

from tequio.forum.acts.lists import ACTS
from tequio.forum.charter.lists import CHARTERS, REFORMS
from tequio.forum.floor.queries import standing
from tequio.forum.floor.vocab import StepKind
from tequio.forum.followup.lists import AGREEMENTS, NOTES, VOTES
from tequio.forum.joining.lists import APPEALS, INTERESTS
from tequio.forum.ledger.models import Justification
from tequio.forum.lists import BODIES, MEMBERS
from tequio.forum.rotation.lists import ROTATIONS
from tequio.forum.sessions.lists import SESSIONS
from tequio.kit.canonical import hash_text
from tequio.web.api.lists import add_list, extend_list

router = Router(tags=["forum"])
ROUTERS = (router,)
_CORRECTED = {"recount": "roll", "retally": "vote"}


class SessionCorrectionOut(Schema):
    """One correction of what was noted in a session."""

    kind: Literal["roll", "vote"] = Field(description="What was corrected: the roll call, or the count of a vote")
    reason: str = Field(description="Why")


class QuorumOut(Schema):
    """The seats at the roll call."""

    present: int = Field(description="How many were counted")
    seats: int = Field(description="How many count for the quorum")
    needed: int = Field(description="How many make a quorum")
    attended: int = Field(description="How many of those that were counted stand in the list of attendance: all")


class AttendeeOut(Schema):
    """Somebody who came to a session."""

    seat: str = Field(description="The id of their seat; empty of a guest")
    capacity: str = Field(description="As what they came")
    title: str = Field(description="Their post")
    institution: str = Field(description="Their institution, as it was called")
    made_quorum: bool = Field(description="Whether they were counted at the roll call")


def _list_notes(act: Any, kind: str) -> list[Any]:
    return [one for one in act.session.notes if one.kind == kind]


def _hash_justifications(body: Any) -> dict[str, str]:
    found = ((seat, one) for seat in body.seats.all() for one in seat.justifications.all())
    return {f"{one.session.urn} {seat.urn}": hash_text(one.reason) for seat, one in found}


_BODIES = extend_list(
    BODIES,
    lambda: [Prefetch("seats__justifications", Justification.objects.select_related("session"))],
    (
        "justifications",
        _("By the urns of a session and a seat, the SHA-256 of why it was absent"),
        dict[str, str],
        _hash_justifications,
    ),
)
_SESSIONS = extend_list(
    SESSIONS,
    lambda: [standing.prefetch_notes()],
    (
        "corrections",
        _("Each correction of its roll call or of a vote, the oldest first"),
        list[SessionCorrectionOut],
        lambda one: [{"kind": _CORRECTED[it.kind], "reason": it.text} for it in one.notes if it.kind in _CORRECTED],
    ),
    ("called_at", _("When its call was published"), datetime | None),
    ("quorum", _("Quorum"), QuorumOut | None, lambda one: standing.describe_quorum(one.notes)),
)
# What the pages of its session show now: the act's text holds the same.
_ACTS = extend_list(
    ACTS,
    lambda: [standing.prefetch_notes("session__log")],
    ("opened_at", _("When the session was opened"), datetime | None, lambda act: act.session.opened_at),
    ("closed_at", _("When the session was closed"), datetime | None, lambda act: act.session.closed_at),
    ("attendance", _("Who attended"), list[AttendeeOut], lambda act: standing.describe_attendance(act.session.notes)),
    (
        "votes",
        _("When each of its votes closed, by the vote's urn"),
        dict[str, datetime | None],
        lambda act: {one.vote.urn: one.vote.closed_at for one in _list_notes(act, StepKind.RESULT) if one.vote},
    ),
    (
        "agreements",
        _("Its agreements (urn)"),
        list[str],
        lambda act: sorted(one.agreement.urn for one in _list_notes(act, StepKind.AGREEMENT) if one.agreement),
    ),
    (
        "interventions",
        _("SHA-256 of the words of each intervention"),
        list[str],
        lambda act: sorted(hash_text(one.text) for one in _list_notes(act, StepKind.INTERVENTION)),
    ),
)

add_list(router, _BODIES, "kind")
add_list(router, MEMBERS)
add_list(router, AGREEMENTS)
add_list(router, NOTES)
add_list(router, VOTES)
add_list(router, _SESSIONS, "state")
add_list(router, CHARTERS)
add_list(router, REFORMS)
add_list(router, ROTATIONS)
add_list(router, _ACTS, "kind")
add_list(router, APPEALS)
add_list(router, INTERESTS)
