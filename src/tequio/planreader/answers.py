"""Answers that stand below a row of headings: one row of them, or a list with one commitment in each row."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise, takewhile

from tequio.paper.text import Line, Passage, join
from tequio.planreader import lexicon
from tequio.planreader.columns import name_column, read_heading
from tequio.planreader.dates import is_date
from tequio.planreader.headings import LISTS, first_cell, names_field
from tequio.planreader.persons import is_person
from tequio.planreader.rows import Row
from tequio.tables.reading.quantities import is_quantity

_PROMISES = ("title", "text")
_SEVERAL = 3
_ASKS = re.compile(r"\s*(?:campo|concepto|rubro|pregunta|apartado|elemento)s?\s*")
_REMARKS = re.compile(r"\s*(?:instrucci|indicaci|guia|ayuda|ejemplo|observaci|comentario|notas?\b|revisi)")
_WORDS = re.compile(r"\s*(?![(\s]).{0,9}[\w$]\w")
_REVIEW = re.compile(r"\s*(?:ok\b|pendiente|falta|ojo\b|(?:por )?(?:revis|valid|confirm|verific)a(?:r|d[oa])\b)")
_OF_SEVERAL = LISTS | {"policy_areas", "thematic_areas", "period", "resources_assured"}

Cells = Mapping[int, Passage]


@dataclass
class _Record:
    """A commitment of a list: the line where it begins, the titles above it, and its rows."""

    first: int = 0
    titles: list[Row] = field(default_factory=list)
    rows: list[Cells] = field(default_factory=list)


def without_remarks(rows: Iterable[Row]) -> Iterator[Row]:
    """Leave over the columns that explain or review a form: Campo | Instrucciones | Respuesta | Observaciones."""
    apart: set[int] = set()
    for row in rows:
        cells = row.by_column({}) if row.is_table else {}
        if len(row.filled_cells) >= _SEVERAL and any(_ASKS.fullmatch(cell.flat) for cell in cells.values()):
            apart = {at for at, cell in cells.items() if _REMARKS.match(cell.flat)}
        elif apart and (not cells or sum(bool(read_heading(cell.text)) for cell in row.pieces) >= _SEVERAL):
            apart = set()
        kept = {id(cell) for at, cell in cells.items() if at not in apart}
        yield (
            replace(row, pieces=tuple(one if id(one) in kept else one.cut(0, 0) for one in row.pieces))
            if apart
            else row
        )


def without_margin_notes(rows: Sequence[Row]) -> list[Row]:
    """Leave over remarks in a column without a title: the third of a form that answers its fields in the second."""
    thirds: dict[int, int] = {}
    pairs, is_sure = 0, False
    for at, row in enumerate(rows):
        place = first_cell(row)[0]
        name = names_field(row.pieces[place]) if row.is_table and place >= 0 else ""
        beside = row.pieces[place + 1 :] if row.is_table and place >= 0 else ()
        pairs += bool(name and beside and _WORDS.match(beside[0].text))
        if len(beside) == 2 and _may_be_remark(*beside) and (name or _is_reviewed(*beside)):
            thirds[at] = place + 2
            is_said = not beside[0].is_blank and (name not in _OF_SEVERAL or ";" in beside[0].text)
            is_sure = is_sure or is_said or _REVIEW.match(beside[1].flat) is not None
    found = list(rows)
    for at, third in thirds.items() if is_sure and pairs >= _SEVERAL else ():
        found[at] = replace(rows[at], pieces=rows[at].pieces[:third])
    return found


def _is_reviewed(answer: Passage, third: Passage) -> bool:
    """Say whether a row of no known field ends in a reviewer's words, and not in the status of a milestone."""
    return not is_date(answer) and " " in third.text and _REVIEW.match(third.flat) is not None


def _may_be_remark(answer: Passage, third: Passage) -> bool:
    """Say whether a cell is no part of the answer before it, as a date, a person or the title of a column is."""
    if not _WORDS.match(third.text) or not (answer.is_blank or _WORDS.match(answer.text)):
        return False
    is_party = is_person(third.text) or lexicon.ORGANISATION.match(third.flat) or "@" in third.text
    return not (is_party or is_date(third) or name_column(third.text) or name_column(answer.text) not in ("", "label"))


def without_chapters(rows: Sequence[Row]) -> list[Row]:
    """Leave over a first cell that only groups the fields beside it: Datos generales | Título | Agua."""
    found = list(rows)
    for at, (row, below) in enumerate(pairwise(rows)):
        if row.is_table and len(row.filled_cells) == len(below.pieces) == _SEVERAL and below.pieces[0].is_blank:
            fields = {names_field(row.pieces[1]), names_field(below.pieces[1])} - {""}
            if len(fields) > 1 and first_cell(row) == (0, None) and names_field(row.pieces[0]) not in LISTS:
                found[at] = replace(row, pieces=(row.pieces[0].cut(0, 0), *row.pieces[1:]))
    return found


