"""From the fields of a document that fits no official form to plain commitments."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace

from tequio.paper.text import Document, Passage, flat, join
from tequio.planreader.columns import name_column
from tequio.planreader.dates import is_date, read_time
from tequio.planreader.draft import (
    Coded,
    Contact,
    DraftCommitment,
    DraftGroup,
    DraftParty,
    DraftResponsible,
    DraftSection,
    Place,
    Quote,
)
from tequio.planreader.letters import split_letter
from tequio.planreader.matrix.people import Mask, parse_parties
from tequio.planreader.matrix.values import parse_status
from tequio.planreader.notes import Notes, bullets, is_not_applicable
from tequio.planreader.prose.fields import Field
from tequio.planreader.prose.labels import find_words, trim_heading
from tequio.planreader.prose.outline import Block, find_blocks
from tequio.planreader.responsible import responsible
from tequio.planreader.schedule import read_milestones
from tequio.planreader.sections import find_forms
from tequio.planreader.tree import leaves, rewrite

TEMPLATE = "plain"
# With this part of an official form's fields a document is that form; one commitment without a number, with less.
_OFFICIAL, _OFFICIAL_ALONE = 0.45, 0.25  # the Partnership's template of 2022 has 10 of the 21
_LIST_TITLE = re.compile(r"(?:nuestros |los |lista de )?compromisos\b")
_LEGAL_FORM = re.compile(r"\b(?:A\. ?C|S\. ?[AC]|I\. ?A\. ?P)\b")


def is_plain(document: Document, official: float) -> bool:
    """Say whether a document is a plan that fits no official form; `official` is the best score among those."""
    if official >= _OFFICIAL or document.kind in ("xlsx", "ods"):
        return False
    lines = split_letter(document.lines)[0]
    blocks = find_blocks(document, lines)
    if official < _OFFICIAL_ALONE or not blocks:
        return bool(blocks)
    forms = list(find_forms(document, lines))
    if len(forms) == 1 and any(one.name == "title" for one in forms[0].sections):
        # A bare number may be a field's or a list's, and a field may stand twice.
        return sum(one.can_be_followed for one in blocks) > 1 or any(one.is_called_by_number for one in blocks)
    return len(blocks) > 1 or bool(blocks[0].number)


def read(document: Document) -> Iterator[tuple[DraftCommitment, Notes]]:
    """Read every commitment; whom one of them names is hidden in the public words of all."""
    lines, around = split_letter(document.lines)
    readers = [_read_block(block) for block in find_blocks(document, lines)]
    mask = Mask(name for one in readers for name in one.persons)
    for one in readers:
        one.notes.heading(*(around if one is readers[0] else ()))
        first, *others = _split_list(_hide_persons(one.draft, mask, one.notes))
        yield first, one.notes
        yield from ((draft, Notes()) for draft in others)


def _split_list(draft: DraftCommitment) -> list[DraftCommitment]:
    """Below "Nuestros compromisos" each item of a list is a commitment, and no milestone."""
    is_list = not draft.number and draft.title and _LIST_TITLE.match(flat(draft.title.text))
    items = [
        DraftCommitment(
            template=TEMPLATE,
            place=one.place,
            title=one.text,
            start=one.start,
            end=one.end,
            status=one.status,
            number=one.label and replace(one.label, text=one.label.text.strip(".)- ")),
            parties=tuple(map(_build_party, one.responsible)) or draft.parties,
        )
        for one in (draft.milestones if is_list else ())
    ]
    return items or [draft]


def _build_party(one: DraftResponsible) -> DraftParty:
    return DraftParty("government", one.agency, one.unit, None, next(iter(one.people), None), None, one.place)


def _read_block(block: Block) -> _Reader:
    place = Place(block.rows[0].first, block.rows[-1].passage.lines[-1].number)
    notes = Notes()
    notes.heading(*(block.heading.lines if block.heading else ()))
    title = _read_title(block.title, notes)
    reader = _Reader(
        DraftCommitment(template=TEMPLATE, place=place, number=notes.words(block.number), title=title), notes
    )
    for one in sorted(block.fields, key=lambda one: one.kind == "milestones"):  # these need the commitment's dates
        reader.add_field(one)
    reader.draft = replace(reader.draft, title=reader.draft.title or notes.words(block.heading))
    if said := reader.paragraphs:
        text = Quote("\n\n".join(one.text for one in said), Place(said[0].place.first, said[-1].place.last))
        reader.draft = replace(reader.draft, text=text)
    unasked = {"means-missing", "means-kind-unknown", *(["responsible-missing"] if reader.draft.parties else [])}
    notes.findings = [one for one in notes.findings if one.code not in unasked]
    return reader


def _read_title(title: Passage | None, notes: Notes) -> Quote | None:
    said = notes.words(title)
    return replace(said, text=said.text.strip(" *#.")) if said else None


@dataclass
class _Reader:
    """A draft as far as it was read, and the persons that it names."""

    draft: DraftCommitment
    notes: Notes
    persons: list[str] = field(default_factory=list)
    has_promise: bool = False
    paragraphs: list[Quote] = field(default_factory=list)

    def add_field(self, one: Field) -> None:
        """Read a field as what its label says, or else as a section; what is private is left over."""
        value = one.value
        if value is None:
            return
        is_name = one.label and trim_heading(one.label).flat == "nombre" and self.draft.title
        if one.kind == "private" or is_name:
            self.persons += parse_parties(value.text.replace(" · ", ";"), is_wary=True).persons
            return
        self.notes.heading(*filter(None, [one.label]))
        if is_not_applicable(value):
            self.notes.heading(value)
        elif one.kind == "party":
            self._add_parties(one, value)
        elif not self._add_known(one, value) and one.label:
            heading, text = self.notes.words(trim_heading(one.label)), self.notes.prose(value)
            added = (DraftSection(heading, text),) if heading and text else ()
            self.draft = replace(self.draft, sections=self.draft.sections + added)

    def _add_known(self, one: Field, value: Passage) -> bool:
        before, said = self.draft, self.notes.prose(value)
        if one.kind == "title" and before.title is None:
            self.draft = replace(before, title=_read_title(value, self.notes))
        elif one.kind in ("title", "text") and said and not (one.label and self.has_promise):
            self.has_promise |= one.label is not None
            self.paragraphs.append(said)
            return True
        elif one.kind == "milestones":
            self._add_milestones(one)
        elif one.kind in ("start", "end", "period") and is_date(value):
            self._add_dates(one.kind, value)
        elif one.kind == "status" and said and (code := parse_status(said.text)):
            self.draft = replace(before, status=Coded(said.text, said.place, code=code))
            return False  # with milestones it would be nowhere: it is a section too
        return self.draft is not before

    def _add_dates(self, kind: str, value: Passage) -> None:
        """One day or month alone is a deadline, unless its label says that it is the start."""
        start, end = read_time(value, self.notes)
        if kind == "start" and start and start.on and not self.draft.start:
            self.draft = replace(self.draft, start=start)
        elif kind != "start" and end and end.on and not self.draft.end:
            is_span = kind == "period" and start and start.on != end.on
            self.draft = replace(self.draft, start=start if is_span else self.draft.start, end=end)

    def _add_parties(self, one: Field, value: Passage) -> None:
        columns = [name_column(cell.text) for cell in one.rows[0].pieces]
        if len(columns) > 1 and "responsible" in columns:
            at = columns.index("responsible")
            self.persons += parse_parties(value.text.replace(" · ", ";"), is_wary=True).persons
            cells = [row.pieces[at] for row in one.rows[1:] if at < len(row.pieces)]
        elif len(one.rows) > 1:
            cells = [piece.cut(find_words(piece)) for piece in bullets(value)]
        else:
            cells = [join(one.rows[0].pieces)]
        found = self._drop_persons(party for cell in cells for party in responsible(cell, self.notes))
        self.draft = replace(self.draft, parties=(*self.draft.parties, *map(_build_party, found)))

    def _add_milestones(self, one: Field) -> None:
        found, _comments = read_milestones(one.rows, self.notes, self.draft.start, self.draft.end)
        if any(each.milestones for each in found):
            cleaned = (replace(each, groups=tuple(map(self._clean_group, each.groups))) for each in found)
            self.draft = replace(self.draft, objectives=(*self.draft.objectives, *cleaned))

    def _clean_group(self, group: DraftGroup) -> DraftGroup:
        steps = (replace(one, responsible=self._drop_persons(one.responsible)) for one in group.milestones)
        return replace(group, milestones=tuple(steps))

    def _drop_persons(self, parties: Iterable[DraftResponsible]) -> tuple[DraftResponsible, ...]:
        """Return the parties that name an institution or a post; a person alone is left over."""
        kept = []
        for party in parties:
            self.persons += [one.text for one in leaves(party) if isinstance(one, Contact) and one.kind == "name"]
            names = [one for one in (party.agency, party.unit) if one and self._is_public(one)]
            names = names or [one.post for one in party.people[:1] if one.post]
            several = parse_parties(names[0].text, is_wary=False).institutions if len(names) == 1 else []
            if len(several) > 1 and not party.people:  # "Tesorería y Contraloría Municipal"
                kept += [replace(party, agency=Quote(one, names[0].place, names[0].text)) for one in several]
            elif names:
                kept.append(replace(party, agency=names[0], unit=names[1] if names[1:] else None))
        return tuple(kept)

    def _is_public(self, name: Quote) -> bool:
        named = parse_parties(name.text, is_wary=not _LEGAL_FORM.search(name.text))
        self.persons += named.persons
        return bool(named.institutions or named.posts)


def _hide_persons(draft: DraftCommitment, mask: Mask, notes: Notes) -> DraftCommitment:
    def hide(said: Quote) -> Quote:
        if isinstance(said, Contact) or (mask.apply(said.text), mask.apply(said.raw)) == (said.text, said.raw):
            return said
        notes.headings.append(said)  # private: so the line is accounted for
        notes.doubt("contact-in-text", said.place)
        return replace(said, text=mask.apply(said.text), raw=mask.apply(said.raw))

    return rewrite(draft, hide)
