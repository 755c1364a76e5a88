"""What a section is asked about, and what it may answer.

A section is a function from a `Scope` to what the site knows of it. It reads only what everybody may see, whoever
asks, and never the clock: the same data give the same answer, in the same order.

An address on a line of its own is never printed: the line above it becomes its link.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import date

from tequio.diagnostics.models import Diagnosis
from tequio.paper.writing import Heading, Items, Paragraph, Picture, Table
from tequio.people.models import Institution, Jurisdiction
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.training.models import Workshop


@dataclass(frozen=True)
class Scope:
    """What a report is about: one thing of a place, what that belongs to, and its period if it has one.

    `today` is the day of the data. It judges what is late, and is never printed: the stamp says it.
    """

    place: Jurisdiction
    today: date
    first: date | None = None
    last: date | None = None
    plan: ActionPlan | None = None
    commitment: Commitment | None = None
    milestone: Milestone | None = None
    workshop: Workshop | None = None
    diagnosis: Diagnosis | None = None
    institution: Institution | None = None


@dataclass(frozen=True)
class Figure:
    """A number that people's words may lean on; its `key` is its own in the chapter, and the same in every language.

    Those that follow each other stand in one row. One that is not `is_shown` is only watched: a table or a
    sentence has it already. The three of the highest `rank` open the report; where none has one, the first shown.
    """

    key: str
    label: str
    value: str
    is_shown: bool = True
    rank: int = 0


@dataclass(frozen=True)
class Shot:
    """A public photograph, by the public id of its `files.File`. It leaves every report when it is hidden.

    Of those that are `is_spare`, only a few are printed unless people place more (`queries/arranging.py`).
    """

    file: str
    alt: str
    caption: str
    credit: str
    is_spare: bool = False


@dataclass(frozen=True)
class Proof:
    """The detail behind a sentence. It stands in the annex, and the paragraph before it says under which number.

    Those of one title are one: their lists and their tables are joined.
    """

    title: str
    blocks: tuple[Printed, ...]


@dataclass(frozen=True)
class Source:
    """A page where all of it is read. The annex lists it by its title; without one, by that of its chapter."""

    url: str
    title: str = ""


@dataclass(frozen=True)
class Gap:
    """What the site lacks for this chapter, and the page where it is mended. Only who writes the report reads it."""

    says: str
    url: str = ""


@dataclass(frozen=True)
class Subchapter:
    """From here on, a part with a heading and people's words of its own, such as a phase. `key` outlasts a renaming."""

    key: str
    heading: str


Printed = Heading | Paragraph | Items | Table | Picture
Told = Printed | Figure | Shot | Proof | Source | Gap | Subchapter
Section = Callable[[Scope], Iterable[Told]]
