"""The agreements of an act: "Primero. –", "ACUERDO STL/03/2023", "1." below a heading, or the rows of a table."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from itertools import pairwise

from tequio.paper.text import Line, flat
from tequio.planreader.acts.attendance import split_person
from tequio.planreader.acts.doubts import Doubts
from tequio.planreader.acts.draft import Count, Person, Remark, Resolution
from tequio.planreader.acts.figures import NUMBER, find_days, read_number
from tequio.planreader.acts.heading import read_label
from tequio.planreader.acts.missives import find_cited_letters
from tequio.planreader.acts.paragraphs import ORDINAL, Paragraph
from tequio.planreader.acts.points import Agenda
from tequio.planreader.acts.votes import find_votings
from tequio.planreader.quotes import Day, Place, Quote

_CODED = re.compile(
    rf"(?:acuerdo (?:numero |num\. |no\. ?)?(?P<a>{ORDINAL}|[a-z./-]{{0,30}}\d[\w./-]{{0,30}}?)"
    rf"|(?P<b>{ORDINAL}) acuerdo)"
    r"(?: ?[.:](?: ?[-–—])?(?: |$)| [-–—] |$| (?=se ))"
)
HEADING = re.compile(r"(?:^(?:\w+ )?|siguientes? )(?:acuerdos?|a c u e r d o s?|resolutivos)(?: [a-z ]{0,30})?\W*$")
_ANNOUNCES = re.compile(r"siguientes?(?: acuerdos?)?\W*$")
_DECIDES = re.compile(r"\bse (?:aprueba|aprobo|acuerda|acordo|autoriza|instruye|designa|ratifica|resuelve)|\baprobad")
_INFORMS = re.compile(
    r"\b(?:d(?:a|an|io|ara) (?:cuenta|a conocer|lectura)|expone|expuso|presenta|presento|informa|informo|"
    r"toma(?:n|ron)? (?:nota|conocimiento)|por (?:presentad|enterad|recibid)\w+|bienvenida)\b"
)
_ANNEX = re.compile(r"\b(?:se (?:anexa|adjunta|agrega)n?|anex[oa]s?\b(?: (?:\d{1,2}|[ivx]{1,4}|unico)\b)?)")
_DUE = re.compile(r"\b(?:a mas tardar|plazo|fecha (?:limite|compromiso|de entrega)|antes del|hasta el)\b")
_NO_END = re.compile(r"(?:a partir del?|desde el|de fecha|vencia el)(?: dia)? $")
_TERM = re.compile(rf"{NUMBER} (?:dias?(?: habiles| naturales)?|semanas?|mes(?:es)?)\b")
_RESPONSIBLE = re.compile(r"\bresponsables?: ?(.{2,160}?)(?=[.;](?: |$)| fecha|$)")
_SPEAKS = re.compile(
    r"(?:(?:dando|en|haciendo|hace|toma)(?: el)? uso de la (?:voz|palabra),?|toma la palabra) (?:al?|el|la)(?: la)? "
    r"(?P<who>.{3,200}?),? (?:quien )?(?:refi(?:ere|rio)|manif(?:iesta|esto)|senal[ao]|coment[ao]|expres[ao]|"
    r"propone|propuso|solicit[ao]|mencion[ao]|pide|pidio|indic[ao])\b"
)
_SUBSTITUTE = re.compile(r"\bse (?:tiene|acredita) (?:al?|como)(?: la)? (.{3,200}?),? (?:por|como) (?:\w+ )?suplente")
_COLUMNS = {"text": "acuerdo|compromiso|descripcion", "responsible": "responsable", "due": "fecha|plazo"}


@dataclass
class _Block:
    """The paragraphs of one agreement, and what was told before it under the same point."""

    ordinal: Count
    said: list[Paragraph]
    before: list[Paragraph] = field(default_factory=list)
    point: str = ""


def find_start(paragraphs: Sequence[Paragraph]) -> int:
    """Return the paragraph with which the agreements begin; past the last if there are none."""
    starts = (at for at, one in enumerate(paragraphs) if _is_heading(one) or _read_code(one))
    worded = (at for at, one in enumerate(paragraphs) if read_label(one.label)[0] == "word")
    return next(starts, next(worded, len(paragraphs)))


def _is_heading(paragraph: Paragraph) -> bool:
    return HEADING.search(paragraph.unmarked.flat[-200:]) is not None or "text" in _name_columns(paragraph)


def read_agreements(
    paragraphs: Sequence[Paragraph], agenda: Agenda, day: date | None, doubts: Doubts
) -> list[Resolution]:
    """Read the agreements among the paragraphs that follow the agenda."""
    listed = paragraphs[find_start(paragraphs) :]
    if any(map(_read_code, paragraphs)):
        blocks = list(_cut_at_codes(paragraphs, agenda))
    elif rows := list(_read_table(listed, agenda, day, doubts)):
        return rows
    else:
        blocks = list(_cut_at_labels(listed))
    for before, block in pairwise(blocks):
        if block.ordinal.number != before.ordinal.number + 1:
            doubts.note("agreement-gap", block.ordinal.place, before=before.ordinal.number, here=block.ordinal.number)
    if blocks and blocks[0].ordinal.number > 1 and not re.search(r"\d", blocks[0].ordinal.text):
        doubts.note("agreement-gap", blocks[0].ordinal.place, before=0, here=blocks[0].ordinal.number)
    return [_read_block(one, agenda, day, doubts) for one in blocks if any(piece.text for piece in one.said)]


def _read_code(paragraph: Paragraph) -> tuple[Quote, Paragraph] | None:
    found = _CODED.match(paragraph.flat) if paragraph.text[:1].isupper() else None
    return (paragraph.quote(*found.span(found.lastgroup or 0)), paragraph.cut_out(found.end())) if found else None


def _count_codes(codes: Sequence[str]) -> list[int]:
    """Return the figure that counts in each code: the one that changes from one to the next, and is no year."""
    figures = [[int(one) for one in re.findall(r"(?<!\d)\d{1,3}(?!\d)", code)] for code in codes]
    columns = [column for column in zip(*figures, strict=False) if len(set(column)) > 1]
    if columns:
        return list(columns[-1])
    return [own[-1] if own else read_number(flat(code)) for own, code in zip(figures, codes, strict=True)]


def _cut_at_codes(paragraphs: Sequence[Paragraph], agenda: Agenda) -> Iterator[_Block]:
    numbers = iter(_count_codes([code[0].text for code in map(_read_code, paragraphs) if code]))
    block: _Block | None = None
    before: list[Paragraph] = []
    point = ""
    for one in paragraphs:
        if code := _read_code(one):
            yield from [block] if block else []
            block = _Block(Count(code[0].text, code[0].place, number=next(numbers)), [code[1]], before, point)
            before = []
            continue
        is_first = block is not None and not any(piece.text for piece in block.said)
        heading = "" if is_first else agenda.find_heading(one)
        if heading or (_ANNOUNCES.search(one.flat[-40:]) and not is_first):
            yield from [block] if block else []
            block, point, before = None, heading or point, [] if heading else before
        (block.said if block else before).append(one)
    yield from [block] if block else []


def _cut_at_labels(paragraphs: Sequence[Paragraph]) -> Iterator[_Block]:
    """Cut at the labels of the first one's kind; a list inside an agreement, which begins again, stays in it."""
    blocks: list[_Block] = []
    top, inner = "", 0
    for one in paragraphs[bool(paragraphs) and _is_heading(paragraphs[0]) :]:
        style, number = read_label(one.label)
        top = top or (style if one.unmarked is not one else "")
        last = blocks[-1].ordinal.number if blocks else 0
        if one.unmarked is not one and style == top:
            is_inner = number == inner + 1 and number <= last and (inner > 0 or last > 1)
            inner = number if is_inner else 0
            if not is_inner:
                label = Count(one.label.strip(" .:)-–—"), one.quote(0, 1).place, number=number or last + 1)
                blocks.append(_Block(label, [one.unmarked]))
                continue
        if blocks:
            blocks[-1].said.append(one)
    return iter(blocks)