def put_beside(rows: Sequence[Row]) -> list[Row]:
    """Put each answer beside its heading, as a form has it: Título | Periodo, and below Agua | 2031."""
    found: list[Row] = []
    at, is_below_list = 0, False
    while at < len(rows):
        titles = rows[at].by_column({}) if len(rows[at].filled_cells) > 1 and rows[at].is_table else {}
        names = {column: names_field(cell) for column, cell in titles.items()}
        answers = [] if _titles_steps(titles, names) else _find_answers(rows, at, names)
        if len(answers) == 1 and all(names.values()):
            found += [Row(pair, is_table=True) for pair in zip(rows[at].pieces, answers[0].pieces, strict=False)]
        elif answers:
            found += _list_records(titles, names, answers)
        else:
            found.append(replace(rows[at], is_opening=True) if is_below_list else rows[at])
        is_below_list = len(answers) > 1
        at += 1 + len(answers)
    return found


def _titles_steps(titles: Cells, names: Mapping[int, str]) -> bool:
    """Say whether "Descripción" is that of milestones: no title beside it asks for what only a commitment has."""
    fields = [name_column(cell.text) for at, cell in titles.items() if names[at]]
    return all(fields) and "text" in fields and not any("del compromiso" in cell.flat for cell in titles.values())


def _find_answers(rows: Sequence[Row], at: int, names: Mapping[int, str]) -> list[Row]:
    """Return the rows that answer these headings: one below a row of fields, each below a list of commitments."""
    named = [name for name in names.values() if name]
    if len(named) < 2:
        return []
    below = list(takewhile(lambda row: row.is_table and not _is_heading(row), rows[at + 1 :]))
    while below and len(below[-1].filled_cells) < 2:
        below.pop()
    if _is_list(names) or len(below) != 1:
        return below if _is_list(names) else []
    is_form = len(set(named)) == len(names) and "milestones" not in named
    is_answered = len(rows[at].pieces) == len(below[0].pieces) and not any(map(names_field, below[0].pieces))
    return below if is_form and is_answered else []


def _is_heading(row: Row) -> bool:
    return sum(bool(names_field(cell)) for cell in row.pieces) > 1


def _is_list(names: Mapping[int, str]) -> bool:
    """Say whether each row below is a commitment: what it promises stands before its milestones, if it has any."""
    known = [name for name in names.values() if name]
    before = list(takewhile(lambda name: name != "milestones", known))
    return len(set(known)) >= _SEVERAL and not set(before).isdisjoint(_PROMISES)


def _list_records(titles: Cells, names: Mapping[int, str], answers: Sequence[Row]) -> Iterator[Row]:
    """Yield each commitment of a list as a form; what several rows say of one of them are its milestones."""
    promised = [column for column, name in names.items() if name in _PROMISES]
    steps = (at for at, title in titles.items() if at > promised[0] and name_column(title.text) == "text")
    first_step = next((at for at in steps if names[at] not in _PROMISES), max(titles) + 1)
    for number, record in enumerate(_split_records(answers, promised, titles)):
        line = record.first if number else 0
        headings = {at: _write_heading(title, line) for at, title in titles.items()}
        form = _write_form(headings, record.rows, first_step if len(record.rows) > 1 else max(titles) + 1)
        first, *more = *record.titles, *form
        yield from (replace(first, is_opening=True), *more)


def _split_records(answers: Sequence[Row], promised: Sequence[int], titles: Cells) -> Iterator[_Record]:
    """Yield each commitment with its rows: the next begins where another one is promised."""
    record = _Record()
    cells: Cells = {}
    for row in answers:
        own = {at for at, cell in row.by_column({}).items() if not cell.is_blank}
        is_title = len(row.filled_cells) < 2 and min(own, default=0) <= promised[0]
        if record.rows and (is_title or not own.isdisjoint(promised)):
            yield record
            record = _Record()
            # A budget that is merged over several commitments is not that of each.
            cells = {
                at: cell
                for at, cell in cells.items()
                if at not in titles or not is_quantity(cell.text, titles[at].text, is_first=at == 0)
            }
        if is_title:
            record.titles.append(row)
            continue
        cells = row.by_column(cells)
        record.rows.append(cells)
        record.first = record.first or row.first
    yield record


def _write_form(titles: Cells, record: Sequence[Cells], first_step: int) -> Iterator[Row]:
    """Yield the fields of a commitment, and the table of its milestones: the columns from the first step."""
    for at, title in titles.items():
        said = {id(cells[at]): cells[at] for cells in record if at in cells and not cells[at].is_blank}
        if at < first_step and said:
            yield Row((title, join(said.values())), is_table=True)
    if first_step in titles:
        blank = Passage((Line(titles[first_step].lines[0].number, ""),))
        for cells in (titles, *record):
            yield Row(tuple(cells.get(at, blank) for at in titles if at >= first_step), is_table=True)


def _write_heading(title: Passage, number: int) -> Passage:
    """Return the title of a column as a form has it: with a colon and, from the second on, in the commitment's line."""
    text = " ".join(line.text.strip() for line in title.lines).rstrip(" :")
    return Passage((Line(number or title.lines[0].number, f"{text}:" if text else ""),))
