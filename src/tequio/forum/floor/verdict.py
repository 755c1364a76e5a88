"""Who counts, whether there is quorum, and whether a vote approves: arithmetic that reads no table."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import asdict, dataclass, field
from typing import Any

from tequio.forum.floor.vocab import StepKind
from tequio.forum.vocab import Capacity, Majority, Tie

# Under a qualified majority half of the votes is a defeat, and no tie.
_BREAKABLE = (Majority.SIMPLE, Majority.PRESENT, Majority.SEATS)


@dataclass(frozen=True)
class Chair:
    """A seat as it was on the day of a session; `id` is its public id."""

    id: str
    label: str
    sector: str
    counts: bool = True
    has_vote: bool = True
    presides: bool = False


@dataclass(frozen=True)
class Rules:
    """What a session is judged by: its seats, how many of them are `needed` by its `threshold`, and the rest."""

    seats: tuple[Chair, ...]
    threshold: str
    needed: int
    majority: str = Majority.PRESENT
    tie: str = Tie.FAILS
    remote_counts: bool = True
    recused_counts: bool = True

    def as_json(self) -> dict[str, Any]:
        """Return it as a session keeps it."""
        return asdict(self) | {"seats": [asdict(one) for one in self.seats]}

    @classmethod
    def from_json(cls, kept: Mapping[str, Any]) -> Rules:
        """Read what `as_json` wrote."""
        return cls(**{**kept, "seats": tuple(Chair(**one) for one in kept["seats"])})


@dataclass(frozen=True)
class Move:
    """What a step does to who is in the room. `who` names one person, and `item` a point of the agenda.

    A suspension is a move only if it lasts until another day: everybody goes home.
    """

    kind: str
    who: int
    seat: str = ""
    capacity: str = ""
    is_remote: bool = False
    is_accredited: bool = False
    item: int | None = None


@dataclass(frozen=True)
class Quorum:
    """The seats at one moment, by their ids: those that are `filled`, of which some are `counted` and some `voters`."""

    seats: int
    needed: int
    filled: tuple[str, ...]
    counted: tuple[str, ...]
    voters: tuple[str, ...]
    recused: tuple[str, ...]

    @property
    def present(self) -> int:
        return len(self.counted)

    @property
    def is_met(self) -> bool:
        return self.present >= self.needed


@dataclass
class Room:
    """The holders of seats who are there, those of them who may fill their seat, and from what each is recused."""

    present: dict[int, Move] = field(default_factory=dict)
    accredited: set[int] = field(default_factory=set)
    recusals: set[tuple[int, int | None]] = field(default_factory=set)

    def take(self, move: Move) -> None:
        """Let one more thing happen."""
        if move.kind == StepKind.ARRIVAL:
            self.present[move.who] = move
            (self.accredited.add if move.is_accredited else self.accredited.discard)(move.who)
        elif move.kind == StepKind.DEPARTURE:
            self.present.pop(move.who, None)
        elif move.kind == StepKind.SUSPENSION:
            self.present.clear()
        elif move.kind == StepKind.RECUSAL:
            self.recusals.add((move.who, move.item))
        elif move.kind == StepKind.ACCREDITATION:
            place = (move.seat, Capacity.SUBSTITUTE)
            self.accredited -= {who for who, one in self.present.items() if (one.seat, one.capacity) == place}
            self.accredited.add(move.who)

    def find_sitters(self, rules: Rules, items: Collection[int] = ()) -> dict[str, int]:
        """Return who fills each seat for a point: the titular before the substitute, and nobody who is recused."""
        there = [one for one in self.present.values() if one.who in self.accredited]
        there = [one for one in there if rules.remote_counts or not one.is_remote]
        there.sort(key=lambda one: one.capacity == Capacity.TITULAR)
        return {one.seat: one.who for one in there if not any((one.who, item) in self.recusals for item in items)}

    def reckon(self, rules: Rules, items: Collection[int] = ()) -> Quorum:
        """Count the seats for a point, given with the point above it: each once, whoever and how many fill it."""
        there, free = self.find_sitters(rules), self.find_sitters(rules, items)
        counting = there if rules.recused_counts else free
        return Quorum(
            seats=sum(one.counts for one in rules.seats),
            needed=rules.needed,
            filled=tuple(one.id for one in rules.seats if one.id in there),
            counted=tuple(one.id for one in rules.seats if one.counts and one.id in counting),
            voters=tuple(one.id for one in rules.seats if one.has_vote and one.id in free),
            recused=tuple(one.id for one in rules.seats if one.id in there and one.id not in free),
        )


def follow_moves(moves: Iterable[Move]) -> Room:
    """Return the room as some moves leave it."""
    room = Room()
    for move in moves:
        room.take(move)
    return room


def approves(rules: Rules, voters: int, yes: int, no: int) -> bool:
    """Tell whether so many votes in favour and against are the majority that the rules ask of so many voters."""
    verdicts: dict[str, bool] = {
        Majority.SIMPLE: yes > no,
        Majority.PRESENT: 2 * yes > voters,
        Majority.TWO_THIRDS: 3 * yes >= 2 * voters,
        Majority.SEATS: 2 * yes > sum(one.has_vote for one in rules.seats),
        Majority.UNANIMITY: yes == voters,
    }
    return yes > no and verdicts[rules.majority]


def needs_casting(rules: Rules, quorum: Quorum, yes: int, no: int) -> bool:
    """Tell whether a tie is the presidency's to break: it may vote, and one more vote in favour would approve."""
    may_cast = rules.tie == Tie.CASTING and any(one.presides and one.id in quorum.voters for one in rules.seats)
    is_tied = yes == no > 0 and rules.majority in _BREAKABLE
    return may_cast and is_tied and approves(rules, len(quorum.voters), yes + 1, no)


def bound_tally(voters: int, yes: int, no: int, abstain: int) -> list[tuple[int, int]]:
    """Return the votes in favour and against at worst and at best, where more or fewer were noted than could vote."""
    if (lacking := voters - yes - no - abstain) >= 0:
        return [(yes, no + lacking), (yes + lacking, no)]
    return [(max(yes + lacking, 0), min(no, voters)), (min(yes, voters), max(no + lacking, 0))]