def _name_columns(row: Paragraph) -> dict[str, int]:
    cells = [flat(cell) for cell in row.cells]
    found = {name: at for name, words in _COLUMNS.items() for at, cell in enumerate(cells) if re.match(words, cell)}
    return found if len(found) > 1 else {}


def _read_table(rows: Sequence[Paragraph], agenda: Agenda, day: date | None, doubts: Doubts) -> Iterator[Resolution]:
    columns = next((found for row in rows[:2] if "text" in (found := _name_columns(row))), {})
    filled = (row for row in rows if columns and len(row.cells) > max(1, columns["text"]) and not _name_columns(row))
    for at, row in enumerate(filled, 1):
        edges = [-1, *(found.start() for found in re.finditer("\t", row.text)), len(row.text)]
        cells = {name: row.cut_out(edges[n] + 1, edges[n + 1]) for name, n in columns.items() if n + 1 < len(edges)}
        read = _read_block(_Block(Count(str(at), row.place, number=at), [cells["text"]]), agenda, day, doubts)
        due = _read_due(cells["due"], day, doubts) if "due" in cells else None
        if due is None and "due" in cells and cells["due"].text:
            doubts.note("due-in-words", row.place, said=cells["due"].quote().text)
        who = cells["responsible"].quote() if "responsible" in cells else None
        yield replace(read, due=due or read.due, responsible=who if who and who.text else None)


