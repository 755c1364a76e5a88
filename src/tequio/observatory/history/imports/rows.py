"""The rows of a mapped sheet as commitments, with every row that is skipped or doubted."""

from __future__ import annotations

import hashlib
import re
from collections import defaultdict
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache
from typing import Any, NamedTuple

from tequio.consultations.queries import cut_personal
from tequio.kit.link import slip
from tequio.kit.text import fold
from tequio.observatory.history import vocab
from tequio.observatory.history.imports import cells, known
from tequio.observatory.history.imports.cells import Whereabouts, shorten_cell, spell_name
from tequio.observatory.history.imports.mapping import Layout
from tequio.observatory.history.vocab import Flaw, Holds
from tequio.observatory.vocab import LONGEST_ADDRESS, LONGEST_TITLE, Fate
from tequio.tables.kinds.reading import Order
from tequio.tables.reading.raw import BROKEN
from tequio.tracking.vocab import CLAIM, Status

_WORST_FIRST = (Fate.LATE, Fate.OPEN, Fate.FAILED, Fate.UNKNOWN, Fate.CLAIMED, Fate.KEPT_LATE, Fate.KEPT)
_DONE = (Fate.KEPT, Fate.KEPT_LATE, Fate.CLAIMED)
_STATUS: dict[str, str] = {
    Fate.KEPT: Status.FINISHED,
    Fate.KEPT_LATE: Status.FINISHED,
    Fate.CLAIMED: CLAIM,
    Fate.OPEN: Status.IN_PROGRESS,
    Fate.LATE: Status.IN_PROGRESS,
    Fate.FAILED: Status.INCOMPLETE,
}
_IDENTITY = (Holds.PLACE, Holds.PLAN, Holds.YEAR, Holds.TITLE)
_TOTAL = re.compile(r"(sub)?total(es| general)?:?", re.IGNORECASE)


class Remark(NamedTuple):
    """What is wrong with a row, and the words that are meant."""

    row: int
    flaw: Flaw
    text: str = ""

    @property
    def is_skipped(self) -> bool:
        """Whether the row is left out."""
        return self.flaw in vocab.SKIPPING


class Found(NamedTuple):
    """A commitment: its place, and the fields of `ObservedCommitment`."""

    place: Whereabouts
    values: dict[str, Any]


@dataclass(slots=True)
class _Row:
    number: int
    says: defaultdict[str, str]
    areas: list[str]
    is_lone: bool


