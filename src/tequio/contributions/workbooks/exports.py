"""A matrix as a workbook, a CSV or a PDF, in words; and the template for new contributions. The same for everybody."""

from __future__ import annotations

import csv
import io
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import IO, Any

from django.conf import settings
from django.db.models import Sum, Value
from django.db.models.functions import Coalesce, Length, NullIf
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from tequio.contributions.matrix import queries as matrix
from tequio.contributions.models import Answer, Point, Thread
from tequio.contributions.vocab import OPEN_KINDS, REVIEW_RULINGS, State
from tequio.contributions.workbooks import queries
from tequio.contributions.workbooks.vocab import (
    CHANNELS,
    EDITABLE,
    MATRIX,
    MOST_PRINTED,
    MOST_PRINTED_LETTERS,
    NEW,
    Heading,
)
from tequio.contributions.workbooks.words import write_seal
from tequio.kit import table
from tequio.paper import typeset, writing
from tequio.paper.longsheet import LongSheet, write_workbook
from tequio.paper.spreadsheet import Column
from tequio.people.queries import make_letterhead

_READ_AT_ONCE, _TOLD_EVERY = 2000, 200  # points
_MOST_LINES = 8  # of a text in a PDF; more run on, or a short row might be taller than its page


@dataclass(frozen=True)
class Extract:
    """The points of a matrix that somebody asked for, in their order."""

    thread: Thread
    title: str
    filters: matrix.Filters
    points: Sequence[int]
    at: datetime

    @property
    def address(self) -> str:
        """The page that shows the same."""
        query = self.filters.as_query()
        return f"{settings.BASE_URL}{matrix.matrix_url(self.thread)}{'?' * bool(query)}{query}"

    @property
    def day(self) -> str:
        return queries.write_day(self.thread.jurisdiction.day_of(self.at))

    @property
    def extent(self) -> str:
        """Says how much of the matrix it is, and of when."""
        told = {"n": f"{len(self.points):,}", "day": self.day}
        if self.filters.is_narrowed:
            return _("Only a part of the matrix, as it was filtered on %(day)s. Points: %(n)s.") % told
        return _("The whole matrix, as it stood on %(day)s. Points: %(n)s.") % told

    def read_cells(self, tell: Callable[[int], None]) -> Iterator[dict[str, Any]]:
        """Yield what each point says in each column, and tell from time to time how many are done."""
        page, pattern = "", ""
        parts = matrix.batches(self.points, _READ_AT_ONCE)
        rows = (row for some in parts for row in matrix.rows_of(self.thread, some, at=self.at))
        for count, row in enumerate(rows, start=1):
            if not page:  # the address of one gives those of all
                page, pattern = settings.BASE_URL + row.url, row.contribution
            yield _describe_row(row) | {"url": page.replace(pattern, row.contribution)}
            if count % _TOLD_EVERY == 0:
                tell(count)


def write_matrix(extract: Extract, shape: str, file: IO[bytes], tell: Callable[[int], None] = lambda _n: None) -> None:
    """Write some points as "xlsx", "csv" or "pdf"; of the first two, never more than a few are in memory."""
    {"xlsx": _write_xlsx, "csv": _write_csv, "pdf": _write_pdf}[shape](extract, extract.read_cells(tell), file)


def is_printable(extract: Extract) -> bool:
    """Tell whether some points fit in a PDF, which is typeset whole."""
    if len(extract.points) > MOST_PRINTED:
        return False
    words = Length(
        Coalesce(NullIf("text", Value("")), "contribution__text", output_field=Point._meta.get_field("text"))
    )
    said = Point.objects.filter(pk__in=extract.points).aggregate(n=Sum(words, default=0))
    answered = Answer.objects.filter(point__in=extract.points).aggregate(n=Sum(Length("text"), default=0))
    return bool(said["n"] + answered["n"] <= MOST_PRINTED_LETTERS)


