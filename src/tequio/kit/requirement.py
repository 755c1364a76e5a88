"""The minimum requirements of the Open Government Partnership, and how a place stands with each.

A room that holds the proof of one says so by a line in its `slots.py`: `standings.add(queries.read_standings)`. The
page of the requirements, its JSON and the evidence pack show whatever is answered.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date
from enum import StrEnum
from typing import Any

from tequio.kit.slot import Slot

WARNING_DAYS = 45  # time enough to call a session, and to call it again
MOST_SHOWN = 12  # proofs under one light


class Light(StrEnum):
    """How a requirement stands today."""

    MET = "met"
    SOON = "soon"  # met, and about to lapse
    UNMET = "unmet"
    WAITING = "waiting"  # nothing is due yet, or there is still time
    UNKNOWN = "unknown"  # it happens where this site does not see


@dataclass(frozen=True)
class Requirement:
    """What is asked. `key` names it for ever; `code` is its number in its `source`, which several may share.

    `asks` is our own sentence, never a quotation; `is_confirmed` says whether it was held against the source's text.
    `counted` says what this site takes as proof. Where meetings are asked for: so many `times` in so many `months`.
    `step` is what a place does next. Its proofs are kept in one of some `parts` (kit/part.py); with none, in any place.
    """

    key: str
    code: str
    # Its words change with the reader's language, and it is the same requirement: a table may be keyed by it.
    title: Any = field(compare=False)
    asks: Any = field(compare=False)
    counted: Any = field(compare=False)
    source: Any = field(compare=False)
    source_url: str
    is_confirmed: bool
    times: int = 0
    months: int = 0
    step: Any = field(default="", compare=False)
    parts: tuple[str, ...] = ()
    is_local: bool = False  # asked by OGP Local, and of no country


@dataclass(frozen=True)
class Showing:
    """A public page of this site that proves something, and its day.

    `subject` is the urn whose chain in the record tells of it; `files` are its addresses here, the weightiest first.
    `noted_on` is set by the board: since when the record tells of it, where that is later than its day.
    """

    title: str
    url: str
    on: date
    subject: str = ""
    files: tuple[str, ...] = ()
    noted_on: date | None = None


@dataclass(frozen=True)
class Standing:
    """How a place stands with a requirement: `says` it in a sentence; `due` is the last day for the next proof."""

    requirement: Requirement
    light: Light
    says: Any
    evidence: Sequence[Showing] = ()
    due: date | None = None
    notes: Sequence[Any] = ()
    reported_until: date | None = None  # the last day of information, if all plans of the place are past ones

    @property
    def is_met(self) -> bool:
        return self.light in (Light.MET, Light.SOON)


# Filled by the rooms: given a jurisdiction and its day, each answers from what is public there.
standings: Slot[[Any, date], Sequence[Standing]] = Slot("kit.standings")
# Filled by the room that writes it: the address of a jurisdiction's evidence pack.
packs: Slot[[Any], str] = Slot("kit.packs")