class Harvest:
    """What a file gives: the commitments that were `found`, and `remarks`, those of skipped rows first."""

    def __init__(self, layout: Layout) -> None:
        self.layout = layout
        self.remarks: list[Remark] = []
        self._columns = layout.find_columns(*Holds)
        self._headings = {one.meaning: one.text for one in self._columns}
        self._fates = {one.key: one.meaning for one in layout.words}
        self._codes: set[str] = set()
        name = layout.answers.get("place")
        whole = cells.locate_place(name) if name else None
        days = (cell for one in layout.find_columns(Holds.ENDS) for cell in layout.list_cells(one.at))
        habit = Order.MONTH_FIRST if layout.is_partnerships else ""
        order = cells.find_day_order(days, layout.answers.get("order") or "", habit)
        self._locate = cache(lambda text: cells.locate_place(text[: vocab.LONGEST_NAME], whole) if text else whole)
        self._read_days = cache(lambda text: cells.read_deadlines(text, order))
        self._read_lead = cache(lambda text: cut_personal(cells.cut_contacts(text)))
        self._read_areas = cache(self._name_areas)
        self.found = [self._build_commitment(place, rows) for place, rows in self._group_rows()]
        self.remarks.sort(key=lambda one: (not one.is_skipped, one.row))
        self.skipped = sum(one.is_skipped for one in self.remarks)

    def _remark(self, row: _Row, flaw: Flaw, text: str = "") -> None:
        self.remarks.append(Remark(row.number, flaw, shorten_cell(text, vocab.LONGEST_WORD)))

    def _read_line(self, number: int, line: list[str]) -> _Row:
        row = _Row(number, defaultdict(str), [], len(self._columns) > 2 and sum(map(bool, line)) == 1)
        for column in self._columns:
            text = line[column.at] if column.at < len(line) else ""
            if text == BROKEN:
                self._remark(row, Flaw.BROKEN, column.text)
            elif column.meaning == Holds.FLAG:
                if text != "0" and fold(text) in cells.YES:
                    row.areas.append(column.text)
            elif text.lower() in cells.NOTHING:
                continue
            elif column.meaning == Holds.AREAS:
                row.areas += re.split(r"[;|\n]", text)
            else:
                row.says[column.meaning] = " ".join(text.split())
        row.says[Holds.TITLE] = row.says[Holds.TITLE] or row.says[Holds.SHORT]
        return row

    def _group_rows(self) -> list[tuple[Whereabouts, list[_Row]]]:
        groups: dict[tuple[str, ...], tuple[Whereabouts, list[_Row]]] = {}
        has_steps, above = Holds.STEP in self._headings, None
        for number, line in self.layout.lines:
            row = self._read_line(number, line)
            if above and row.says[Holds.STEP]:
                _continue_row(row, above)
            title, place = row.says[Holds.TITLE], self._locate(row.says[Holds.PLACE])
            if line == self.layout.header[1] or _TOTAL.fullmatch(title):
                self._remark(row, Flaw.NO_DATA, title)
                continue
            above = row
            if not title or not place:
                self._remark(row, Flaw.NO_PLACE if title else Flaw.NO_TITLE, title or " ".join(row.says.values()))
                continue
            year = cells.read_first_year(row.says[Holds.YEAR]) or cells.read_first_year(row.says[Holds.PLAN])
            told = (row.says[Holds.PLAN], str(year), title, "" if has_steps else row.says[Holds.CODE])
            _place, rows = groups.setdefault((place.key, *map(fold, told)), (place, []))
            if rows and not row.says[Holds.STEP]:
                self._remark(row, Flaw.REPEATED, title)
            rows.append(row)
        return [(place, rows) for place, rows in groups.values() if self._admit_group(rows)]

    def _admit_group(self, rows: Sequence[_Row]) -> bool:
        if len(rows) == 1 and rows[0].is_lone:
            self._remark(rows[0], Flaw.NO_DATA, rows[0].says[Holds.TITLE])
            return False
        return True

    def _build_commitment(self, place: Whereabouts, rows: Sequence[_Row]) -> Found:
        says = defaultdict(str, {name: text for row in reversed(rows) for name, text in row.says.items() if text})
        first, title, plan = rows[0], says[Holds.TITLE], says[Holds.PLAN]
        years = self._read_column(rows, Holds.YEAR, cells.read_first_year, Flaw.YEAR)
        year = years[0] if years else cells.read_first_year(plan)
        if len(title) > LONGEST_TITLE:
            self._remark(first, Flaw.LONG, title)
        if not place.is_abroad and not place.level:
            self._remark(first, Flaw.PLACE, place.name)
        code = _digest_names(place.key, plan, year, says[Holds.CODE]) if says[Holds.CODE] else ""
        if code and code in self._codes:
            self._remark(first, Flaw.SAME_CODE, says[Holds.CODE])
        self._codes.add(code)
        days = [self._read_deadline(row) for row in rows]
        areas = {area for row in rows for name in row.areas for area in self._read_areas(name, year)}
        fate, word = self._judge_rows(rows)
        values = {
            "key": f"{_digest_names(place.key, plan, year, title)}.{code}.{_digest_names(place.key, title)}",
            "title": shorten_cell(title, LONGEST_TITLE),
            "summary": cells.cut_contacts(shorten_cell(says[Holds.SUMMARY], vocab.LONGEST_SUMMARY)),
            "lead": shorten_cell(self._read_lead(says[Holds.LEAD]), LONGEST_TITLE),
            "plan": shorten_cell(f"Plan {plan}" if plan.isdecimal() else plan, LONGEST_TITLE),
            "year": year,
            "url": next(iter(self._read_column(rows, Holds.URL, read_web_address, Flaw.URL)), ""),
            "goals": sorted(set().union(*self._read_column(rows, Holds.GOALS, cells.read_goal_numbers, Flaw.GOALS))),
            "areas": sorted(areas, key=lambda one: (not one.islower(), one))[: vocab.MOST_AREAS],
            "fate": fate,
            "promised_on": max(filter(None, days), default=None),
            "steps": self._list_steps(rows, days),
            "source_sheet": self.layout.sheet,
            "source_row": first.number,
            "source_fate": shorten_cell(word, vocab.LONGEST_NAME),
        }
        return Found(place, values)

    def _read_column(self, rows: Sequence[_Row], holds: str, read: Callable[[str], Any], flaw: Flaw) -> list[Any]:
        values = []
        for row in (one for one in rows if one.says.get(holds)):
            if value := read(row.says[holds]):
                values.append(value)
            else:
                self._remark(row, flaw, row.says[holds])
        return values

    def _read_deadline(self, row: _Row) -> date | None:
        if text := row.says.get(Holds.ENDS):
            if len(days := self._read_days(text)) == 1:
                return min(days)
            self._remark(row, Flaw.ORDER if days else Flaw.DAY, text)
        return None

    def _name_areas(self, text: str, year: int | None) -> list[str]:
        """Return the code of the term of that year, or of any; else the source's words. Commas part known names."""
        if terms := self.layout.terms.get(spell_name(text)):
            then = (t for t in terms if (t.valid_from or date.min).year <= (year or 0) <= (t.valid_to or date.max).year)
            return [next(then, terms[-1]).code]
        parts = text.split(",")
        if len(parts) > 1 and any(one in self.layout.terms or one in known.FLAGS for one in map(spell_name, parts)):
            return [area for part in parts for area in self._read_areas(part, year)]
        return [shorten_cell(" ".join(text.split()), vocab.LONGEST_WORD)] if text.strip() else []

    def _fate_of(self, word: str) -> str:
        return self._fates.get(fold(word[: vocab.LONGEST_WORD]), Fate.UNKNOWN)

    def _judge_rows(self, rows: Sequence[_Row]) -> tuple[str, str]:
        """Return the fate and the source's words. All milestones must be kept; a mid-term mark only says “done”."""
        pending = ""
        for holds in vocab.MARKS:
            marks = [
                one.says[holds]
                for one in rows
                if one.says[holds] or (holds == Holds.STEP_FATE and one.says[Holds.STEP])
            ]
            if not (words := "; ".join(dict.fromkeys(filter(None, marks)))):
                continue
            fate = min(map(self._fate_of, marks), key=_WORST_FIRST.index)
            if fate == Fate.UNKNOWN and fold(words) in known.PENDING:
                pending = words
            elif holds == Holds.MIDTERM:
                return fate if fate in _DONE else Fate.UNKNOWN, f"{self._headings[holds]}: {words}"
            else:
                return fate, words
        return Fate.UNKNOWN, pending

    def _list_steps(self, rows: Sequence[_Row], days: Sequence[date | None]) -> list[dict[str, Any]]:
        steps = [(row, day) for row, day in zip(rows, days, strict=True) if row.says[Holds.STEP]]
        if len(steps) > vocab.MOST_STEPS:
            self._remark(steps[vocab.MOST_STEPS][0], Flaw.STEPS)
        return [
            {
                "key": str(number),
                "title": shorten_cell(row.says[Holds.STEP], LONGEST_TITLE),
                "status": _STATUS.get(self._fate_of(row.says[Holds.STEP_FATE]), ""),
                "ends_on": day and day.isoformat(),
            }
            for number, (row, day) in enumerate(steps[: vocab.MOST_STEPS], start=1)
        ]


