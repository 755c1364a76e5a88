"""The fields of a form with all that stands below their headings, wherever these stand in the document."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import dropwhile, pairwise

from tequio.paper.text import Document, Line, Passage, cells, join
from tequio.planreader.answers import put_beside, without_chapters, without_margin_notes, without_remarks
from tequio.planreader.guesses import guess_headings
from tequio.planreader.headings import Heading, find_headings, first_cell, names_field
from tequio.planreader.lookalikes import without_lookalikes
from tequio.planreader.rows import Row, rows_of
from tequio.planreader.strangers import find_strangers
from tequio.planreader.unnamed import find_unnamed

_OPENING = re.compile(r"\s*compromiso\b(?!\s*$)")
_NO_ANSWER = re.compile(r"[\W\d]+|\([^()]*\)")
# Fields that one cell answers: what stands further right is a remark, and is left over.
_PROSE = ("title", "text", "problem", "situation", "action", "contribution", "vision", "vulnerability", "gender_impact")


@dataclass(frozen=True)
class Section:
    """A field of the form with all that stands below its heading, as rows and as lines; no name if nobody knows it."""

    name: str
    heading: Passage
    rows: tuple[Row, ...]
    lines: tuple[Line, ...]
    is_guessed: bool = False

    @property
    def content(self) -> Passage | None:
        """Return what is written in the field, its table signs aside."""
        lines = tuple(Line(line.number, line.text.lstrip("\t")) for line in self.lines)
        return Passage(lines) if lines else None

    @property
    def is_blank(self) -> bool:
        """Say whether nothing stands below the heading."""
        return all(line.is_blank for line in self.lines)

    @property
    def table(self) -> list[Passage]:
        """Return the cells of the field's table, if it has one."""
        return cells(self.lines)[1]

    @property
    def cells(self) -> list[Passage]:
        """Return the cells of the field's table; without one, its lines."""
        return self.table or _split_lines(self.lines)


@dataclass(frozen=True)
class Form:
    """The sections of one form in their order, and the line above them that names it."""

    first: int
    theme: Passage | None
    sections: tuple[Section, ...]


def _split_lines(lines: Iterable[Line]) -> list[Passage]:
    """Return each line as a cell, together with what explains it in brackets on the next one."""
    found: list[list[Line]] = []
    for line in lines:
        if found and line.text.lstrip().startswith("("):
            found[-1].append(line)
        elif not line.is_blank:
            found.append([line])
    return [Passage(tuple(cell)) for cell in found]


def find_forms(document: Document, lines: Sequence[Line]) -> Iterator[Form]:
    """Yield each form that these lines of a document hold, with its sections."""
    written = {line.number: line for line in lines}
    rows = put_beside(without_margin_notes(without_chapters(list(without_remarks(rows_of(document, lines))))))
    starts = [0, *(at for at, row in enumerate(rows) if row.is_opening), len(rows)]
    for start, end in pairwise(starts):
        yield from _find_forms(document, rows[start:end], written)


def _find_forms(document: Document, rows: Sequence[Row], written: Mapping[int, Line]) -> Iterator[Form]:
    sheets = list(_find_sheets(document, rows))
    tabs = {sheet.row for sheet in sheets}
    named = find_headings([_without_tab(row) if at in tabs else row for at, row in enumerate(rows)])
    named = without_lookalikes(rows, named, document.stressed)
    labels = {each.row for each in _find_labels(document, rows, named)}
    named = sorted([*named, *guess_headings(rows, named, labels)], key=lambda each: (each.row, each.cell))
    unnamed = {(each.row, each.cell): each for each in (*sheets, *_find_labels(document, rows, named))}
    at = {(each.row, each.cell): each for each in named}
    headings = [heading for _, heading in sorted((unnamed | at).items())]
    forms = list(_split_forms(headings))
    starts = [_find_opening(rows, form[0].row) for form in forms]
    for form, start, end in zip(forms, starts, [*starts, len(rows)][1:], strict=True):
        theme = rows[start].passage if start < form[0].row else None
        ends: list[Heading | int] = [*form[1:], end]
        sections = [_read_section(rows, written, each, after) for each, after in zip(form, ends, strict=True)]
        yield Form(rows[start].first, theme, tuple(sections))


