"""Reads of what happened in a session."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from typing import Any

from django.db.models import Prefetch, QuerySet

from tequio.forum.floor.models import Agreement, Attendee, Step, Vote
from tequio.forum.floor.verdict import Chair, Move, Quorum, Room, Rules, follow_moves
from tequio.forum.floor.vocab import StepKind
from tequio.forum.models import Seat
from tequio.forum.queries import seats_on
from tequio.forum.queries.procedure import count_needed
from tequio.forum.sessions.models import Item, Paper, Session
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.event import json_value
from tequio.kit.slot import Slot
from tequio.web.ways import Link

__all__ = [
    "Floor",
    "Quorum",
    "all_agreements",
    "label_every_seat",
    "read_floor",
    "session_addenda",
    "standing_agreements",
    "standing_votes",
    "undoers",
    "write_agreement",
]

# Whoever rested something on an agreement undoes that, in the transaction that strikes it out.
undoers: Slot[[Agreement, Actor, datetime], None] = Slot("forum.undoers")
# What corrects the frozen act of a session.
session_addenda: Slot[[Session], Sequence[Link]] = Slot("forum.session_addenda")


@dataclass
class Floor:
    """A session as its steps leave it. Each part is read when it is first asked for; nothing struck out is in any.

    Only `log` has every step. `quorum` is that of the last step, or of a later `moment`, for the point at hand.
    """

    session: Session
    moment: datetime | None = None

    @cached_property
    def log(self) -> list[Step]:
        return list(
            self.session.log.select_related("item__parent", "attendee", "holder__seat", "vote__item", "agreement")
        )

    @cached_property
    def steps(self) -> list[Step]:
        return sorted((one for one in self.log if not one.is_struck), key=lambda one: one.place)

    @cached_property
    def seats(self) -> list[Seat]:
        """The seats of that day, with every holder that each ever had."""
        found = seats_on(self.session.body_id, self.session.jurisdiction.day_of(self.session.starts_at))
        if "later" in self.session.procedure:
            found |= Seat.objects.filter(public_id__in=label_every_seat(self.session))
        return list(found.select_related("institution").prefetch_related("holders"))

    @cached_property
    def rules(self) -> Rules:
        """Those that were frozen at the opening, or at the last succession since; until then, those of the body."""
        if frozen := self.session.procedure:
            return Rules.from_json(frozen.get("later", [frozen])[-1])
        body = self.session.body
        seats = [Chair(s.public_id, s.label, s.sector, s.counts, s.has_vote, s.presides) for s in self.seats]
        threshold = body.second_quorum if self.session.first_call_id else body.quorum
        needed = count_needed(threshold, sum(one.counts for one in seats))
        return Rules(tuple(seats), threshold, needed, body.majority, body.tie, body.remote_counts, body.recused_counts)

    @cached_property
    def attendees(self) -> list[Attendee]:
        """All who came at some time, in the order in which they did."""
        return list({one.attendee_id: one.attendee for one in self.of_kind(StepKind.ARRIVAL) if one.attendee}.values())

    @cached_property
    def arrivals(self) -> dict[int | None, Step]:
        """The last arrival of each attendee who is there now, by the attendee's key in the table."""
        since = max((one.place for one in self.steps if one.number in self.adjournments), default=0)
        moves = self.of_kind(StepKind.ARRIVAL, StepKind.DEPARTURE)
        last = {one.attendee_id: one for one in moves if one.place > since}
        return {who: one for who, one in last.items() if one.kind == StepKind.ARRIVAL}

    @cached_property
    def votes(self) -> list[Vote]:
        return list(self.session.votes.filter(is_struck=False).select_related("item__parent"))

    @cached_property
    def agreements(self) -> list[Agreement]:
        return list(standing_agreements().filter(session=self.session))

    @cached_property
    def room(self) -> Room:
        moves: list[Move | None] = []
        for one in self.steps:
            moves += [_read_move(one), Move(StepKind.SUSPENSION, 0) if one.number in self.adjournments else None]
        return follow_moves(filter(None, moves))

    @cached_property
    def adjournments(self) -> set[int]:
        """The numbers of the steps after which the roll is called anew: another day is named, or comes, in a pause."""
        day_of, found, is_paused = self.session.jurisdiction.day_of, set(), False
        for step, following in zip(self.steps, [*(one.when for one in self.steps), self.moment][1:], strict=True):
            if step.kind in (StepKind.SUSPENSION, StepKind.RESUMPTION, StepKind.CLOSING):
                is_paused = step.kind == StepKind.SUSPENSION
            if is_paused and any(one and day_of(one) > day_of(step.when) for one in (following, step.resumes_at)):
                found.add(step.number)
        return found

    @property
    def item(self) -> Item | None:
        """The point at hand."""
        return next((one.item for one in reversed(self.of_kind(StepKind.ITEM))), None)

    @property
    def open_vote(self) -> Vote | None:
        return next((one.vote for one in self.of_kind(StepKind.VOTING) if one.vote and not one.vote.result), None)

    @property
    def opening(self) -> Step | None:
        """The step that declared quorum, or that there was none."""
        return next(iter(self.of_kind(StepKind.OPENING, StepKind.NOT_HELD)), None)

    @property
    def quorum(self) -> Quorum:
        return self.quorum_for(self.item)

    def quorum_for(self, item: Item | None) -> Quorum:
        """Count the seats as they are now, for a point."""
        return self.room.reckon(self.rules, _with_parent(item))

    def freeze(self, item: Item | None) -> dict[str, Any]:
        """Return the quorum as a step or a vote keeps it; `by` has the key of the attendee who fills each seat."""
        quorum, keys = self.quorum_for(item), {one.holder_id: one.key for one in self.attendees}
        sitters = self.room.find_sitters(self.rules) | self.room.find_sitters(self.rules, _with_parent(item))
        by = {seat: keys[who] for seat, who in sitters.items()}
        return {**json_value(vars(quorum)), "present": quorum.present, "majority": str(self.rules.majority), "by": by}

    def go_back(self, steps: list[Step], step: Step) -> Floor:
        """Return the session as some steps leave it, at the hour and under the rules of the step that follows them."""
        then, stages = (
            Floor(self.session, step.when),
            [self.session.procedure, *self.session.procedure.get("later", ())],
        )
        rules = stages[sum(one.kind == StepKind.SUCCESSION for one in (*steps, step))]
        then.steps, then.rules = steps, Rules.from_json({name: rules[name] for name in rules if name != "later"})
        return then

    def of_kind(self, *kinds: str) -> list[Step]:
        """Return the steps of some kinds."""
        return [one for one in self.steps if one.kind in kinds]


