"""The facts of a public document, and which of them another document lacks. It uses nothing of Tequio.

A fact is some terms (`terms.py`) that must stand together in the other document:

- a figure, with half of the words beside it; alone in its cell, with half of those of the cell before it, or
  of its column's heading if its row has no words;
- a date, also with its row if it is alone in a cell; a period, by both its ends;
- the name of an institution, whole; an acronym; a link;
- an item of a list or a row of a table, by three fifths of its words.

What is said twice counts once. Nothing is left out but by `RULES`; `count_left_out` says how much each takes.
"""

from __future__ import annotations

import math
import os
import re
import subprocess
import zipfile
from bisect import bisect_left
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from io import BytesIO
from pathlib import Path

import pytest

from tests import programs
from tests.scenarios.terms import LINK, imply_terms, mark_dates, mend_words, read_terms

MOST = 0.6
# How many terms away from a figure its words may stand: of its sentence, and of its row.
BESIDE, IN_ROW = 8, 25

_MARK = re.compile(r"^\s*(?:(?:[-·•✓]\s+)+|(?=\S))(?:(?:\d\d?|[a-z]|[IVX]+)[.)]\s+)?")
_INNER_MARK = re.compile(r"•|\s(?:\d[-.]|[a-z]\))\s+(?=[A-ZÁÉÍÓÚ])")
_QUESTION = re.compile(r" ?\d+\.(\d\.)? ")
_LABEL = re.compile(r"\s*(?:[A-ZÁÉÍÓÚ][^:.,⟦]{2,45}: +\S|[A-Z]\w+o\. [-–] )")
_HEAD = (
    r"(?:(?:Sub)?[Ss]ecretaría|Secretariado|Instituto|Dirección|Coordinación|Contraloría|Universidad|Colegio|Comité"
    r"|Comisión|Consejo|Congreso|Poder|Municipio|Gobierno(?= del Estado| Municipal)|Unidad|Centro|Sistema|Coalición"
    r"|Alianza|Red|Núcleo|Grupo|Asociación|Agencia|Museo)\b"
)
_PROPER = rf"(?!{_HEAD})[A-ZÁÉÍÓÚ][a-záéíóúñ]+\b(?!:)"
_INSTITUTION = re.compile(
    rf"\b{_HEAD}(?:(?: +(?:de|del|la|las|los|el|para|en|a|y|e))* +{_PROPER}|, {_PROPER}(?= y | a la ))+"
    rf"|\b(?!Representante ){_PROPER}(?: [a-z@]+| {_PROPER})*,? A\.?C\b"
)
_ACRONYM = re.compile(r"\b(?![IVXL]+\b)[A-Z]{3,7}\b(?!:)")
_PERIOD = re.compile(r"(⟦[^⟧]+⟧|\b20\d\d)(?:\s*[-–—]\s*| al? | y (?:el )?)(⟦[^⟧]+⟧|20\d\d\b)")


@dataclass(frozen=True)
class Fact:
    """`must` and at least `least` of `words` stand within `reach` terms of each other. `line` is of the source."""

    kind: str
    must: tuple[str, ...]
    words: frozenset[str] = frozenset()
    least: int = 0
    reach: int = 0
    said: str = field(default="", compare=False)
    line: int = field(default=0, compare=False)

    def __str__(self) -> str:
        return f"{self.line}: {self.kind} {' '.join(self.must)} «{self.said[:160]}»"


def _blank(pattern: str, text: str) -> str:
    return re.sub(pattern, lambda found: "\n" * found[0].count("\n"), text, flags=re.MULTILINE)


def _is_form(text: str) -> bool:
    """Tell whether each cell has a line of its own, as in a form that was saved as text."""
    return len(re.findall(r"^\t[^\t\n]*$", text, re.MULTILINE)) > text.count("\t") / 2


def _drop_persons(text: str) -> str:
    """Names, mails and telephones of persons, which the sources replace by brackets, with their titles and labels."""
    before = r"\b(?:Nombre:|Correo:|Teléfono:|Tel\.|Lic\.|LIC\.|Licenciad[oa]|Mtr[oa]\.|Maestra|CC?\.) +"
    return _blank(rf"(?:{before})?\[[^\]\n]*\]", text)