def _read_block(block: _Block, agenda: Agenda, day: date | None, doubts: Doubts) -> Resolution:
    said = [one for one in block.said if one.text.strip()] or block.said
    place = Place(block.ordinal.place.first, said[-1].place.last)
    words = " ".join(one.flat for one in said)
    votings = find_votings(said, doubts) or find_votings(block.before[-1:], doubts)
    counts = {one.in_favour for one in votings if one.in_favour}
    if len(counts) > 1 or len({one.way == "rejected" or bool(one.against or one.abstaining) for one in votings}) > 1:
        doubts.note("votes-several", votings[-1].place)
    is_decision = bool(votings or _DECIDES.search(words) or not _INFORMS.search(words))
    if is_decision and not votings:
        doubts.note("vote-unsaid", block.ordinal.place)
    sentences = [sentence for one in said for sentence in one.sentences]
    terms = (one.cut_out(found.start()) for one in sentences if (found := _DUE.search(one.flat)))
    return Resolution(
        ordinal=block.ordinal,
        text=Quote("\n\n".join(one.quote().text for one in said), place),
        is_decision=is_decision,
        voting=max(reversed(votings), key=lambda one: one.in_favour is not None, default=None),
        point=_choose_point(block, words, agenda, doubts),
        letters=tuple(letter for one in said for letter in find_cited_letters(one)),
        annexes=tuple(one.quote() for one in sentences if _ANNEX.search(one.flat)),
        due=next(filter(None, (_read_due(one, day, doubts) for one in terms)), None),
        responsible=next((one.quote(*it.span(1)) for one in said if (it := _RESPONSIBLE.search(one.flat))), None),
        interventions=tuple(filter(None, map(_read_remark, (*block.before, *said)))),
        substitutes=tuple(filter(None, map(_read_substitute, said))),
    )


def _choose_point(block: _Block, words: str, agenda: Agenda, doubts: Doubts) -> str:
    cited = next(filter(None, (agenda.find_cited(one, doubts) for one in block.said)), block.point)
    if cited or not agenda.points:
        return cited
    if guessed := agenda.guess(words):
        doubts.note("point-guessed", block.ordinal.place, point=agenda.name_point(guessed))
    else:
        doubts.note("point-missing", block.ordinal.place)
    return guessed


def _read_due(words: Paragraph, day: date | None, doubts: Doubts) -> Day | None:
    days = find_days(words, doubts, day.year if day else None)
    ends = [one for one in days if not _NO_END.search(flat(words.text.partition(one.text)[0]))]
    due = ends[0] if ends else None
    for other in ends[1:]:
        doubts.note("several", other.place, said=other.text)
    if due and due.on and day and due.on < day:
        # In October, "el 15 de enero" is the next one.
        later = next(find_days(Paragraph((Line(due.place.first, due.text),)), Doubts(), day.year + 1), due)
        doubts.note("due-early" if later.on == due.on else "due-next-year", due.place, said=due.text)
        due = replace(due, on=later.on)
    if due is None and (term := _TERM.search(words.flat)):
        said = words.quote(*term.span())
        doubts.note("due-in-words", said.place, said=said.text)
    return due


def _read_remark(paragraph: Paragraph) -> Remark | None:
    if not (found := _SPEAKS.search(paragraph.flat)):
        return None
    words = paragraph.quote(found.start())
    return Remark(words.text, words.place, speaker=paragraph.quote(*found.span("who")).text)


def _read_substitute(paragraph: Paragraph) -> Person | None:
    """Return whom a paragraph takes as a substitute, with the post that it gives her elsewhere."""
    if not (found := _SUBSTITUTE.search(paragraph.flat)):
        return None
    words = paragraph.quote(*found.span(1))
    name, title = split_person(words.text)
    posted = re.search(rf"{re.escape(name)}, ([^.;]{{3,200}})", paragraph.text) if name and not title else None
    return Person(name, posted[1] if posted else title, words.place)
