"""Parties told label by label, in lines or in cells: "Dependencia: … Enlace: … Cargo: … Correo: …"."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tequio.paper.text import Passage
from tequio.planreader import lexicon
from tequio.planreader.draft import DraftParty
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
    if not labels.headings or any(name and name_party_label(value.text) for name, value in pairs):
        return ()
    found: list[dict[str, Passage]] = [{}]
    for label, value in pairs:
        name = _name_value(label, value)
        if name in found[-1]:
            is_colleague = name == "contact" and next(iter(found[-1])) == "institution"
            found.append({"institution": found[-1]["institution"]} if is_colleague else {})
        found[-1][name] = value
    notes.headings += labels.headings
    return tuple(party for row in found for party in _read_values(row, section, notes))


def _read_values(row: dict[str, Passage], section: str, notes: Notes) -> Iterator[DraftParty]:
    """Read one party and, before it, those that are only listed with its institution."""
    named = row.get("institution")
    if named and (end := named.text.rstrip("; ").rfind(";")) > 0:
        yield from table([named.cut(0, end)], section, notes)
        row = row | {"institution": named.cut(end + 1)}
    yield from (
        table([row["institution"]], section, notes) if named and len(row) == 1 else read_party_row(row, section, notes)
    )


def _name_value(label: str, value: Passage) -> str:
    """Say what a value is: whoever is "responsible" may be a person, a unit or an institution."""
    if not label:
        return "contact" if is_person(value.text) else "institution"
    if label == "contact" and lexicon.ORGANISATION.match(value.flat.strip()):
        return "unit" if lexicon.UNIT.match(value.flat.strip()) else "institution"
    return label


def _split_pairs(row: Row, labels: Notes) -> Iterator[tuple[str, Passage]]:
    """Yield each value of a row with what its label says; the value of an unknown label is left over."""
    waiting: Passage | None = None
    for piece in (Passage((line,)) for cell in row.pieces for line in cell.lines if not line.is_blank):
        before, colon, after = piece.text.partition(":")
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