def _find_labels(document: Document, rows: Sequence[Row], named: Sequence[Heading]) -> list[Heading]:
    return [*find_strangers(rows, named, document.stressed), *find_unnamed(rows, named)]


def _find_sheets(document: Document, rows: Sequence[Row]) -> Iterator[Heading]:
    """Yield the names of a workbook's sheets: no field goes on from one to the next."""
    for at, row in enumerate(rows if document.kind in ("xlsx", "ods") else ()):
        if not row.is_table:
            yield Heading(at, 0, "line", "", False, None, "", 0, 0)


def _without_tab(row: Row) -> Row:
    """Return the name of a sheet, blank where it names the whole form: "Compromiso" is no field there."""
    return Row((row.passage.cut(0, 0),)) if names_field(row.passage) == "text" else row


def _split_forms(headings: Sequence[Heading]) -> Iterator[list[Heading]]:
    """Yield the headings of each form: the next begins where its title, or its first field, comes again with others."""
    form: list[Heading] = []
    seen: set[str] = set()
    for at, heading in enumerate(headings):
        is_opening = heading.field in seen and heading.field in ("title", form[0].field)
        if is_opening and len(seen & _fields_from(headings, at)) > 1:
            yield form
            form, seen = [], set()
        if heading.field or form:
            form.append(heading)
            seen.add(heading.field)
    if form:
        yield form


def _fields_from(headings: Sequence[Heading], at: int) -> set[str]:
    """Return the fields that follow, until one comes again."""
    found: set[str] = set()
    for heading in headings[at:]:
        if heading.field in found:
            break
        found |= {heading.field} - {""}
    return found


def _find_opening(rows: Sequence[Row], at: int) -> int:
    """Return the row above the first heading that names the form, or the heading's own."""
    above = at - 1
    while above >= 0 and rows[above].is_blank:
        above -= 1
    return above if above >= 0 and _OPENING.match(rows[above].flat) else at


def _read_section(rows: Sequence[Row], written: Mapping[int, Line], heading: Heading, end: Heading | int) -> Section:
    """Return all that stands between a heading and the next one, or the end of the form."""
    row, cell = rows[heading.row], rows[heading.row].pieces[heading.cell]
    stop, until = (end, None) if isinstance(end, int) else (end.row, end.cell)
    if heading.shape == "columns":  # The first words of the table are a heading, and the title of a column.
        said, answer = cell.cut(0, heading.start), cell.cut(0, 0)
        first = replace(row, pieces=tuple(cell.cut(heading.start) if one is cell else one for one in row.pieces))
    else:
        number = row.pieces[: heading.cell] if first_cell(row)[0] == heading.cell else ()
        said, answer = join([*number, cell.cut(0, heading.end)]), cell.cut(heading.end)
        first = Row(row.pieces[heading.cell + 1 : until if stop == heading.row else None], is_table=True)
        if heading.field in _PROSE and row.is_table and len(first.filled_cells) > 1:
            answers = [one for one in first.filled_cells if not _NO_ANSWER.fullmatch(one.text.strip())]
            first = Row(tuple(answers[:1]), is_table=True)
    below = [_without_margin(one, heading) for one in rows[heading.row + 1 : stop]]
    lines = [*dropwhile(lambda line: line.is_blank, answer.lines), *_as_cells(first)]
    for one in below:
        lines += _as_cells(one) if one.is_table else [replace(written[one.first], text=one.text)]
    return Section(
        heading.field,
        said,
        tuple(one for one in (Row((answer,)), first, *below) if one.pieces),
        tuple(lines),
        heading.is_guessed,
    )


def _without_margin(row: Row, heading: Heading) -> Row:
    """Return what goes on with an answer beside its heading, without the blank cells below this one."""
    beside = row.pieces[heading.cell + 1 :]
    is_margin = (
        heading.shape == "beside" and row.is_table and all(cell.is_blank for cell in row.pieces[: heading.cell + 1])
    )
    return Row(beside, is_table=True) if is_margin and beside else row


def _as_cells(row: Row) -> list[Line]:
    """Write cells as lines: a TAB before the first of each, and none before the others."""
    return [
        Line(line.number, line.text if at else "\t" + line.text, is_row=True)
        for piece in row.pieces
        for at, line in enumerate(piece.lines)
    ]
