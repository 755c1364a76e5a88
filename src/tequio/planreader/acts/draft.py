"""What an act says, as it says it. Whatever it does not say is None or empty."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import time

from tequio.planreader.quotes import Coded, Day, Place, Quote


@dataclass(frozen=True, slots=True)
class Hour(Quote):
    """A time of day, in figures or in words."""

    at: time = time()


@dataclass(frozen=True, slots=True)
class Count(Quote):
    """A whole number, however it is written: XVIII, "décima octava", 18/a."""

    number: int = 0


@dataclass(frozen=True, slots=True)
class Point:
    """A point of the agenda. `key` is "4", or "4.3" for the third below the fourth; `label` is as written: "c)"."""

    key: str
    label: str
    title: Quote


@dataclass(frozen=True, slots=True)
class Person:
    """Somebody in a list of those who came, were missed or sign."""

    name: str
    title: str
    place: Place


@dataclass(frozen=True, slots=True)
class Voting(Quote):
    """How something was voted. `way`: unanimous, majority or rejected; the figures only where they are said."""

    way: str = "unanimous"
    in_favour: int | None = None
    against: int | None = None
    abstaining: int | None = None


@dataclass(frozen=True, slots=True)
class Remark(Quote):
    """An intervention, and who was given the floor."""

    speaker: str = ""


@dataclass(frozen=True, slots=True)
class Resolution:
    """An agreement. `point` is the key of its point, if it names one or resembles one; `letters` are their numbers."""

    ordinal: Count
    text: Quote
    is_decision: bool
    voting: Voting | None = None
    point: str = ""
    letters: tuple[Quote, ...] = ()
    annexes: tuple[Quote, ...] = ()
    due: Day | None = None
    responsible: Quote | None = None
    interventions: tuple[Remark, ...] = ()
    substitutes: tuple[Person, ...] = ()


@dataclass(frozen=True, slots=True)
class Missive:
    """A letter that follows the act, and the stamp of whoever received it."""

    number: Quote
    place: Place
    day: Day | None = None
    subject: Quote | None = None
    sender: Quote | None = None
    addressee: Quote | None = None
    received_on: Day | None = None
    received_at: Hour | None = None
    received_by: Quote | None = None


@dataclass(frozen=True, slots=True)
class DraftAct:
    """One act. `kind`: ordinary, extraordinary or installation; `approval` is the vote on the act itself."""

    body: Quote | None = None
    ordinal: Count | None = None
    kind: Coded | None = None
    day: Day | None = None
    opens: Hour | None = None
    closes: Hour | None = None
    venue: Quote | None = None
    agenda: tuple[Point, ...] = ()
    has_quorum: bool | None = None
    members: tuple[Person, ...] = ()
    absent: tuple[Person, ...] = ()
    guests: tuple[Person, ...] = ()
    agreements: tuple[Resolution, ...] = ()
    basis: Quote | None = None
    approval: Voting | None = None
    signers: tuple[Person, ...] = ()
    letters: tuple[Missive, ...] = ()