def _continue_row(row: _Row, above: _Row) -> None:
    """Give a milestone the commitment of the row above, unless it says another. 3.2 goes on from 3 or 3.1."""
    code, before = (one.says[Holds.CODE].split(".")[0] for one in (row, above))
    if code in ("", before) and all(row.says[name] in ("", above.says[name]) for name in _IDENTITY):
        row.says.update({name: above.says[name] for name in (*_IDENTITY, Holds.CODE)})


def _digest_names(*names: object) -> str:
    return hashlib.sha256(fold("\0".join(map(str, names))).encode()).hexdigest()[:20]


def read_web_address(text: str) -> str:
    """Return a cell if it is an address that a page may link to."""
    return "" if len(text) > LONGEST_ADDRESS or slip(text) else text


def pair_keys(old: Collection[str], new: Collection[str]) -> dict[str, str]:
    """Say which old commitment each new one is, where only one can be.

    A key has three parts, tried in turn: the title in its plan, the identifier in its plan, the title in its place.
    """
    pairs = {key: key for key in set(old) & set(new)}
    for part in range(3):
        sides: dict[str, tuple[list[str], list[str]]] = defaultdict(lambda: ([], []))
        for side, keys in enumerate((set(old) - set(pairs.values()), set(new) - set(pairs))):
            for key in keys:
                sides[key.split(".")[part]][side].append(key)
        pairs |= {now[0]: was[0] for name, (was, now) in sides.items() if name and len(was) == len(now) == 1}
    return pairs
