"""Reads for workbooks: what the cells of a point say, what a cell may name, and how far a workbook is."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from functools import cached_property

from django.db.models import Count, QuerySet

from tequio.contributions.events import (
    ContributionEdited,
    ContributionErased,
    ContributionHidden,
    ContributionMasked,
    CopiesErased,
)
from tequio.contributions.matrix import queries as matrix
from tequio.contributions.models import Contribution, Point, Thread, Voice
from tequio.contributions.vocab import Origin, Passage
from tequio.contributions.workbooks.models import Workbook
from tequio.contributions.workbooks.vocab import Became, Stage
from tequio.contributions.workbooks.words import name_passage
from tequio.kit.actor import Actor
from tequio.kit.days import write_digits
from tequio.kit.text import fold
from tequio.people.models import Institution, Tenure
from tequio.people.queries import InstitutionNames, Officer, tenures_at
from tequio.record import queries as record
from tequio.record.events import EntryErased

TAKEN_BACK = (ContributionEdited, ContributionErased, ContributionHidden, ContributionMasked, CopiesErased, EntryErased)
_NUMBER = re.compile(r"\D{0,16}?(\d+)(?=[:.])")  # as a label begins: "Paragraph 3: …"


class Passages:
    """Some passages by all that a cell may say of one: its id, its address, its words, or its number."""

    def __init__(self, offered: Sequence[Passage]) -> None:
        self.by_id = {one.urn.rpartition(":")[2]: one for one in offered}
        self.by_words: dict[str, list[Passage]] = {}
        for one in offered:
            label = fold(str(one.label))
            number = _NUMBER.match(label)
            for words in {label, *((number[0], number[1]) if number else ())}:
                self.by_words.setdefault(words, []).append(one)

    @property
    def choices(self) -> tuple[str, ...]:
        """What a drop-down offers."""
        return tuple(map(name_passage, self.by_id.values()))

    def find(self, text: str) -> Passage | None:
        """Return the one that a cell means; None if it is none, or may be several."""
        plain = fold(text)
        named = [self.by_id[word] for word in re.findall(r"[0-9a-z]+", plain) if word in self.by_id]
        found = named[-1:] or self.by_words.get(plain, [])
        return found[0] if len(found) == 1 else None


@dataclass
class Choices:
    """What the cells of a matrix may name, each read once and only if it is asked for."""

    thread: Thread

    @cached_property
    def passages(self) -> Passages:
        return Passages(matrix.passages_of(self.thread))

    @cached_property
    def outcomes(self) -> Passages:
        return Passages(matrix.outcomes_of(self.thread))

    @cached_property
    def assignees(self) -> list[Institution]:
        return matrix.assignees_of(self.thread.jurisdiction)

    @cached_property
    def _names(self) -> InstitutionNames:
        return InstitutionNames(self.thread.jurisdiction)

    def find_assignee(self, name: str) -> Institution | None:
        """Return the institution that any of its names means, if points may be assigned to it."""
        found = self._names.find(name)
        return found if found in self.assignees else None


@dataclass(frozen=True)
class Tally:
    """How many rows of a workbook became what."""

    stage: str
    untried: int = 0
    good: int = 0
    refused: int = 0
    saved: int = 0

    @property
    def total(self) -> int:
        return self.untried + self.good + self.refused + self.saved

    @property
    def done(self) -> int:
        """The rows that its present stage has behind it."""
        return self.total - (self.untried if self.stage == Stage.TRYING else self.good)


def cells_of(row: matrix.Row) -> dict[str, str]:
    """Return what a point says in the cells that are sealed."""
    return {
        "text": row.text,
        "ruling": row.ruling_words,
        "answer": row.answer,
        "assignee": row.assignee.name if row.assignee else "",
        "due_on": write_day(row.due_on),
        "group": row.group.title if row.group else "",
        "outcome": name_passage(row.outcome),
    }


def write_day(day: date | None) -> str:
    """Write a day as people read it, and as a cell is read."""
    return write_digits(day)


def keys_of(thread: Thread) -> set[str]:
    """Return the key of every point of a matrix."""
    found = Point.objects.filter(contribution__thread=thread).order_by()
    return {f"{name}-{number}" for name, number in found.values_list("contribution__public_id", "number")}


def rows_by_key(thread: Thread, points: Mapping[str, Point], *, at: datetime) -> dict[str, matrix.Row]:
    """Return how some points stand now."""
    return {row.key: row for row in matrix.rows_of(thread, [one.pk for one in points.values()], at=at)}


def has_assigned(thread: Thread, institution: int) -> bool:
    """Tell whether an institution was asked to answer any point of a matrix."""
    return Point.objects.filter(contribution__thread=thread, assignee=institution).exists()


def find_voice(thread: Thread, email: str) -> Voice | None:
    """Return the voice of whoever had something written down with the same address: one page, and one mail."""
    found = Contribution.objects.filter(thread=thread, origin=Origin.ENTERED, email__iexact=email).order_by("pk")
    earlier = found.select_related("voice").first() if email else None
    return earlier.voice if earlier else None


def mark_taken_back() -> str:
    """Return a mark that changes whenever anything that somebody said is edited, hidden or erased."""
    names = [one.name for one in TAKEN_BACK]
    return "x".join(map(str, (record.count_entries(*names), *record.count_traces(*names))))


def workbooks() -> QuerySet[Workbook]:
    """Return every workbook, with its matrix and who brought it."""
    held = ("tenure__user", "tenure__office__institution__jurisdiction", "tenure__office__role")
    return Workbook.objects.select_related("thread__jurisdiction", *held)


def workbooks_of(actor: Actor) -> QuerySet[Workbook]:
    """Return those that somebody brought, the newest first."""
    if not isinstance(actor, Officer):
        return workbooks().none()
    return workbooks().filter(tenure__user=actor.user, tenure__office=actor.office).order_by("-pk")


def find_tenure(actor: Officer, at: datetime) -> Tenure | None:
    """Return the tenure by which somebody acts."""
    return next((one for one in tenures_at(actor.user, at) if one.office_id == actor.office.pk), None)


def find_bringer(workbook: Workbook, at: datetime) -> Officer | None:
    """Return in whose name a workbook is saved; nobody once they have left that office, or closed their account."""
    officer = Officer(workbook.tenure.user, workbook.tenure.office)
    return officer if officer.user.is_active and find_tenure(officer, at) else None


def tally_rows(workbook: Workbook) -> Tally:
    """Count the rows of a workbook by what became of them."""
    counts = dict(workbook.rows.order_by().values_list("became").annotate(Count("pk")))
    return Tally(workbook.stage, *(counts.get(one, 0) for one in Became))
