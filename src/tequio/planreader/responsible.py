"""The ordered list of agencies and people in a milestone's cell."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import pairwise, zip_longest

from tequio.paper.text import Passage, flat, join
from tequio.planreader import lexicon
from tequio.planreader.contacts import EMAIL, PHONE, PLACEHOLDER, contact, withheld_kind
from tequio.planreader.draft import Contact, DraftPerson, DraftResponsible, Quote
from tequio.planreader.notes import Notes, place_of
from tequio.planreader.persons import end_before_person, find_named, find_person, is_person
from tequio.tables.mexico.names import SOME, likelihood

_ENTRY = re.compile(r"^[^\S\n]*(\d{1,2})\s?[.)][^\S\n]*(?=\D)", re.MULTILINE)
# Between two parties without numbers: a blank line, a semicolon, or the name of another institution after a break.
_GAP = re.compile(
    r"\n[^\S\n]{0,40}\n|;|\n(?=\s{0,9}(?:Secretaría|Instituto|Universidad|Ayuntamiento|Municipio|Archivo|Comisión|Consejo|"
    r"Contraloría|Congreso|Fiscalía|Tribunal|Colegio|Fundación|Asociación|Colectivo|Organismo|Agencia|Alcaldía|Comité)\b)"
    r"|\s/\s|,\s(?=(?:Secretaría|Universidad|Ayuntamiento|Archivo General|Congreso|Fiscalía)\b)"
    r"|\s[ye]\s(?:(?:la|el)\s)?(?=(?:Secretaría|Instituto|Universidad|Ayuntamiento|Archivo General|Congreso)\b)"
)
_PIECE = re.compile(r"[^,\n(]+")
_ACRONYM = re.compile(r"[A-ZÁÉÍÓÚÑ][^\sa-z]+(?: Estatal| Municipal| Nacional)?")
_CLOSING = " .,;("
_INITIALS = re.compile(r"[A-Z]\. ?[A-Z]\.$")  # the full stop of "A.C." is a part of the name
# What may follow the comma of an organisation's own name.
_FORM = r"(?!(?:a\. ?c|s\. ?c|i\. ?a\. ?p|s\. ?a)\b)"


def responsible(cell: Passage, notes: Notes) -> tuple[DraftResponsible, ...]:
    """Read the parties in order, each with the number that is displayed."""
    found = [_read_party(entry, notes.words(label), notes) for label, entry in _split_entries(cell, notes)]
    labels = [entry.label.text.strip(" .)") for entry in found if entry.label]
    if labels and labels[0] != "1":
        notes.doubt("numbering-offset", cell, first=labels[0])
    return tuple(found)


def names_somebody(cell: Passage) -> bool:
    """Tell a list of parties from other cells: it is numbered, or has people's data."""
    return any(each.search(cell.text) for each in (_ENTRY, PLACEHOLDER, EMAIL))


def _split_entries(cell: Passage, notes: Notes) -> Iterator[tuple[Passage | None, Passage]]:
    marks = list(_ENTRY.finditer(cell.text))
    unnumbered = cell.cut(0, marks[0].start()) if marks else cell
    start = 0
    for gap in [*_GAP.finditer(unnumbered.text), None]:
        if gap and gap[0][0] == "," and _begins_party(unnumbered.cut(start, gap.start())):
            continue
        if gap and "/" in gap[0] and _tells_of_person(unnumbered.text[gap.end() :]):
            continue
        entry = unnumbered.cut(start, gap.start() if gap else None)
        if not entry.is_blank:
            yield None, entry.strip()
        if gap:
            notes.heading(unnumbered.cut(*gap.span()))
            start = gap.end()
    for mark, after in zip_longest(marks, marks[1:]):
        entry = cell.cut(mark.end(), after.start() if after else None)
        yield cell.cut(mark.start(), mark.end()), entry.strip()


def _tells_of_person(text: str) -> bool:
    words = text.partition("/")[0]
    return is_person(words) or _is_post(words) or EMAIL.match(words) is not None


def _begins_party(piece: Passage) -> bool:
    """Say whether the institution comes after a comma: "Dirección de Datos, Secretaría del Agua" is one party."""
    return lexicon.UNIT.match(piece.flat.strip()) is not None or is_person(piece.text)


def _read_party(entry: Passage, label: Quote | None, notes: Notes) -> DraftResponsible:
    start = _start_of_agency(entry)
    end = start + _end_of_agency(entry.cut(start))
    agency, unit = _agency_and_unit(entry.cut(start, end), notes)
    people = _read_people(join([entry.cut(0, start), entry.cut(end)]), agency, notes)
    place = place_of(entry) if not entry.is_blank or label is None else label.place
    return DraftResponsible(agency, unit, people, place, label=label)


def _start_of_agency(entry: Passage) -> int:
    """Return where the agency begins: behind the person, where she is named first."""
    pieces = list(_PIECE.finditer(entry.text))
    if not pieces or not is_person(pieces[0][0]):
        return 0
    return next((piece.start() for before, piece in pairwise(pieces) if _follows_person(before[0], piece)), 0)


def _follows_person(before: str, piece: re.Match[str]) -> bool:
    """Say whether words behind a person name her agency: by themselves, or as a name in brackets or behind her post."""
    words = piece[0].strip(" .)")
    if not re.match(_FORM, flat(piece.string[piece.end() :]).lstrip(", ")):
        return True
    if _is_post(words) or is_person(words):
        return False
    is_placed = _is_post(before) or piece.string[piece.start() - 1] == "("
    is_name = (
        " " in words
        and re.sub(r" (?:y|del?)\b", "", words).istitle()
        and words.replace(" ", "").isalpha()
        and likelihood(words) < SOME
    )
    return _is_agency(words) or (is_placed and is_name)


