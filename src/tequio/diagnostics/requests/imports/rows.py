"""From the cells of a row to what is kept of it. No cell goes further than this file."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from functools import lru_cache
from html import unescape

from tequio.diagnostics.requests.imports.cells import Unfit, read_day, read_folio
from tequio.diagnostics.requests.vocab import FIRST_YEAR, MOST_ADDRESSEES, PERSONAL, Cause, Failure
from tequio.diagnostics.requests.words import Sieve, make_mark, outline_name
from tequio.diagnostics.vocab import LONGEST_LINE
from tequio.kit.words import split_words
from tequio.people.models import Institution, Jurisdiction
from tequio.people.queries import InstitutionNames
from tequio.people.vocab import Level
from tequio.tables.mexico.areas import find_state_key, read_territory

# As the platform ends a name: Secretaría de Cultura (SC).
_ACRONYM = re.compile(r"\([A-Z* ]+\)$")
_SHORTEST_NATIONAL = 9  # digits of a folio that holds its institution and its year, without the zeros before it


@dataclass(frozen=True, slots=True)
class Addressed:
    """What is kept of the name of an institution."""

    mark: int
    outline: str
    row: str
    institution: Institution | None


@dataclass(frozen=True, slots=True)
class Sifted:
    """What is kept of a request; `is_personal` is None where its kind is not said."""

    mark: int
    addressee: Addressed
    day: date
    is_personal: bool | None
    terms: str


class RowReader:
    """Reads the rows of one file."""

    def __init__(self, secret: str, sieve: Sieve, place: Jurisdiction, today: date) -> None:
        self._secret, self._sieve, self._directory, self._today = secret, sieve, InstitutionNames(place), today
        self._state = read_territory(find_state_key(place.name, place.slug) if place.level == Level.STATE else "")
        self._addressees: dict[str, Addressed] = {}

    def sift_row(self, row: str, cells: Mapping[str, str] | None) -> Sifted | Cause:
        """Return what is kept of a row, or why it is not taken. Raises Unfit if no row can be trusted."""
        if cells is None:
            return Cause.TABLE
        folio = read_folio(cells["folio"])
        if isinstance(folio, Cause):
            return folio
        day = read_day(cells["day"])
        if day is None or day.year < FIRST_YEAR or day > self._today:
            return Cause.UNTIMELY if day else Cause.DAY
        if not cells["addressee"]:
            return Cause.ADDRESSEE
        addressee = self._find_addressee(cells["addressee"][: 2 * LONGEST_LINE], row)
        if not folio.isdigit() or len(folio) < _SHORTEST_NATIONAL:
            folio = f"{folio} {addressee.mark} {day.year}{cells.get('series', '')}"
        if not addressee.institution and "parent" in cells:  # “Dependencia” may be a desk of the “Sujeto obligado”
            parent = self._find_addressee(cells["parent"][: 2 * LONGEST_LINE], row)
            addressee = parent if parent.institution else addressee
        is_personal = _is_personal(cells.get("kind", "")[:LONGEST_LINE])
        terms = "" if is_personal else self._sieve.sift(_undo_entities(cells["text"]))
        return Sifted(make_mark(self._secret, folio), addressee, day, is_personal, terms)

    def _find_addressee(self, cell: str, row: str) -> Addressed:
        if cell not in self._addressees:
            if len(self._addressees) >= MOST_ADDRESSEES:
                raise Unfit(Failure.TOO_LARGE)
            name = _undo_entities(cell)
            outline, found = self._recognise_name(name)
            mark = make_mark(self._secret, " ".join(split_words(name)))
            self._addressees[cell] = Addressed(mark, outline[:LONGEST_LINE], row, found)
        return self._addressees[cell]

    def _recognise_name(self, name: str) -> tuple[str, Institution | None]:
        """Return what may be kept of a name, and whom it means. A municipality is told in its catalogue's words."""
        before, _dash, after = name.partition("-")
        is_ours = after and self._state.key and find_state_key(before.replace(".", "").strip()) == self._state.key
        bare = _ACRONYM.sub("", after if is_ours else name).strip()
        outline, spellings = outline_name(name), [name, bare]
        if not bare.isdigit() and (area := self._state.find_area(bare.removeprefix("H. "))):
            outline = area.name
            spellings += [f"{title} de {area.name}" for title in ("Municipio", "Ayuntamiento", "Alcaldía")]
        return outline, next(filter(None, map(self._directory.find, spellings)), None)


def _undo_entities(text: str) -> str:
    with suppress(ValueError):  # a number of thousands of digits
        return unescape(text)
    return text


@lru_cache(maxsize=64)
def _is_personal(kind: str) -> bool | None:
    return not PERSONAL.isdisjoint(split_words(kind)) if kind else None