def write_template(thread: Thread, title: str, file: IO[bytes]) -> None:
    """Write the workbook in which an office gathers what people said elsewhere."""
    offers = {
        "channel": tuple(str(one.label) for one in CHANNELS),
        "kind": tuple(str(one.label) for one in OPEN_KINDS),
        "passage": queries.Choices(thread).passages.choices,
    }
    columns = [Column(str(one.label), one.kind, one.width, offers.get(one.key, ())) for one in NEW]
    notes = [
        _("Contributions about “%(title)s”") % {"title": title},
        _("Write one contribution on each row. Only what was said is needed."),
        _("All of it is published, except the email address. You check it first."),
        _("You may add rows and upload it again: those that are in already are not repeated."),
        settings.BASE_URL + matrix.matrix_url(thread, "bring_contributions"),
    ]
    sheets = [LongSheet(_("Contributions"), columns, ()), _explain_columns(NEW)]
    write_workbook(file, sheets, notes=notes, notes_name=_("Help"))


def _describe_row(row: matrix.Row) -> dict[str, Any]:
    # Calc drops the tabs of a cell of several lines, and with them what parts two words.
    sealed = {key: text.replace("\t", " ") for key, text in queries.cells_of(row).items()}
    return sealed | {
        "key": row.key,
        "due_on": row.due_on,
        "state": _tell_standing(row),
        "promised_on": row.promised_on,
        "answered_on": row.place.day_of(row.answered_at) if row.answered_at else None,
        "office": row.answered_by.full_title if row.answered_by else "",
        "passage": str(row.passage.label) if row.passage else "",
        "quote": row.quote,
        "fate": row.fate,
        "kind": row.kind_words,
        "name": str(row.office or row.name),
        "channel": row.channel_words,
        "source": row.source,
        "said_on": row.place.day_of(row.submitted_at),
        "outcome_url": settings.BASE_URL + row.outcome.url if row.outcome and row.outcome.url else "",
        "seal": write_seal(sealed),
        "is_corrected": row.answers > 1,
        "signer": (row.answered_by.title, str(row.answered_by.institution)) if row.answered_by else None,
    }


def _tell_standing(row: matrix.Row) -> str:
    if not row.is_shown:
        return ": ".join(filter(None, (str(State(row.state).label), row.hidden_words)))
    if row.is_waiting:
        return _("Without an answer, and overdue") if row.is_late else _("Without an answer")
    return _("Answered late") if row.was_answered_late else _("With an answer")


def _write_xlsx(extract: Extract, rows: Iterable[Mapping[str, Any]], file: IO[bytes]) -> None:
    choices = queries.Choices(extract.thread)
    offers = {
        "ruling": tuple(map(str, REVIEW_RULINGS.values())),
        "assignee": tuple(sorted(one.name for one in choices.assignees)),
        "outcome": choices.outcomes.choices,
    }
    columns = [
        Column(str(one.label), one.kind, one.width, offers.get(one.key, ()), is_locked=one.key not in EDITABLE)
        for one in MATRIX
    ]
    notes = [
        _("Systematisation matrix of “%(title)s”") % {"title": extract.title},
        extract.extent,
        extract.address,
        _("Institutions answer in the white columns. What is written in the shaded ones is not read."),
        _("Sort, filter and delete rows, or move columns, as you like. Keep “Key” and “Control” with their row."),
        _("Several people may each fill in a copy: only the cells that each one changed count."),
        _("Upload it here, and see what would change before anything is published:"),
        settings.BASE_URL + matrix.matrix_url(extract.thread, "bring_answers"),
    ]
    data = LongSheet(_("Matrix"), columns, ([row[one.key] for one in MATRIX] for row in rows), frozen=2)
    write_workbook(file, [data, _explain_columns(MATRIX)], notes=notes, notes_name=_("Help"))


def _explain_columns(headings: Sequence[Heading]) -> LongSheet:
    columns = [Column(_("Column"), width=30), Column(_("Meaning"), width=90)]
    return LongSheet(_("Dictionary"), columns, [[str(one.label), str(one.meaning)] for one in headings])


def _write_csv(_extract: Extract, rows: Iterable[Mapping[str, Any]], file: IO[bytes]) -> None:
    """Write it for people, with the mark by which Excel keeps its accents."""
    text = io.TextIOWrapper(file, encoding="utf-8-sig", newline="")
    writer = csv.writer(text)
    writer.writerow(str(one.label) for one in MATRIX)
    writer.writerows([table.cell_value(row[one.key]) for one in MATRIX] for row in rows)
    text.detach()