def _drop_instructions(text: str) -> str:
    """What a blank form tells whoever fills it in: brackets after a question or below a heading, guiding questions."""
    if not _is_form(text):
        return text
    text = re.sub(r"^( ?\d+\. [^(\n]*)\(.*$", r"\1", text, flags=re.MULTILINE)
    return _blank(r"^ ?\(.*\) *$|^\d+\.\d\. ¿.*$", text)


def _drop_headings(text: str) -> str:
    """The first row of a table where it only names the columns."""
    if not _is_form(text):
        return _blank(r"(?<=\n\n) ?\n?(?:\w+\t+\n)?(?:[^\t\n\d\[]{1,70}\t)+[^\t\n\d\[]{0,70}$(?=\n.*\t)", text)
    rows = re.split(r"(\n\n+)", text)
    for at in range(2, len(rows), 2):
        is_first = _QUESTION.match(rows[at]) or (_QUESTION.match(rows[at - 2]) and "\t" not in rows[at - 2])
        if rows[at].count("\t") > 1 and (is_first or re.search(r"^ ?\(.*\) *$", rows[at], re.MULTILINE)):
            rows[at] = _blank(r"^\t.*$", rows[at])
    return "".join(rows)


RULES: dict[str, Callable[[str], str]] = {
    "headings": _drop_headings,
    "instructions": _drop_instructions,
    "persons": _drop_persons,
}


def read_facts(source_text: str, rules: Iterable[str] = RULES) -> list[Fact]:
    """Return the facts of a source, in its order."""
    text = mend_words(source_text)
    above = ["", *text.split("\n")]
    for name in rules:
        text = RULES[name](text)
    found: list[Fact] = []
    before: list[str] = []
    for number, line in enumerate(mark_dates(text).split("\n"), 1):
        has_lists = bool(re.search(r"<[ou]l|\t ?a\) |•", line))
        line = re.sub(r"</?(?:p|ol|ul|li|u|small)\b[^>]*>", " ", line)
        cells = [_MARK.sub("", one) for one in line.split("\t")]
        pieces = [one for cell in cells for one in (_INNER_MARK.split(cell) if has_lists else [cell])]
        is_item = "\t" in line or _MARK.sub("", line) != line.lstrip() or _LABEL.match(line)
        items = pieces if has_lists else [" ".join(cells)] if is_item else []
        found += [fact for one in items for fact in _read_item(one, "row" if "\t" in line else "item", number)]
        columns = _name_columns(pieces, above[number - 1])
        for at, piece in enumerate(pieces):
            found += [*_read_figures(piece, columns.get(at, before), number), *_read_names(piece, number)]
            before = _keep_words(read_terms(piece)) or before
    return list(dict.fromkeys(found))


def _keep_words(terms: Iterable[str]) -> list[str]:
    return [one for one in terms if one[0] not in "#@"]


def _name_columns(cells: Sequence[str], above: str) -> dict[int, list[str]]:
    """Return the words of the heading over each cell, for a row that has none of its own."""
    names = [_keep_words(read_terms(one)) for one in above.split("\t")]
    is_bare = len(cells) == len(names) > 1 and not _keep_words(read_terms(" ".join(cells)))
    return dict(enumerate(names)) if is_bare and all(names) else {}


def _read_item(said: str, kind: str, line: int) -> Iterator[Fact]:
    terms = read_terms(said)
    if words := frozenset(_keep_words(terms)):
        yield Fact(kind, (), words, math.ceil(MOST * len(words)), 2 * len(terms) + 2, said.strip(), line)


