"""Parties told label by label, in lines or in cells: "Dependencia: … Enlace: … Cargo: … Correo: …"."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from tequio.paper.text import Passage
from tequio.planreader import lexicon
from tequio.planreader.columns import read_heading
from tequio.planreader.draft import DraftParty, DraftPerson
from tequio.planreader.notes import Notes
from tequio.planreader.parties import name_party_column, read_party_row, table
from tequio.planreader.persons import is_person
from tequio.planreader.rows import Row


def name_party_label(text: str) -> str:
    """Return what a cell, or a line up to its colon, asks of a party: "post", "email" and so on."""
    name = name_party_column(text.partition(":")[0].strip(" *_·•-"))
    return "" if name == "other" else name


def read_labelled(rows: Sequence[Row], section: str, notes: Notes) -> tuple[DraftParty, ...]:
    """Read the parties; the next begins where a label comes again. Nothing where they are told otherwise."""
    labels = Notes()
    pairs = [pair for row in rows for pair in _split_pairs(row, labels)]
    if not labels.headings or any(map(_has_columns, rows)):
        return ()
    if any(name and name_party_label(value.text) for name, value in pairs):
        return ()
    found: list[dict[str, Passage]] = [{}]
    for label, value in pairs:
        name = _name_responsible(value) if label == "contact" else label
        if name == "institution" and "" in found[-1] and _name_responsible(found[-1][""]) not in found[-1]:
            found[-1] = {key or _name_responsible(said): said for key, said in found[-1].items()}
        if name in found[-1] or (not name and found[-1]):
            is_colleague = name == "contact" and next(iter(found[-1])) == "institution"
            found.append({"institution": found[-1]["institution"]} if is_colleague else {})
        found[-1][name] = value
    notes.headings += labels.headings
    return tuple(party for row in found for party in _read_values(row, section, notes))


def _has_columns(row: Row) -> bool:
    cells = row.filled_cells
    if len(cells) < 2 or ":" in row.text:
        return False
    return len(cells) > 2 or len(read_heading(cells[1].text).split()) == 1


def _read_values(row: dict[str, Passage], section: str, notes: Notes) -> list[DraftParty]:
    """Read what has no label as a list of parties; the labels below it tell more of the last one."""
    listed = table([row[""]], section, notes) if "" in row else ()
    told = read_party_row({name: value for name, value in row.items() if name}, section, notes)
    if not listed or not told or told[0].institution:
        return [*listed, *told]
    last, more = listed[-1], told[0]
    people = [person for person in (more.person, last.person) if person]
    post = next((person.post for person in people if person.post), None)
    contacts = tuple(each for person in reversed(people) for each in person.contacts)
    person = DraftPerson(post, contacts, last.institution) if people else None
    return [*listed[:-1], replace(last, unit=last.unit or more.unit, level=more.level, role=more.role, person=person)]


def _name_responsible(value: Passage) -> str:
    """Say whether whoever is "responsible" is a unit, an institution or, when in doubt, a person."""
    words = value.flat.strip()
    if not lexicon.ORGANISATION.match(words) or (lexicon.POST.match(words) and "secretaría" not in value.text.lower()):
        return "contact"
    return "unit" if lexicon.UNIT.match(words) else "institution"


def _split_pairs(row: Row, labels: Notes) -> Iterator[tuple[str, Passage]]:
    """Yield each value of a row with what its label says; the value of an unknown label is left over."""
    waiting: Passage | None = None
    for piece in (Passage((line,)) for cell in row.pieces for line in cell.lines if not line.is_blank):
        before, colon, after = piece.text.partition(":")
        is_party = lexicon.ORGANISATION.match(piece.flat.strip()) and not name_party_label(before)
        if (is_party and is_person(after)) or "," in before or before.count("(") > before.count(")"):
            colon = ""
        is_label = bool(colon) or (waiting is None and bool(name_party_label(before)))
        if is_label and not after.strip(" *_"):
            waiting = piece
            continue
        label = piece.cut(0, len(before)) if colon else waiting
        waiting = None
        if label is None:
            yield "", piece
        elif name := name_party_label(label.text):
            labels.heading(label)
            yield name, piece.cut(len(piece.text) - len(after.lstrip("*_"))) if colon else piece
