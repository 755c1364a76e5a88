"""Where the commitments of a document begin and end."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Sequence
from dataclasses import dataclass
from itertools import takewhile, zip_longest

from tequio.paper.text import Document, Line, Passage, flat, join
from tequio.planreader.columns import name_column
from tequio.planreader.dates import says_month
from tequio.planreader.prose.fields import Field, is_heading, split_fields
from tequio.planreader.prose.labels import LEAD, classify_label, split_label, trim_heading
from tequio.planreader.rows import Row, rows_of

_NUMBER = r"\s?(?:n[uo]m?(?:ero)?\.?\s?|n\.?[°º]\s?|#\s?)?(?P<number>\d{1,3}(?:\.\d{1,2})?|\b[ivx]{1,5})\b"
_NTH = r"(?:primer|segundo|tercer|cuarto|quinto|sexto|septimo|octavo|noveno|decimo)"
_SIGN = r"(?P<sign>[\s*.:)–—-]{0,9})"
_COMMITMENT = re.compile(rf"(?:(?:compromiso|commitment){_NUMBER}|{_NTH} compromiso\b){_SIGN}")
# What else plans call their commitments, the likeliest first.
_OTHERS = [
    re.compile(word + _NUMBER + _SIGN)
    for word in ("proyecto", "iniciativa", "linea de accion", "meta", "estrategia", "objetivo", "accion")
]
_AXIS = re.compile("eje" + _NUMBER + _SIGN)
_CHAPTER = re.compile(
    r"(?:anexos?|firmas|conclusiones|directorio|glosario|bibliografia|agradecimientos|atentamente|transitorios)\W*$"
    r"|(?:anexo|eje|capitulo)(?: \w+)? (?:\d{1,2}|[ivx]{1,4}|[a-d])\b"
)
_PLAN = re.compile(
    r"\b(?:plan|compromisos?|proyectos?|gobierno abierto|(?:programa|agenda) (?:\w+ )?(?:de trabajo|anual|municipal))\b"
)
_NO_PLAN = re.compile(
    r"\W*(?:acta|minuta|convocatoria|lineamientos|reglamento|ley|contrato|curriculum|orden del dia)\b"
)
_COUNTED = re.compile(r"[\s#*]*(\d{1,3}(?:\.\d{1,2})?|[IVX]{1,5})(?:[.)]-?|(?<=\.\d))\s")
_TOP, _LONGEST_TITLE = 12, 250


@dataclass
class Block:
    """The rows of one commitment. `heading` is the row that opens it, unless that is one of its fields."""

    rows: Sequence[Row]
    fields: list[Field]
    heading: Passage | None = None
    number: Passage | None = None
    title: Passage | None = None

    @property
    def kinds(self) -> set[str]:
        """The kinds of its fields that hold something."""
        return {one.kind for one in self.fields if one.rows}

    @property
    def is_called_by_number(self) -> bool:
        """Whether its heading says "Compromiso 2" or the like, not just "2."."""
        return bool(self.number and self.heading and not _COUNTED.match(self.heading.text))

    @property
    def can_be_followed(self) -> bool:
        """Whether it has steps with dates, or somebody who answers for what it says."""
        steps = (row for one in self.fields if one.kind == "milestones" for row in one.rows)
        is_answered = "party" in self.kinds and bool(self.kinds & {"text", "end", "period", "milestones"})
        return is_answered or any(says_month(row.passage) for row in steps)


def find_blocks(document: Document, lines: Sequence[Line]) -> list[Block]:
    """Return the commitments that some lines hold; none where they are no plan."""
    rows, stressed = list(_list_rows(document, lines)), document.stressed
    top = [row.flat for row in rows if not row.is_blank][:_TOP]
    if not top:
        return []
    found = _cut_at_numbers(rows, _COMMITMENT, stressed)
    if any(one.can_be_followed for one in found):
        return found
    if any(map(_NO_PLAN.match, top[:2])):
        return []
    if len(found) > 1:
        return found
    for found in _try_other_cuts(rows, stressed) if _PLAN.search(" ".join(top)) else ():
        if found and 2 * sum(one.can_be_followed for one in found) >= len(found):
            return found
    return []


def _try_other_cuts(rows: Sequence[Row], stressed: Container[int]) -> Iterator[list[Block]]:
    labelled = _cut_at_labels(rows, stressed)
    if len(labelled) > 1:
        yield labelled
    for pattern in _OTHERS:
        yield _cut_at_numbers(rows, pattern, stressed)
    yield _cut_table(rows)
    yield labelled
    yield _cut_at_headings(rows, stressed, is_counted=True)
    yield _cut_at_numbers(rows, _AXIS, stressed)
    found = _cut_at_headings(rows, stressed, is_counted=False)
    # Any text may have one heading above a list with a date.
    if len(found) > 1 or any("party" in one.kinds or _PLAN.search(_fold(one.title)) for one in found):
        yield found


def _list_rows(document: Document, lines: Sequence[Line]) -> Iterator[Row]:
    """Yield the rows; a box of one cell is its lines, and a line between bars is its cells."""
    for row in rows_of(document, lines):
        text = row.text.strip()
        if row.is_table and len(row.pieces) == 1:
            yield from (Row((Passage((line,)),)) for line in row.passage.lines)
        elif row.is_table or not text.startswith("|"):
            yield row
        elif re.search(r"\w", text):
            yield Row(tuple(Passage((Line(row.first, cell.strip()),)) for cell in text.strip("|").split("|")))


def _cut_at_numbers(rows: Sequence[Row], pattern: re.Pattern[str], stressed: Container[int]) -> list[Block]:
    """Cut at "Compromiso 2. Its title"; a list of the same titles, before or after, is no more commitments."""
    openings = {at: block for at, row in enumerate(rows) if (block := _parse_opening(row, pattern))}
    blocks = _fill_blocks(rows, openings, stressed)
    told = {one.number.flat for one in blocks if one.number and one.can_be_followed}
    titles = {_fold(one.title): one for one in sorted(blocks, key=lambda one: (one.can_be_followed, len(one.rows)))}
    return [
        one
        for one in blocks
        if one.can_be_followed
        or (titles[_fold(one.title)] is one and (one.fields or not one.number or one.number.flat not in told))
        or (one.title is None and one.fields)
    ]


def _parse_opening(row: Row, pattern: re.Pattern[str]) -> Block | None:
    cells = row.filled_cells
    lead = LEAD.match(cells[0].text) if len(cells) in (1, 2) else None
    found = pattern.match(cells[0].flat, lead.end()) if lead else None
    if found is None:
        return None
    title = cells[0].cut(found.end())
    if not found["sign"].strip() and re.match(r"[a-záéíóú,;]", title.text):  # a sentence about it
        return None
    title = cells[-1] if title.is_blank and len(cells) == 2 else title
    number = cells[0].cut(*found.span("number")) if found["number"] else None
    return Block((), [], cells[0], number, None if title.is_blank else title)


def _cut_at_labels(rows: Sequence[Row], stressed: Container[int]) -> list[Block]:
    """Cut wherever the first label of a title comes again: "Nombre del compromiso: …"."""
    labels = {at: _fold(label) for at, row in enumerate(rows) if (label := _find_label(row))}
    titles = [words for words in labels.values() if words != "nombre" and classify_label(words) == "title"]
    return _fill_blocks(rows, {at: Block((), []) for at, words in labels.items() if words in titles[:1]}, stressed)


def _cut_table(rows: Sequence[Row]) -> list[Block]:
    """Cut a table that has a column of commitments, and a row for each of them or for each of their steps."""
    head = next((row for row in rows if _find_title_column(row) is not None), None)
    if head is None:
        return []
    column, below = _find_title_column(head) or 0, rows[rows.index(head) + 1 :]
    groups: dict[str, list[Row]] = {}
    title = ""
    for row in takewhile(lambda row: row.is_table or len(row.pieces) > 1, below):
        if len(row.pieces) == len(head.pieces) and row.text != head.text:
            title = _fold(row.pieces[column]) or title
            groups.setdefault(title, []).append(row)
    return [_build_table_block(head, group, column) for title, group in groups.items() if title]


def _find_title_column(row: Row) -> int | None:
    cells = row.pieces if len(row.filled_cells) > 2 else ()
    found = (at for at, cell in enumerate(cells) if classify_label(cell.text) == "title" and _fold(cell) != "nombre")
    return next(found, None)


def _build_table_block(head: Row, rows: Sequence[Row], column: int) -> Block:
    names = {at: name_column(cell.text) for at, cell in enumerate(head.pieces) if at != column}
    kinds = {at: classify_label(head.pieces[at].text) or "section" for at in names}
    of_steps = [at for at in names if names[at] and kinds[at] != "text"]
    of_steps = of_steps if any(names[at] == "text" for at in of_steps) else []
    fields = [
        Field(kinds[at], head.pieces[at], [Row((rows[0].pieces[at],))])
        for at in names
        if at not in of_steps and names[at] != "label"
    ]
    if of_steps:
        table = [Row(tuple(row.pieces[at] for at in of_steps), is_table=True) for row in (head, *rows)]
        fields.append(Field("milestones", None, table))
    number = next((rows[0].pieces[at] for at in names if names[at] == "label" and not of_steps), None)
    heading = join([head.passage, *(row.pieces[column] for row in rows)])
    return Block(rows, fields, heading, number, rows[0].pieces[column])


def _find_label(row: Row) -> Passage | None:
    cells = row.filled_cells
    if len(cells) not in (1, 2):
        return None
    return trim_heading((split_label(cells[0]) or cells)[0])


def _cut_at_headings(rows: Sequence[Row], stressed: Container[int], *, is_counted: bool) -> list[Block]:
    """Cut at the headings below which something can be followed, and at those that are numbered with them."""
    openings = {
        at: Block((), [], row.passage, _find_number(row.passage), trim_heading(row.passage))
        for at, row in enumerate(rows)
        if _may_be_title(rows, at, stressed) and (not is_counted or _find_number(row.passage))
    }
    _fill_blocks(rows, openings, stressed)
    followed = [at for at, one in openings.items() if one.can_be_followed]
    parents = {at: one.number.text.rpartition(".")[0] for at, one in openings.items() if one.number}
    shared = {parents.get(at) for at in followed}
    siblings = (
        at for at, parent in parents.items() if parent in shared and (parent or followed[0] < at < followed[-1])
    )
    return _fill_blocks(rows, {at: openings[at] for at in sorted({*followed, *siblings})}, stressed)


def _may_be_title(rows: Sequence[Row], at: int, stressed: Container[int]) -> bool:
    row, text = rows[at], rows[at].text.strip()
    if len(row.filled_cells) != 1 or len(text) > _LONGEST_TITLE or says_month(row.passage):
        return False
    label = _find_label(row)
    if label and classify_label(label.text):
        return False
    if stressed or is_heading(row, stressed):
        return is_heading(row, stressed) or (row.first in stressed and _COUNTED.match(text) is not None)
    is_apart = at == 0 or rows[at - 1].is_blank
    if _COUNTED.match(text):
        return is_apart or not (_COUNTED.match(rows[at - 1].text) or classify_label(rows[at - 1].text))
    return is_apart and text[0].isupper() and ":" not in text and text[-1] not in ".,;?"


def _find_number(heading: Passage) -> Passage | None:
    found = _COUNTED.match(heading.text)
    return heading.cut(*found.span(1)) if found else None


def _fill_blocks(rows: Sequence[Row], openings: dict[int, Block], stressed: Container[int]) -> list[Block]:
    """Give each opening its rows: until the next one, or a chapter of the document."""
    starts = list(openings)
    for start, stop in zip_longest(starts, starts[1:], fillvalue=len(rows)):
        block = openings[start]
        end = next((at for at in range(start + 1, stop) if _is_chapter(rows[at])), stop)
        block.rows = rows[start:end]
        body = list(block.rows[1 if block.heading else 0 :])
        first = next((row for row in body if not row.is_blank), None)
        if block.heading and block.title is None and first and _is_bare_title(first):
            block.title = first.passage
            body.remove(first)
        block.fields = split_fields(body, stressed)
    blocks = list(openings.values())
    if len(blocks) > 1:
        _drop_epilogue(blocks)
    return blocks


def _is_bare_title(row: Row) -> bool:
    label = _find_label(row)
    return len(row.filled_cells) == 1 and label is not None and not classify_label(label.text)


def _is_chapter(row: Row) -> bool:
    is_short = len(row.filled_cells) == 1 and len(row.text) <= _LONGEST_TITLE
    return is_short and _CHAPTER.match(trim_heading(row.passage).flat) is not None


def _drop_epilogue(blocks: Sequence[Block]) -> None:
    """Leave over what follows the last commitment under an unknown heading that no other commitment has."""
    usual = {_fold(one.label) for block in blocks[:-1] for one in block.fields}
    fields = blocks[-1].fields
    last = max((at for at, one in enumerate(fields) if one.kind in ("party", "milestones")), default=0)
    for at, one in enumerate(fields[last + 1 :], start=last + 1):
        is_alone = one.label and not (one.rows and one.rows[0].first == one.label.lines[0].number)
        if is_alone and one.label and not classify_label(one.label.text) and _fold(one.label) not in usual:
            del fields[at:]
            return


def _fold(words: Passage | None) -> str:
    return " ".join(re.findall(r"\w+", flat(trim_heading(words).text))) if words else ""
