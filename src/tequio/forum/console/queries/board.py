"""A session as the two pages show it. web/css/console-drawing.js draws the same over it, of the steps that wait."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from typing import NamedTuple

from django.utils.text import capfirst

from tequio.forum.approvals.queries import is_approvable
from tequio.forum.console.queries.saying import name_attendee, tell_outcome, tell_quorum, tell_step
from tequio.forum.floor.models import Agreement, Attendee, Step, Vote
from tequio.forum.floor.queries import Floor, Quorum, label_every_seat
from tequio.forum.floor.queries.recount import find_annulled, is_on_frozen_act, tell_changes
from tequio.forum.floor.vocab import FIRM, RECOUNTS, Ballot, Fate, StepKind, VoteMethod
from tequio.forum.models import Holder
from tequio.forum.sessions.models import Item, Session
from tequio.forum.sessions.vocab import ItemKind, SessionMode, SessionState
from tequio.forum.vocab import Capacity, Tie
from tequio.kit.clock import now

_RUNNING = (SessionState.CALLED, SessionState.OPEN, SessionState.SUSPENDED)


def mark_hidden(**holds: object) -> dict[str, str]:
    """Return the attribute that each element with `data-if` gets."""
    return {name: "" if is_so else "hidden" for name, is_so in holds.items()}


@dataclass
class Person:
    """Somebody on the roll. `id` is the public id of a holder, or the key of a guest."""

    id: str
    said: str
    label: str
    hide: dict[str, str]
    holder: Holder | None = None
    attendee: Attendee | None = None

    @property
    def is_here(self) -> bool:
        return not self.hide["here"]


class Place(NamedTuple):
    """A seat on the roll."""

    id: str
    label: str
    counts: bool
    is_filled: bool
    is_counted: bool
    is_voter: bool
    people: list[Person]

    @property
    def comers(self) -> list[Person]:
        return [one for one in self.people if one.attendee]


class Point(NamedTuple):
    """A line of the agenda."""

    item: Item
    is_past: bool

    @property
    def mark(self) -> str:
        return f"{self.item.mark})" if self.item.parent_id else self.item.mark

    @property
    def classes(self) -> str:
        return ("is-below " * bool(self.item.parent_id) + "is-past" * self.is_past).strip()


class Note(NamedTuple):
    """A step in words; without `when` if nobody knows its hour."""

    key: str
    number: int
    kind: str
    when: datetime | None
    is_new_day: bool
    is_struck: bool
    words: str
    changes: Sequence[str] = ()  # of a recount
    is_recounted: bool = False
    is_added: bool = False
    step: Step | None = None

    @property
    def guest(self) -> Attendee | None:
        """Whoever came without a seat, if it notes that."""
        who = self.step.attendee if self.step and self.kind == StepKind.ARRIVAL else None
        return who if who and who.holder_id is None else None

    @property
    def vote(self) -> Vote | None:
        """The vote whose result it notes, while that can be corrected."""
        vote = self.step.vote if self.step and self.kind == StepKind.RESULT else None
        return vote if vote and not is_on_frozen_act(vote) else None


class Result(NamedTuple):
    """A vote that was closed, and each seat that voted with what it said aloud."""

    vote: Vote
    outcome: str
    voters: list[tuple[str, str]]
    recount: Step | None = None


class Board:
    """What is shown of a session."""

    def __init__(self, session: Session) -> None:
        self.session, self.floor = session, Floor(session, now())
        self.is_running = session.state in _RUNNING and not session.sealed_at
        self.has_remote = session.mode != SessionMode.IN_PERSON

    @cached_property
    def quorum(self) -> Quorum:
        """That of the open vote, or of the point at hand."""
        return self.floor.quorum_for(self.vote.item if self.vote else self.floor.item)

    @cached_property
    def vote(self) -> Vote | None:
        return self.floor.open_vote

    @cached_property
    def item(self) -> Item | None:
        return self.floor.item if self.is_running else None

    @property
    def has_casting(self) -> bool:
        return self.floor.rules.tie == Tie.CASTING

    @property
    def voters(self) -> list[str]:
        return [one.label for one in self.seats if one.is_voter]

    @property
    def cite(self) -> str:
        return f"· {self.item.cite}" if self.item else ""

    @property
    def not_before(self) -> datetime | None:
        """The hour before which it cannot be opened."""
        return self.session.starts_at if self.session.first_call_id else None

    @property
    def past_quorum(self) -> str:
        """What the roll call found: of a session that has ended, whoever left later changes nothing of that."""
        return tell_quorum(self.floor.opening) if self.floor.opening else ""

    @property
    def pause(self) -> str:
        return next((tell_step(one).partition(". ")[2] for one in self.floor.of_kind(StepKind.SUSPENSION)[-1:]), "")

    @cached_property
    def seats(self) -> list[Place]:
        quorum, holders = self.quorum, {one.public_id: one.holders.all() for one in self.floor.seats}
        came, found = {one.holder_id: one for one in self.floor.attendees}, []
        moment = now() if self.is_running else self.session.starts_at
        for seat in self.floor.rules.seats:
            people = [
                self._describe_holder(one, came.get(one.pk), seat.label)
                for one in sorted(holders.get(seat.id, ()), key=lambda one: one.capacity != Capacity.TITULAR)
                if one.pk in came or one.is_waiting or one.sits_at(moment, self.session.jurisdiction)
            ]
            is_in = (seat.id in quorum.filled, seat.id in quorum.counted, seat.id in quorum.voters)
            found.append(Place(seat.id, seat.label, seat.counts, *is_in, people))
        return found

    @property
    def attendee_names(self) -> list[str]:
        """The seats for which somebody came."""
        return [one.label for one in self.seats if one.comers]

    @property
    def uncounted_names(self) -> list[str]:
        """Those of them that did not count when the roll was called: who came later, or was not accredited yet."""
        counted = self.floor.opening.frozen["counted"] if self.floor.opening else None
        return [one.label for one in self.seats if one.comers and counted is not None and one.id not in counted]

    @cached_property
    def guests(self) -> list[Person]:
        return [
            Person(one.key, f"{one.get_capacity_display()}: {said}", said, self._mark_person(one), attendee=one)
            for one in self.floor.attendees
            if one.holder_id is None and (said := name_attendee(one))
        ]

    @cached_property
    def people(self) -> list[Person]:
        return [one for seat in self.seats for one in seat.people] + self.guests

    @cached_property
    def points(self) -> list[Point]:
        items = list(self.session.items.filter(is_withdrawn=False).select_related("parent"))
        items.sort(key=lambda one: (one.parent.order, one.order) if one.parent else (one.order, 0))
        past = {one.item_id for one in self.floor.of_kind(StepKind.ITEM)} - {self.item and self.item.pk}
        return [Point(one, one.pk in past) for one in items]

    @property
    def coming(self) -> Item | None:
        items = [one.item for one in self.points]
        after = items[items.index(self.item) + 1 :] if self.item and self.item in items else items
        return after[0] if after else None

    @property
    def general(self) -> Item | None:
        """The point that takes general matters."""
        return next((one.item for one in self.points if one.item.kind == ItemKind.GENERAL), None)

    @property
    def approvals(self) -> list[Vote]:
        """The votes that approved something on the point at hand."""
        return [one for one in self.floor.votes if self.item and one.item_id == self.item.pk and one.is_approved]

    def find_nominee(self, item: Item | None) -> Person | None:
        """Return the substitute whose nomination a point deals with."""
        return next((one for one in self.people if item and one.holder and one.holder.urn == item.matter), None)

    @property
    def agreements(self) -> list[Agreement]:
        return self.floor.agreements

    @cached_property
    def results(self) -> list[Result]:
        """The votes that were closed, the latest first."""
        labels = label_every_seat(self.session)
        said = dict(Ballot.choices)
        recounts = {one.vote_id: self.recounted[one.number] for one in self.floor.steps if one.number in self.recounted}
        return [
            Result(
                one,
                tell_outcome(one),
                [(labels[seat], str(said.get(one.ballots.get(seat), ""))) for seat in one.frozen["voters"]],
                recounts.get(one.pk),
            )
            for one in reversed(self.floor.votes)
            if one.result
        ]

    @cached_property
    def notes(self) -> list[Note]:
        """Every step, in order. A unanimous vote is told once; a session that is retold knows only two hours."""
        place, found = self.session.jurisdiction, []
        day = place.day_of(self.session.starts_at)
        for one in self.floor.log:
            if one.kind == StepKind.VOTING and one.vote and one.vote.result and one.vote.method == VoteMethod.UNANIMITY:
                continue
            is_timed = not self.session.is_retold or one.kind in (StepKind.OPENING, StepKind.CLOSING)
            before, day = day, day if one.before else place.day_of(one.when)
            when = one.when if is_timed and not one.before else None
            changes = tell_changes(self.floor, one) if one.changes else ()
            mended = (changes, one.number in self.recounted, bool(one.before), one)
            found.append(
                Note(one.key, one.number, one.kind, when, day != before, one.is_struck, tell_step(one), *mended)
            )
        return found

    @cached_property
    def recounted(self) -> dict[int, Step]:
        """The last correction that changed the figures of a step, by the number of that step."""
        recounts = self.floor.of_kind(*RECOUNTS)
        return {one["step"]: step for step in recounts for one in step.changes if one["fate"] == Fate.RECOUNTED}

    @property
    def last_recounts(self) -> list[Step]:
        """The last correction of the roll, and that of a count."""
        return list({one.kind: one for one in self.floor.of_kind(*RECOUNTS)}.values())

    @cached_property
    def annulled(self) -> list[Vote]:
        return find_annulled(self.floor)

    @cached_property
    def strikable(self) -> list[Note]:
        """The notes that could be undone, the latest first."""
        return [one for one in reversed(self.notes) if not (one.is_struck or one.is_added or one.kind in FIRM)]

    @property
    def last(self) -> Note | None:
        return next(iter(self.strikable), None)

    @cached_property
    def hide(self) -> dict[str, str]:
        """What holds now, as `flagsOf` of the script says it."""
        state, is_met = self.session.state, self.quorum.is_met
        is_open, is_named = state == SessionState.OPEN, self.vote and self.vote.is_named
        item, nominee = self.item, self.find_nominee(self.item)
        is_early = self.not_before is not None and now() < self.not_before
        # An act is voted again whenever its words change.
        is_settled = item and item.kind != ItemKind.ACT and any(one.question == item.text for one in self.approvals)
        return mark_hidden(
            running=self.is_running,
            over=not self.is_running,
            called=state == SessionState.CALLED,
            open=is_open,
            suspended=state == SessionState.SUSPENDED,
            closed=state == SessionState.CLOSED,
            failed=state == SessionState.NOT_HELD,
            met=is_met,
            unmet=not is_met,
            early=state == SessionState.CALLED and is_early,
            opens=state == SessionState.CALLED and is_met and not is_early,
            fails=state == SessionState.CALLED and not is_met,
            voting=self.vote,
            named=is_named,
            summed=not is_named,
            idle=is_open and not self.vote,
            votable=is_open and not self.vote and is_met,
            unanimous=is_open and not self.vote and is_met and item and not is_settled,
            settled=is_open and is_settled,
            approvable=item and is_approvable(item.matter),
            nominated=is_open and nominee and nominee.holder and nominee.holder.is_waiting,
            next=is_open and not self.vote and self.coming,
            closes=state in _RUNNING[1:] and not self.vote,
            reading=is_open and item and item.kind == ItemKind.ACT,
            undoable=self.last and not self.session.sealed_at,
            blank=not self.notes,
            accredits=is_open and any(one.holder and one.holder.is_waiting for one in self.people),
        )

    def _describe_holder(self, holder: Holder, attendee: Attendee | None, seat: str) -> Person:
        who = attendee or holder
        said = ", ".join(filter(None, (who.name, who.title)))
        capacity = holder.get_capacity_display()
        shown = said if capacity.lower() in said.lower() else f"{capfirst(capacity)}: {said}"
        hide = self._mark_person(attendee, holder)
        return Person(holder.public_id, shown, f"{said} ({seat})", hide, holder, attendee)

    def _mark_person(self, attendee: Attendee | None, holder: Holder | None = None) -> dict[str, str]:
        room, item = self.floor.room, self.item
        arrival: Step | None = self.floor.arrivals.get(attendee.pk) if attendee else None
        points = (item.pk, item.parent_id) if item else ()
        return mark_hidden(
            here=arrival,
            remote=arrival and arrival.is_remote,
            waits=holder and (holder.pk not in room.accredited if arrival else holder.is_waiting),
            recused=holder and any((holder.pk, one) in room.recusals for one in points if one),
            comes=self.is_running and not arrival,
            leaves=self.is_running and arrival,
        )