def _is_post(text: str) -> bool:
    return lexicon.POST.match(flat(text).strip()) is not None and "Secretaría" not in text


def _end_of_agency(entry: Passage) -> int:
    """Return where the agency ends and its people begin; when in doubt words are a person's, which is private."""
    line_end = entry.text.find("\n")
    line_end = len(entry.text) if line_end < 0 else line_end
    if person := find_named(entry.text[:line_end]):
        return end_before_person(entry.text[: person.start()])
    named = next((piece.start() for piece in _PIECE.finditer(entry.text, 0, line_end) if is_person(piece[0])), None)
    if named is not None:
        return named
    below = entry.flat[line_end : line_end + 200].partition("\n")[2]
    if line_end and lexicon.UNIT.match(below.strip()) and "," not in entry.text[:line_end]:
        after = entry.text.find("\n", line_end + 1)
        line_end = len(entry.text) if after < 0 else after
    data = [match.start() for each in (PLACEHOLDER, EMAIL, PHONE) if (match := each.search(entry.text, 0, line_end))]
    if not data:
        return line_end
    head = entry.text[: min(data)]
    stop = head.rstrip().rfind(". ")
    if stop >= 0:
        return stop + 1
    if entry.text[min(data)] == "[" or head.rstrip().endswith("."):
        return len(head)
    end = 0
    for piece in re.finditer(r"[^,]+,?", head):
        if not _is_agency(piece[0]):
            break
        end = piece.end()
    return end


def _is_agency(text: str) -> bool:
    words = text.strip(" ,.)")
    return lexicon.ORGANISATION.match(flat(words)) is not None or _ACRONYM.fullmatch(words) is not None


def _agency_and_unit(head: Passage, notes: Notes) -> tuple[Quote | None, Quote | None]:
    """Split "agency, unit" or "unit, agency"."""
    text = head.text.rstrip(_CLOSING + ("" if "(" in head.text else ")"))
    head = head.cut(0, len(text) + bool(_INITIALS.search(head.text[: len(text) + 1])))
    comma = re.search(rf"[,\n]\s*(?=\S){_FORM}", head.flat)
    if comma is None:
        return notes.words(head), None
    first, second = head.cut(0, comma.start()), head.cut(comma.end())
    if lexicon.UNIT.match(first.flat.strip()) and not lexicon.UNIT.match(second.flat.strip()):
        first, second = second, first
    return notes.words(first), notes.words(second)


@dataclass
class _Person:
    post: Quote | None = None
    contacts: list[Contact] = field(default_factory=list)

    @property
    def is_named(self) -> bool:
        return any(each.kind == "name" for each in self.contacts)

    @property
    def is_reachable(self) -> bool:
        return any(each.kind != "name" for each in self.contacts)


def _read_people(passage: Passage, agency: Quote | None, notes: Notes) -> tuple[DraftPerson, ...]:
    found: list[_Person] = []
    for piece, kind in _split_pieces(passage):
        if kind == "cue":
            notes.heading(piece)
        elif kind in ("email", "phone"):
            person = found[-1] if found else _add_person(found)
            said = contact(piece, kind, notes)
            person.contacts += [said] if said else []
        elif kind == "placeholder":
            person = _add_person(found)
            said = contact(piece, "name", notes)
            person.contacts += [said] if said else []
            person.post = notes.words(piece.cut(1, len(piece.text) - 1))
        elif kind == "post":
            person = (
                found[-1] if found and found[-1].post is None and not found[-1].is_reachable else _add_person(found)
            )
            person.post = notes.words(piece)
        else:
            person = (
                found[-1] if found and not found[-1].is_named and not found[-1].is_reachable else _add_person(found)
            )
            said = contact(piece, "name", notes)
            person.contacts += [said] if said else []
    return tuple(DraftPerson(each.post, tuple(each.contacts), agency) for each in found)


def _add_person(found: list[_Person]) -> _Person:
    found.append(_Person())
    return found[-1]


def _split_pieces(passage: Passage) -> Iterator[tuple[Passage, str]]:
    """Yield what the people's lines hold: email, phone, placeholder, post or name."""
    token = re.compile(
        rf"(?P<placeholder>{PLACEHOLDER.pattern})|(?P<email>{EMAIL.pattern})|(?P<phone>{PHONE.pattern})", re.I
    )
    start = 0
    for match in [*token.finditer(passage.text), None]:
        for words in re.finditer(
            r"(?!\W)(?:(?!\s[/–—-]\s)[^,;:\n])+", passage.text[start : match.start() if match else None]
        ):
            end = words.end() - (words[0].rstrip().endswith(")") and "(" not in words[0])
            piece = passage.cut(start + words.start(), start + end).strip()
            yield from _split_words(piece, is_label=passage.text[start + end :].startswith(":"))
        if match:
            piece, kind = passage.cut(match.start(), match.end()), match.lastgroup or ""
            yield piece, (withheld_kind(piece.flat) or kind) if kind == "placeholder" else kind
            start = match.end()


def _split_words(piece: Passage, *, is_label: bool) -> Iterator[tuple[Passage, str]]:
    """Yield a post or a name, apart from the words that announce it; a name is never a part of a post."""
    person = find_named(piece.text)
    start = (person.start() if find_person(piece.text) else person.start("name")) if person else 0
    before = piece.cut(0, start) if person else piece
    if person and lexicon.POST.match(before.flat) and end_before_person(before.text):
        yield before, "post"
    elif person or (is_label and not end_before_person(piece.text)):
        yield before, "cue"
    else:
        yield piece, "post" if lexicon.POST.match(piece.flat) else "name"
    if person:
        yield piece.cut(start), "name"