def _read_figures(piece: str, before: Sequence[str], line: int) -> Iterator[Fact]:
    said = piece.strip()
    for period in _PERIOD.finditer(piece):
        yield Fact("period", tuple(read_terms(" ".join(period.groups()))), reach=2, said=period[0], line=line)
    terms = read_terms(_PERIOD.sub(" ", piece))
    for at, term in enumerate(terms):
        if term[0] not in "#@":
            continue
        kind = "date" if term[0] == "@" else "figure"
        beside = frozenset([*_keep_words(terms[:at])[-2:], *_keep_words(terms[at:])[:2]])
        if not beside:
            row = frozenset(before[-4:])
            yield Fact(kind, (term,), row, math.ceil(len(row) / 2), IN_ROW, f"{' '.join(before[-4:])}: {said}", line)
        elif kind == "date":
            yield Fact(kind, (term,), said=said, line=line)
        else:
            near = " ".join(terms[max(at - 3, 0) : at + 4])
            yield Fact(kind, (term,), beside, math.ceil(len(beside) / 2), BESIDE, near, line)


def _read_names(piece: str, line: int) -> Iterator[Fact]:
    for link in LINK.findall(piece):
        yield Fact("link", (link.partition("://")[2].rstrip("/").lower(),), said=link, line=line)
    piece = LINK.sub(" ", piece)
    for name in _INSTITUTION.findall(piece):
        terms = tuple(read_terms(name))
        yield Fact("institution", terms, reach=len(terms), said=name, line=line)
    for name in () if piece.isupper() else _ACRONYM.findall(piece):
        if terms := tuple(read_terms(name)):
            yield Fact("acronym", terms, said=name, line=line)


def find_missing(facts: Iterable[Fact], generated_text: str) -> list[Fact]:
    """Return the facts that a text does not state."""
    places: defaultdict[str, list[int]] = defaultdict(list)
    for at, term in enumerate(read_terms(mark_dates(mend_words(generated_text)))):
        for one in imply_terms(term):
            places[one].append(at)
    joined = "".join(generated_text.lower().split())
    return [one for one in facts if not (one.must[0] in joined if one.kind == "link" else _is_stated(one, places))]


def _is_stated(fact: Fact, places: defaultdict[str, list[int]]) -> bool:
    def count(terms: Iterable[str], first: int, last: int) -> int:
        return sum(bisect_left(places[one], first) < bisect_left(places[one], last + 1) for one in terms)

    if fact.must:
        behind = fact.reach if fact.words else 0  # a name and a period begin with their first term
        spans = [(at - behind, at + fact.reach) for at in places[fact.must[0]]]
    else:
        spans = [(at, at + fact.reach) for one in fact.words for at in places[one]]
    return any(count(fact.must, *span) == len(fact.must) and count(fact.words, *span) >= fact.least for span in spans)


def count_left_out(source_text: str) -> dict[str, int]:
    """Return how many facts more there would be without each rule."""
    kept = len(read_facts(source_text))
    return {name: len(read_facts(source_text, [one for one in RULES if one != name])) - kept for name in RULES}


def tell_missing(facts: Sequence[Fact], missing: Sequence[Fact]) -> str:
    """Say how many facts of each kind were found, and name the others: the message of an assertion."""
    read, lacking = (Counter(one.kind for one in some) for some in (facts, missing))
    kinds = ", ".join(f"{kind} {n - lacking[kind]}/{n}" for kind, n in read.most_common())
    return "\n".join([f"{len(facts) - len(missing)} of {len(facts)}: {kinds}", *map(str, missing)])


def read_source(number: str) -> str:
    """Return a reference document, `000` to `004`; skip the test, and say so, where they are not at hand."""
    if not (folder := os.environ.get("TEQUIO_REFERENCE")):
        pytest.skip("TEQUIO_REFERENCE is not set: the reference documents are NOT tested here")
    (path,) = Path(folder).glob(f"spec/sources/{number}*.txt")
    return path.read_text(encoding="utf-8-sig")


def read_text(document: bytes) -> str:
    """Return the words of a PDF, as Poppler reads them cell by cell, or of a Word file."""
    if document.startswith(b"%PDF"):
        programs.need("poppler-utils")
        command = ["pdftotext", "-raw", "-enc", "UTF-8", "-", "-"]
        return subprocess.run(command, input=document, capture_output=True, check=True).stdout.decode()
    with zipfile.ZipFile(BytesIO(document)) as package:
        written = package.read("word/document.xml").decode()
    return re.sub(r"<[^>]+>", "", re.sub(r"</w:p>|<w:(?:br|tab)\b[^>]*>", "\n", written)).replace("&amp;", "&")
