"""Commitments and their milestones on paper: figures and tables."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from itertools import groupby

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.files import queries as files
from tequio.files.models import File
from tequio.paper.writing import Heading, Items, Paragraph, Table, table
from tequio.plans.models import Commitment
from tequio.reports.sections.accounts.days import count_figure
from tequio.reports.sections.prose import read_sentence, write_sentence
from tequio.reports.sections.saying import (
    cite_evidence,
    draw_loom,
    is_photograph,
    join_lines,
    name_commitment,
    name_milestone,
    say_first_end,
    say_standing,
    weigh_progress,
    write_address,
)
from tequio.reports.sections.telling import Figure, Gap, Proof, Shot, Told
from tequio.tracking import queries as tracking
from tequio.tracking.models import Evidence
from tequio.tracking.queries import LeafRow
from tequio.tracking.queries.past import Past, add_answerers, measure_together
from tequio.web.loom import Row
from tequio.web.templatetags.tequio import day

_MOST_SHOTS = 6  # of a commitment, for people to choose from


def count_progress(recalled: Sequence[Past], key: str = "", *, is_shown: bool = True) -> list[Figure]:
    """Return how far some commitments got: verified and reported apart. `key` begins the key of each figure."""
    measured, late = measure_together(recalled), sum(one.verdict.late for one in recalled)
    unreported = sum(one.verdict.unreported for one in recalled)
    return [
        *weigh_progress(measured, key, is_shown=is_shown),
        count_figure(f"{key}late", _("Overdue milestones"), late - unreported, is_shown=is_shown),
        count_figure(
            f"{key}unreported", _("Past their date, no report"), unreported, is_shown=is_shown and unreported > 0
        ),
    ]


def rank_progress(figures: Sequence[Figure]) -> list[Figure]:
    """Let what `count_progress` returns open a report: what is verified and what is overdue before what is claimed."""
    return [replace(one, rank=rank) for one, rank in zip(figures, (2, 1, 2, 0), strict=True)]


def tell_score(recalled: Sequence[Past], key: str = "") -> Iterator[Told]:
    """Tell how the commitments of a plan stood, together and one by one."""
    score = tracking.score_verdicts([one.verdict for one in recalled])
    yield Paragraph(score.sentence, "lede")
    kept = _("%(some)s of %(all)s") % {"some": score.kept, "all": score.count}
    yield Figure(f"{key}kept", _("Commitments completed"), kept, rank=0 if key else 3)
    yield from rank_progress(count_progress(recalled, key)) if not key else count_progress(recalled, key)
    rows = []
    for one in recalled:
        figures = count_progress([one], f"{one.commitment.public_id}-", is_shown=False)
        name = name_commitment(one.commitment)
        yield from (Figure(each.key, f"{each.label}: {name}", each.value, False) for each in figures)
        rows.append((name, one.verdict.word, *(each.value for each in figures)))
    columns = (
        _("Commitment"),
        _("Status"),
        _("Verified"),
        _("Reported"),
        _("Overdue milestones"),
        _("Past their date, no report"),
    )
    yield table(columns, rows, (3.2, 1.6, 1.3, 1.3, 1.3, 1.3))


def tell_commitment(past: Past, reasons: Mapping[str, Sequence[str]]) -> Iterator[Told]:
    """Tell a commitment's verdict, its loom, its milestones with the `reasons` given of each, and its evidence."""
    yield Paragraph(read_sentence(past.verdict))
    yield from count_progress([past], f"{past.commitment.public_id}-")
    if not past.rows:
        return
    yield from draw_loom([Row("", past.verdict.threads)])
    rows = (
        (name_milestone(row.milestone), say_due(row), say_standing(row), _explain_row(row, reasons))
        for row in past.rows
    )
    yield table((_("Milestone"), _("Ends on"), _("Status"), _("What its institution says")), rows, (3.8, 1.6, 2.4, 2.8))
    if past.evidence:
        yield from prove_evidence(past.evidence, name_commitment(past.commitment))
    yield from find_gaps(past.rows)


def list_evidence(pieces: Iterable[Evidence]) -> Items:
    """List accepted pieces, each with the milestone that it proves and where it is read."""
    return Items(tuple(map(cite_evidence, pieces)))


def prove_evidence(pieces: Sequence[Evidence], heading: str = "") -> Iterator[Told]:
    """Say how many pieces were accepted, and list them in the annex."""
    said = ngettext("One item of evidence was accepted.", "%(n)s items of evidence were accepted.", len(pieces))
    yield Paragraph(write_sentence(said, n=len(pieces)))
    yield Proof(_("Accepted evidence"), (*[Heading(heading)] * bool(heading), list_evidence(pieces)))


def find_shots(pieces: Iterable[Evidence], first: date) -> dict[int, list[Shot]]:
    """Return the newest photographs of a period by the key of their commitment, in a fixed number of queries."""
    found = [one for one in pieces if is_photograph(one) and (one.dated_on or one.submitted_on) >= first]
    kept = File.objects.select_related("public_copy").in_bulk([one.file_id for one in found])
    seen = files.visible([key for key, file in kept.items() if file.is_picture], files.Anybody()) if kept else ()
    shots: dict[int, list[Shot]] = {}
    for one in sorted(found, key=lambda one: -one.pk):
        own = shots.setdefault(one.milestone.commitment_id, [])
        if one.file_id in seen and len(own) < _MOST_SHOTS:
            own.append(Shot(kept[one.file_id].public_id, one.title, one.title, one.credit, is_spare=True))
    return shots


def find_gaps(rows: Iterable[LeafRow]) -> Iterator[Gap]:
    """Name what was due and has no evidence, once for each commitment."""
    lacking: dict[Commitment, int] = {}
    for row in rows:
        if row.ends_on and row.ends_on < row.on and not row.has_evidence:
            lacking[row.milestone.commitment] = lacking.get(row.milestone.commitment, 0) + 1
    for commitment, count in lacking.items():
        said = _("Milestones of “%(title)s” that were due and had no evidence: %(n)s.")
        yield Gap(said % {"title": commitment.title, "n": count}, write_address(commitment.get_absolute_url()))


def lay_owed(rows: Sequence[LeafRow], *, names_who: bool = True) -> Iterator[Heading | Table]:
    """Lay out milestones below their commitments, the first due first; it follows a heading of the section's own."""
    for commitment, own in groupby(
        add_answerers(rows) if names_who else rows, key=lambda one: one.milestone.commitment
    ):
        cells = (
            (
                name_milestone(row.milestone),
                _name_responsible(row) if names_who else "",
                say_due(row),
                say_standing(row),
            )
            for row in sorted(own, key=lambda one: one.ends_on or date.max)
        )
        yield Heading(name_commitment(commitment), 2)
        yield table((_("Milestone"), _("Responsible"), _("Ends on"), _("Status")), cells, (4, 3.2, 1.6, 2.2))


def say_due(row: LeafRow) -> str:
    """Say the last day of a milestone and, where it moved, the one that was agreed first."""
    return join_lines(day(row.ends_on) or _("No date"), say_first_end(row))


def _explain_row(row: LeafRow, reasons: Mapping[str, Sequence[str]]) -> str:
    return join_lines(*dict.fromkeys((*reasons.get(row.milestone.public_id, ()), row.note)))


def _name_responsible(row: LeafRow) -> str:
    names = "; ".join(dict.fromkeys(one.name for one in row.responsible))
    return names or str(tracking.link_answerers((), row.milestone.commitment.plan.jurisdiction)[0].text)