def _write_pdf(extract: Extract, rows: Iterable[Mapping[str, Any]], file: IO[bytes]) -> None:
    place, address = extract.thread.jurisdiction, settings.BASE_URL + matrix.matrix_url(extract.thread)
    paper = writing.Paper(
        title=_("Systematisation matrix"),
        language=get_language() or "es-mx",
        dated=place.day_of(extract.at).isoformat(),
        header=f"{place.name} · {extract.title}",
        footer=address,
        subject=extract.title,
        is_landscape=True,
        letterhead=make_letterhead(place, day=place.day_of(extract.at)),
        blocks=tuple(_list_blocks(extract, list(rows))),
        address=address,
    )
    file.write(typeset.pdf(paper))


def _list_blocks(extract: Extract, rows: Sequence[Mapping[str, Any]]) -> Iterator[writing.Block]:
    """Say what it is and what it adds up to; then each point; and, once it is finished, who signs it."""
    thread, labels = extract.thread, {one.key: str(one.label) for one in MATRIX}
    review = _("The review is still open: more points may come.")
    if thread.closed_at:
        day = queries.write_day(thread.jurisdiction.day_of(thread.closed_at))
        review = _("The review closed on %(day)s.") % {"day": day}
    yield writing.Paragraph(extract.title, "lede")
    yield writing.Paragraph(f"{extract.extent} {review}")
    if not rows:
        yield writing.Paragraph(_("It has no points."))
        return
    counts = Counter(row["ruling"] or row["state"] for row in rows)
    kinds = dict.fromkeys([*map(str, REVIEW_RULINGS.values()), *counts])
    yield writing.Paragraph(" · ".join(f"{one}: {counts[one]}" for one in kinds if counts[one]), "aside")
    columns = (_("Point"), *(labels[key] for key in ("text", "passage", "ruling", "answer")))
    printed = (_print_row(number, row, labels) for number, row in enumerate(rows, start=1))
    yield writing.table(columns, printed, (1.5, 2.9, 2.3, 1.3, 3.3))
    yield writing.Paragraph(
        _("At the link at the foot you can find each point by its key, with every answer it had."), "note"
    )
    signers = sorted({row["signer"] for row in rows if row["signer"]})
    if signers and thread.closed_at and not extract.filters.is_narrowed:
        yield writing.Paragraph(_("Space for the holder of each role that answered to sign for their own answers."))
        yield writing.Signatures(tuple(signers))


def _print_row(number: int, row: Mapping[str, Any], labels: Mapping[str, str]) -> tuple[str, ...]:
    said = {key: row[key] if isinstance(row[key], str) else queries.write_day(row[key]) for key in labels}
    for key in ("text", "quote", "answer"):
        lines = [one for one in said[key].splitlines() if one.strip()]
        said[key] = ("\n" if len(lines) <= _MOST_LINES else " ¶ ").join(lines)
    said["key"], said["outcome"] = f"{number}. {said['key']}", said["outcome"].rpartition(" [")[0]
    said["quote"] = f"“{said['quote']}”" if said["quote"] else ""
    said["state"] = "" if said["state"] == _("With an answer") else said["state"]
    said["corrected"] = _("This answer corrects an earlier one.") if row["is_corrected"] else ""
    said["by"] = " · ".join(filter(None, (said["office"], said["answered_on"])))

    def join_lines(*paragraphs: Sequence[str], labelled: Sequence[str] = ()) -> str:
        bare = ["\n".join(said[key] for key in keys if said[key]) for keys in paragraphs]
        return "\n\n".join(filter(None, [*bare, "\n".join(f"{labels[k]}: {said[k]}" for k in labelled if said[k])]))

    return (
        join_lines(("key", "kind", "name", "channel", "source", "said_on")),
        join_lines(("text",), labelled=("group",)),
        join_lines(("passage", "quote"), ("fate",)),
        join_lines(("ruling", "state"), labelled=() if said["ruling"] else ("assignee", "promised_on")),
        join_lines(("answer",), ("by", "corrected"), labelled=("outcome",)),
    )
