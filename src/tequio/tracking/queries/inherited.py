"""For whom a step counts once an institution that answered for it has ended.

It stays with the former if it was finished, or fell due, before the day; any other counts for the successor. So it
counts once along a line of institutions. What was left late, the successor owes as arrears, beside its own count.
"""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date
from fractions import Fraction

from django.db.models import F

from tequio.kit import urn
from tequio.people.models import Institution
from tequio.plans.models import Commitment, Inheritance, Party, Share
from tequio.tracking.models import Standing
from tequio.tracking.vocab import Left, Status

_BODIES = [
    f"{who}__{what}" for who in ("former", "successor") for what in ("jurisdiction", "merged_into__jurisdiction")
]


@dataclass(frozen=True)
class Turn:
    """One step in one inheritance, with its last day, its status and its progress of then."""

    inheritance: Inheritance
    ends_on: date | None
    status: str
    is_shared: bool
    finished_on: date | None
    reported: Fraction
    verified: Fraction
    reported_until: date | None = None  # of its plan

    @property
    def former(self) -> Institution:
        return self.inheritance.former.current

    @property
    def successor(self) -> Institution:
        return self.inheritance.successor.current

    @property
    def left(self) -> Left:
        """How the former left it. A claim that is sent back later was not finished."""
        if self.finished_on and self.finished_on < self.inheritance.since:
            return Left.FINISHED
        if self.reported_until and (self.reported_until < self.inheritance.since or not self.status):
            return Left.PAST
        return Left.LATE if self.ends_on and self.ends_on < self.inheritance.since else Left.OPEN

    @property
    def days_late(self) -> int:
        """How late it was on the day."""
        return (self.inheritance.since - self.ends_on).days if self.ends_on and self.left == Left.LATE else 0

    @property
    def open_status(self) -> str:
        """The status in which it was left, if unfinished."""
        return Status.IN_PROGRESS if self.status == Status.FINISHED else self.status or Status.NOT_STARTED


@dataclass
class Credit:
    """For which institutions a step counts; and, by their keys, who left it late, inherited it, or got it late."""

    bodies: set[int]
    left_late: dict[int, Turn] = field(default_factory=dict)
    inherited: dict[int, Turn] = field(default_factory=dict)
    arrears: dict[int, Turn] = field(default_factory=dict)


def credit_step(answering: Iterable[int], turns: Sequence[Turn]) -> Credit:
    """Say for whom a step counts, going back from those who answer for it today."""
    credit = Credit(set(answering))
    for turn in reversed(turns):
        former, successor = turn.former.pk, turn.successor.pk
        is_new = not turn.is_shared and successor in credit.bodies
        if turn.left == Left.OPEN:
            credit.inherited |= {successor: turn} if is_new else {}
            continue
        credit.bodies.add(former)
        if turn.left == Left.LATE:
            credit.left_late[former] = turn
        if is_new:
            credit.bodies.remove(successor)
            if not credit.left_late.pop(successor, None) and turn.left == Left.LATE:
                credit.arrears[successor] = turn
    return credit


def find_credited(responsible: Sequence[Party | Share], turns: Sequence[Turn]) -> list[Institution | Party | Share]:
    """Return those for whom a step counts: institutions, then names that are none."""
    today = [one.institution.current for one in responsible if one.institution]
    bodies = credit_step((one.pk for one in today), turns).bodies
    known = [one for one in (*(turn.former for turn in turns), *today) if one.pk in bodies]
    return [*dict.fromkeys(known), *(one for one in responsible if not one.institution)]


def find_inheritances(commitments: Iterable[Commitment]) -> list[Inheritance]:
    """Return what changed hands in some commitments, the oldest first; one query, and none where nothing did."""
    keys = {one.pk for one in commitments if one.is_inherited}
    found = Inheritance.objects.annotate(reported_until=F("commitment__plan__reported_until"))
    return list(found.filter(commitment__in=keys).select_related(*_BODIES)) if keys else []


def find_turns(inheritances: Sequence[Inheritance]) -> dict[str, list[Turn]]:
    """Return the turns of each step, by its public id, the oldest first; one query."""
    if not inheritances:
        return {}
    keys = {one.commitment_id for one in inheritances}
    done = Standing.objects.filter(milestone__commitment__in=keys, status=Status.FINISHED)
    days = {
        one.milestone.public_id: one.finished_day
        for one in done.select_related("milestone__commitment__plan__jurisdiction")
    }
    found = defaultdict(list)
    for one in inheritances:
        until = getattr(one, "reported_until", None)
        for step in one.steps:
            key, end = urn.parse(step["milestone"]).id, step["ends_on"] and date.fromisoformat(step["ends_on"])
            parts = Fraction(step["reported"]), Fraction(step["verified"])
            found[key].append(Turn(one, end, step["status"], step["is_shared"], days.get(key), *parts, until))
    return dict(found)


def trace_successions(passed: Iterable[Inheritance], named: Iterable[Party | Share]) -> list[Inheritance]:
    """Return who followed whom in something, up to today.

    What was finished goes on naming who finished it. For that the main successor answers, told as an unsaved row.
    """
    found = list(passed)
    bodies = [one.institution.current for one in named if one.institution] + [one.successor for one in found]
    told = {one.former.pk for one in found}
    while bodies:
        body = bodies.pop(0)
        if body.ended_on and body.pk not in told and body.successor:
            told.add(body.pk)
            found.append(Inheritance(former=body, successor=body.successor, since=body.ended_on))
            bodies.append(body.successor)
    return found


def answer_today(named: Iterable[Party | Share], passed: Sequence[Inheritance]) -> list[Party | Share]:
    """Return some parties with, in place of one that has ended, an unsaved one that names who answers for it."""
    heirs = {one.former.pk: one.successor for one in passed}
    found = []
    for one in named:
        key, body = one.institution.current_id if one.institution else 0, None
        for _each in passed:
            body = heirs.get(body.pk if body else key, body)
        found.append(Party(name=body.name, institution=body) if body else one)
    return found


def recall_succeeded(one: Commitment, name: Callable[[str, date], str]) -> Iterator[Party]:
    """Yield the parties that a successor replaced, as the last text that had each; `name` adds its last day."""
    for passed in one.inheritances.all() if one.is_inherited else ():
        texts = (json.loads(text.document) for text in one.publications.all())
        named = ([row for row in text["parties"] if row["institution"] == passed.former.urn] for text in texts)
        for row in next(filter(None, named), ()):
            said = name(row["name"], passed.until)
            yield Party(name=said, institution=passed.former, section=row["section"], role=row["role"])
