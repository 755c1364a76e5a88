"""Milestones with what proves them: the pieces that were accepted, and the photographs among those."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from django.db.models import Q
from django.utils.translation import gettext as _

from tequio.files import queries as files
from tequio.paper.writing import Items, table
from tequio.people.queries import Visitor
from tequio.reports.sections.closing.wording import say_span
from tequio.reports.sections.saying import (
    cite_evidence,
    is_photograph,
    join_lines,
    name_milestone,
    say_first_end,
    say_standing,
    write_address,
)
from tequio.reports.sections.telling import Gap, Printed, Proof, Shot, Told
from tequio.tracking.models import Evidence
from tequio.tracking.queries import LeafRow, evidence_visible_to


@dataclass(frozen=True)
class Shown:
    """A piece of evidence that everybody sees, and whether they see a picture."""

    piece: Evidence
    is_picture: bool


def read_proof(which: Q) -> list[Shown]:
    """Return some of the public pieces, the oldest first, in a fixed number of queries."""
    found = evidence_visible_to(Visitor()).filter(which).order_by("submitted_on", "pk")
    pieces = list(found.select_related("file__public_copy", "milestone__commitment__plan__jurisdiction"))
    seen = files.visible([one.file.pk for one in pieces if one.file and one.file.is_picture], Visitor())
    return [Shown(one, one.file_id in seen) for one in pieces]


def say_dates(row: LeafRow) -> str:
    """Say when a milestone is due, by its own dates or those of its key action, and if they were moved."""
    leaf = row.milestone
    dated = leaf if leaf.end or not leaf.key_action else leaf.key_action
    return join_lines(say_span(dated.start, dated.end, dated.precision), say_first_end(row))


def lay_milestones(rows: Sequence[LeafRow], phase: str = "") -> Iterator[Told]:
    """Say in the annex how some milestones stand, and name those that nothing proves."""
    cells = [(name_milestone(one.milestone), say_dates(one), say_standing(one), phase) for one in rows]
    columns = (_("Milestone"), _("When"), _("How it stands"), _("Phase"))
    yield prove_standing(table(columns, cells, (5, 2.9, 2.9, 1.9)))
    for one in rows:
        if not one.accepted_count:
            says = _("“%(title)s” has no accepted evidence.") % {"title": one.milestone.short}
            yield Gap(says, write_address(one.milestone.get_absolute_url()))


def prove_standing(*blocks: Printed) -> Proof:
    """Add to the annex that tells how far a commitment got."""
    return Proof(_("How each milestone stands"), blocks)


def lay_papers(proof: Iterable[Shown]) -> Iterator[Told]:
    """List the pieces in the annex, each with its source and where it is read."""
    if said := tuple(cite_evidence(one.piece) for one in proof):
        yield Proof(_("Accepted evidence"), (Items(said),))


def lay_shots(proof: Iterable[Shown]) -> Iterator[Told]:
    """Show the pieces that are photographs."""
    for one in (shown.piece for shown in proof if shown.is_picture and is_photograph(shown.piece)):
        if one.file:
            yield Shot(one.file.public_id, one.title, one.title, one.credit)
        if not one.credit:
            says = _("The photograph “%(title)s” has no credit.") % {"title": one.title}
            yield Gap(says, write_address(one.get_absolute_url()))
