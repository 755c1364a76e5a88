"""The exercises and their answers as a paper and as a table."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from typing import Any

from django.utils.translation import get_language
from django.utils.translation import gettext as _

from tequio.drafting.exercises.models import Solution
from tequio.drafting.exercises.queries import Exercise
from tequio.drafting.models import Document, Draft
from tequio.paper.writing import Block, Heading, Paper, Paragraph
from tequio.people.queries import make_letterhead
from tequio.web.templatetags.tequio import day


def build_workbook(
    draft: Draft, exercises: Sequence[Exercise], kept: Mapping[str, Solution], *, whose: str, on: date
) -> Paper:
    """Lay out the exercises with an institution's answers; one without an answer has lines to write on."""
    blocks: list[Block] = [
        Paragraph(f"{whose}, {day(on)}", "lede") if whose else Paragraph(_("Institution") + ":", "ruled")
    ]
    heading = ""
    for one in exercises:
        if one.heading != heading:
            blocks.append(Heading(heading := one.heading))
        blocks.append(Heading(f"{one.number}. {one.text}", 2 if heading else 1))
        blocks.append(Paragraph(kept[one.anchor].text) if one.anchor in kept else Paragraph("", "ruled"))
    if gone := list_left_over(exercises, kept):
        blocks.append(Heading(_("Answers to exercises that are no longer in the guide")))
        blocks += [block for one in gone for block in (Heading(one.asked, 2), Paragraph(one.text))]
    title = _("Workbook: %(title)s") % {"title": draft.document.title}
    header, footer = draft.document.jurisdiction.name, draft.label
    head = make_letterhead(draft.document.jurisdiction)
    return Paper(title, get_language() or "es", on.isoformat(), header, footer, blocks=tuple(blocks), letterhead=head)


def list_left_over(exercises: Sequence[Exercise], kept: Mapping[str, Solution]) -> list[Solution]:
    """Return the answers to what is no exercise of this draft."""
    asked = {one.anchor for one in exercises}
    return [one for anchor, one in kept.items() if anchor not in asked]


def read_solutions(
    document: Document, exercises: Sequence[Exercise], solutions: Iterable[Solution]
) -> Iterator[dict[str, Any]]:
    """Yield a record for each answer, with the names of COLUMNS, by institution and in the guide's order."""
    numbers = {one.anchor: one.number for one in exercises}
    last = len(numbers) + 1
    for one in sorted(solutions, key=lambda one: (one.institution.name, numbers.get(one.paragraph.public_id, last))):
        yield {
            "institution": one.institution.name,
            "number": numbers.get(one.paragraph.public_id),
            "exercise": one.asked,
            "answer": one.text,
            "saved_on": document.jurisdiction.day_of(one.saved_at),
        }