def read_floor(session: Session) -> Floor:
    """Return what happened in a session; needs its body and place at hand."""
    return Floor(session)


def label_every_seat(session: Session) -> dict[str, str]:
    """Return what each seat was called that a session had at its opening or got later, by its id."""
    stages = [session.procedure, *session.procedure.get("later", ())]
    return {one["id"]: one["label"] for stage in stages for one in stage.get("seats", ())}


def standing_agreements() -> QuerySet[Agreement]:
    """Return the agreements that were not struck out, with what each is shown with."""
    return all_agreements().filter(is_struck=False)


def all_agreements() -> QuerySet[Agreement]:
    """Return every agreement, with its session, vote, annexes and what it cites."""
    cited = Agreement.objects.standing().select_related("session__body__jurisdiction").order_by("pk")
    papers = Paper.objects.select_related("file", "letter__jurisdiction")
    found = Agreement.objects.select_related("session__body__jurisdiction", "item__parent", "vote", "responsible")
    return found.prefetch_related(Prefetch("cites", cited), Prefetch("papers", papers))


def standing_votes() -> QuerySet[Vote]:
    """Return the votes that were closed and not struck out."""
    return Vote.objects.filter(is_struck=False).exclude(result="").select_related("session__body__jurisdiction")


def write_agreement(agreement: Agreement) -> tuple[str, str]:
    """Return the words of an agreement as canonical JSON, and their SHA-256 in hex: what its facts cite."""
    cited: Sequence[Agreement] = list(Agreement.objects.filter(cited_by=agreement).order_by("pk"))
    return encode_document(
        {
            "type": "agreement",
            "id": agreement.urn,
            "session": agreement.session.urn,
            "number": agreement.number,
            "kind": agreement.kind,
            "text": agreement.text,
            "vote": agreement.vote.urn if agreement.vote else None,
            "cites": [one.urn for one in cited],
            "annexes": sorted(one.public_id for one in agreement.papers.all()),
            "responsible": agreement.responsible.urn if agreement.responsible else None,
            "due_on": json_value(agreement.due_on),
            "observations_until": json_value(agreement.observations_until),
        }
    )


def _with_parent(item: Item | None) -> list[int]:
    return [key for key in (item.pk, item.parent_id) if key] if item else []


def _read_move(step: Step) -> Move | None:
    if step.kind == StepKind.ACCREDITATION and step.holder:
        return Move(step.kind, step.holder.pk, step.holder.seat.public_id)
    if (who := step.attendee) is None or who.holder_id is None:
        return None
    return Move(step.kind, who.holder_id, who.seat, who.capacity, step.is_remote, step.is_accredited, step.item_id)
