"""Which columns of a table say its state or municipality: INEGI's keys, or names where there is no key."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any

from django.utils.translation import gettext as _

from tequio.catalogue.explorer.queries import Field, make_fields
from tequio.catalogue.explorer.vocab import Holds
from tequio.catalogue.models import Version
from tequio.catalogue.queries.copies import ask_version
from tequio.catalogue.vocab import Role
from tequio.tables.mexico.areas import COUNTRY, find_state_key, read_territory
from tequio.tables.mexico.inegi import BY_KEY, USUAL_NAMES
from tequio.tables.mexico.shape import words
from tequio.tables.query.question import MOST_ROWS, Group, Measure, Question

_KEY = r"(cve|clave|cod|codigo|code|id|c|num|no|inegi)"
_STATE = r"(ent|entidad|edo|estado|agee|state)\b"
_MUNICIPALITY = r"(mun|muni|municipio|mpio|alcaldia|delegacion|demarcacion|agem|county|municipality)\b"
_BEFORE = rf"({_KEY} ?)*(de |del |la )*"  # before the word of a place, in the name of a column of keys
_WHOLE = re.compile(rf"cve ?geo|geoestadistic|inegi|^{_KEY} ?(de |la )*(loc|ageb|municipal|geo|ent ?mun)")
_OF_INEGI = re.compile("cve|inegi|geo|agee")
_DIGITS = re.compile(r"([0-9]{1,12}[0-9A]?[0-9]{0,3})(\.0+)?")
_MOSTLY, _MOST_TRIED, _FEWEST_STATES = 0.7, 3, 8


@dataclass(frozen=True)
class Areas:
    """How rows say their area: by a column of states, one of municipalities, or both.

    `within` is the state of a table that has no column for it. A key that `is_whole` begins with its state.
    """

    state: Field | None = None
    municipality: Field | None = None
    within: str = ""
    is_whole: bool = False
    is_keyed: bool = False
    is_finer: bool = False  # its keys are of localities or blocks

    @property
    def fields(self) -> tuple[Field, ...]:
        """Its columns, the state first."""
        return tuple(one for one in (self.state, self.municipality) if one)

    def locate(self, cells: Sequence[Any]) -> str:
        """Return the key that some cells of its columns say; "" of none. That of a total ends in zeros."""
        state = _read_state(cells[0]) if self.state else self.within
        if not self.municipality:
            return state
        digits = _read_digits(cell := cells[len(self.fields) - 1])
        if self.is_whole:
            return (digits.zfill(len(digits) + _lacks_zero(digits))[:5] if len(digits) > 3 else "00000") * bool(digits)
        if digits:
            return state + digits.zfill(3) if state else ""
        area = read_territory(state).find_area(str(cell)) if state != COUNTRY and cell else None
        return area.key if area else ""


def is_total(key: str) -> bool:
    """Tell whether a key stands for the whole country or, among municipalities, for a whole state."""
    return key == COUNTRY or key[2:] == "000"


def name_area(key: str, *, with_state: bool = False) -> str:
    """Return the name of a state or a municipality; "" if INEGI has no such key."""
    if len(key) != 5 or key[:2] not in BY_KEY:
        return USUAL_NAMES.get(key, "")
    area = read_territory(key[:2]).find_area(key)
    return area.name + f", {BY_KEY[key[:2]].short}" * with_state if area else ""


def name_level(*, is_municipal: bool) -> str:
    """Return what areas are called."""
    return _("municipality") if is_municipal else _("federal entity")


def find_own_state(version: Version) -> str:
    """Return the key of the state that publishes a version; "" if no state does."""
    place = version.dataset.jurisdiction
    return find_state_key(place.name, place.slug)


def find_areas(version: Version) -> Areas | None:
    """Return how the rows of a version say their area, if most of them do. Raises Refused and Unavailable."""
    return _Search(version).find()


def may_say_area(field: Field) -> bool:
    """Tell by its name alone whether a column could be one of those."""
    return bool(re.search(rf"{_STATE}|{_MUNICIPALITY}|{_WHOLE.pattern}|^{_KEY}$", words(field.name)))


def _read_digits(cell: Any) -> str:
    found = _DIGITS.fullmatch(re.sub(r"[\s'-]", "", str(cell)))
    return found[1] if found else ""


def _lacks_zero(digits: str) -> bool:
    return len(digits) in (4, 8, 12, 15)


def _read_state(cell: Any) -> str:
    if digits := _read_digits(cell):
        key = digits.lstrip("0").zfill(2)
        return key if key in BY_KEY or key == COUNTRY else ""
    return find_state_key(str(cell or "").strip(" ."))


def _is_mostly(truths: Sequence[object], share: float = _MOSTLY) -> bool:
    return bool(truths) and sum(map(bool, truths)) >= share * len(truths)


class _Search:
    """Names of columns propose; their values decide."""

    def __init__(self, version: Version) -> None:
        self.version, columns = version, list(version.columns.all())
        self.roles = {one.name: one.role for one in columns}
        # A place that stands only in the first row of its block would get only that row's figure.
        filled = (one for one in make_fields(columns) if 2 * one.filled > version.rows)
        self.fields = [one for one in filled if one.holds in (Holds.TEXT, Holds.NUMBER)]

    def find(self) -> Areas | None:
        state = self._find_state()
        called = self._select(rf"(\b|nom|cve){_MUNICIPALITY}", Role.MUNICIPALITY)
        named = next((one for one in called if not self._has_digits(one)), None)
        by_name = self._place_names(state, named) if named else None
        for one in self._propose_keys(state, called, by_name, named):
            if self._fits(one) and self._agrees(one, named) >= 0:
                return replace(one, is_keyed=True)
        if by_name:
            return by_name
        if state and (self._is_surely_state(state) or len(self._list_values(state)) >= _FEWEST_STATES):
            return Areas(state, is_keyed=self._has_digits(state))
        return None

    def _select(self, pattern: str | re.Pattern[str], role: str = "none") -> list[Field]:
        found = [one for one in self.fields if self.roles[one.name] == role or re.search(pattern, words(one.name))]
        return found[:_MOST_TRIED]

    def _ask(self, fields: Sequence[Field]) -> Sequence[Sequence[Any]]:
        groups = tuple(Group(one.name) for one in fields)
        rows = ask_version(self.version, Question(groups=groups, measures=(Measure("count"),), size=MOST_ROWS)).rows
        return [row[:-1] for row in rows if None not in row]

    def _list_values(self, field: Field) -> list[Any]:
        return [row[0] for row in self._ask([field])]

    def _has_digits(self, field: Field) -> bool:
        return _is_mostly([_read_digits(one) for one in self._list_values(field)])

    def _is_surely_state(self, field: Field) -> bool:
        """An “estado” 1, 2 or 3 may be that of a request."""
        return not self._has_digits(field) or bool(re.search(rf"{_OF_INEGI.pattern}|\bent", words(field.name)))

    def _find_state(self) -> Field | None:
        called = self._select(rf"(\b|nom|cve){_STATE}", Role.STATE) + self._select(_WHOLE)
        fitting = [one for one in called if _is_mostly([_read_state(cell) for cell in self._list_values(one)], 0.6)]
        names = [one for one in fitting if not self._has_digits(one)]
        # Beside “entidad: Instituto del Deporte”, its number is none of INEGI's.
        is_other = not names and any(not self._has_digits(one) for one in called)
        keys = [
            one
            for one in fitting
            if one not in names
            and (_OF_INEGI.search(words(one.name)) or (not is_other and re.match(_BEFORE + _STATE, words(one.name))))
        ]
        if keys and names:
            pairs = self._ask([keys[0], names[0]])
            return keys[0] if _is_mostly([_read_state(a) == _read_state(b) for a, b in pairs]) else names[0]
        return next(iter(keys + names), None)

    def _place(self, state: Field | None, field: Field, within: str = "") -> Areas:
        """A column that says the same state in all rows is not needed."""
        states = {_read_state(one) for one in self._list_values(state)} - {"", COUNTRY} if state else {within}
        return Areas(None, field, states.pop()) if len(states) == 1 else Areas(state, field)

    def _place_names(self, state: Field | None, named: Field) -> Areas | None:
        if state and self._fits(found := self._place(state, named)):
            return found
        names, own = [str(one) for one in self._list_values(named)], find_own_state(self.version)
        for key in dict.fromkeys([own, *BY_KEY] if len(names) > 2 else [own]):
            territory = read_territory(key)
            if len(names) <= 2 * len(territory.areas) and _is_mostly([territory.find_area(one) for one in names]):
                return Areas(None, named, key)
        return None

    def _propose_keys(
        self, state: Field | None, called: Sequence[Field], by_name: Areas | None, named: Field | None
    ) -> Iterator[Areas]:
        keyed = [one for one in called if one != named]
        keyed = [one for one in keyed if self.roles[one.name] or re.match(_BEFORE + _MUNICIPALITY, words(one.name))]
        finer = []
        for one in dict.fromkeys([*keyed, *self._select(_WHOLE)]):
            sizes = [len(_read_digits(cell)) for cell in self._list_values(one)]
            if _is_mostly([size > 7 for size in sizes]):
                finer.append(Areas(None, one, is_whole=True, is_finer=True))
            elif _is_mostly([size > 3 for size in sizes], 0.5):
                yield from [Areas(None, one, is_whole=True)] * (not re.search("loc|ageb", words(one.name)))
            elif one in keyed:
                own = find_own_state(self.version) if _OF_INEGI.search(words(one.name)) else ""
                yield self._place(state, one, by_name.within if by_name else own)
        yield from finer
        for one in self._select(rf"^{_KEY}$"):  # only the names beside it tell that a mere “clave” is INEGI's
            beside = named or next((text for text in self.fields if text.holds == Holds.TEXT and text != one), None)
            if self._agrees(found := Areas(None, one, is_whole=True), beside) > 1:
                yield found

    def _fits(self, areas: Areas) -> bool:
        keys = [areas.locate(row) for row in self._ask(areas.fields)]
        return _is_mostly([name_area(one) for one in keys if not is_total(one)])

    def _agrees(self, areas: Areas, named: Field | None) -> int:
        """Count the names that say what their key does, less those that say another municipality of its state."""
        count = 0
        for *cells, name in self._ask([*areas.fields, named]) if named else ():
            key = areas.locate(cells)
            if key[:2] in BY_KEY and (area := read_territory(key[:2]).find_area(str(name))):
                count += 1 if area.key == key else -1
        return count
