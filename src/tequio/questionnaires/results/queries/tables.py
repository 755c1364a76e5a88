"""Counts as tables that people read: one for each question, or for each row of a matrix.

Every count passes through a teller, which may round or withhold it. Shares, bars, means and the order of the rows
follow from what it told, so that they say nothing more.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from django.utils.translation import gettext as _

from tequio.questionnaires.models import Question
from tequio.questionnaires.results.queries.counting import OPEN_ENDED, name_question
from tequio.questionnaires.results.vocab import ANSWERED, IN_WORDS, MOST_ROWS, REST, SUM
from tequio.questionnaires.vocab import DATES, MOST_DECIMALS, NUMBERS, OTHER, Kind
from tequio.web.bars import Bar, make_bars

Teller = Callable[[str, int], int | None]  # is given the name of a cell and its count
_MOSTLY = Decimal("0.9")  # of those who answered must be told of, for a mean to be


@dataclass(frozen=True)
class Cell:
    """One answer and how many gave it, None if that is withheld. Of a ranking: how many put it first."""

    code: str
    label: str
    count: int | None
    mean_place: Decimal | None = None


@dataclass(frozen=True)
class Table:
    """What was answered to a question. Of a free text or a file only `answered` is told."""

    name: str  # the same in the rows of one matrix
    code: str
    kind: str
    text: str
    versions: list[int]  # that ask it so
    is_everywhere: bool
    is_conditional: bool
    answered: int | None
    cells: list[Cell] = field(default_factory=list)
    row: str = ""
    row_code: str = ""
    mean: Decimal | None = None
    unit: str = ""

    @property
    def heading(self) -> str:
        """What its counts are of."""
        return _("Put it first") if self.kind == Kind.RANKING else _("How many")

    @property
    def bars(self) -> list[Bar]:
        """Its cells for `components/bars.html`."""
        counts = [one.count for one in self.cells]
        whole = self.answered
        if whole and self.kind != Kind.MULTIPLE:  # rounded parts may exceed their rounded whole
            whole = max(whole, sum(filter(None, counts)))
        bars = make_bars(zip((one.label for one in self.cells), counts, strict=True), whole)
        notes = (one.mean_place and _("Mean place: %(place)s") % {"place": one.mean_place} for one in self.cells)
        return [replace(bar, note=note or "") for bar, note in zip(bars, notes, strict=True)]


def lay_tables(
    questions: Sequence[Question], counts: Mapping[str, Mapping[str, int]], tell: Teller, *, is_exact: bool
) -> list[Table]:
    """Lay out the questions of all versions, given the newest first; those that are no longer asked come last."""
    alike: dict[str, list[Question]] = {}
    for question in questions:
        alike.setdefault(name_question(question), []).append(question)
    editions = len({one.version_id for one in questions})
    tables: list[Table] = []
    for name, same in alike.items():
        question, cells = same[0], Counter(counts.get(name, {}))
        table = Table(
            name=name,
            code=question.code,
            kind=question.kind,
            text=question.text,
            versions=sorted(one.edition for one in same),  # type: ignore[attr-defined]
            is_everywhere=len(same) == editions,
            is_conditional=any(one.shown_if or one.section.shown_if for one in same),
            # Every question rounds this alike: the same crowd under many roundings would be known exactly.
            answered=tell(ANSWERED, cells[ANSWERED]),
            unit=question.unit,
        )
        tables += _Laying(same, name, cells, tell, is_exact).fill_table(table)
    return tables


@dataclass(frozen=True)
class _Laying:
    """The counts of one question, as each version asked it."""

    same: Sequence[Question]
    name: str
    counts: Counter[str]
    tell: Teller
    is_exact: bool

    def fill_table(self, table: Table) -> Iterator[Table]:
        question = self.same[0]
        if question.kind == Kind.MATRIX:
            for code, label in _join_labels(one.row_labels for one in self.same).items():
                answered = self.tell(ANSWERED, self.counts[f"{code}:{ANSWERED}"])
                yield replace(table, row=label, row_code=code, answered=answered, cells=self._list_cells(f"{code}:"))
        elif question.kind == Kind.RANKING:
            cells = [replace(one, mean_place=self._find_place(one.code, table.answered)) for one in self._list_cells()]
            yield replace(table, cells=sorted(cells, key=lambda one: (one.mean_place is None, one.mean_place or 0)))
        else:
            cells = self._list_bands() if question.kind in OPEN_ENDED else self._list_cells()
            if question.kind == Kind.MULTIPLE:
                cells.sort(key=lambda one: -(one.count or 0))
            yield replace(table, cells=cells, mean=self._find_mean(cells, table.answered))

    def _tell_cell(self, cell: str, count: int) -> int | None:
        return self.tell(f"{self.name}/{cell}", count)

    def _list_cells(self, row: str = "") -> list[Cell]:
        """List every option, chosen or not: a list of the chosen ones would betray them."""
        question, labels = self.same[0], _join_labels(one.labels for one in self.same)
        if question.kind == Kind.YES_NO:
            labels = {"yes": _("Yes"), "no": _("No")}
        elif question.kind == Kind.SCALE:
            labels = {str(n): f"{n} · {labels[str(n)]}" if labels.get(str(n)) else str(n) for n in question.points}
        elif any(one.has_other for one in self.same):
            labels.setdefault(OTHER, _("Another answer"))
        return [Cell(code, said, self._tell_cell(row + code, self.counts[row + code])) for code, said in labels.items()]

    def _list_bands(self) -> list[Cell]:
        """List the bands of numbers, days or places that are told; all others stand together in the last row."""
        kind = self.same[0].kind
        bands = Counter({cell: count for cell, count in self.counts.items() if not cell.startswith(ANSWERED)})
        if kind in DATES and len(bands) > MOST_ROWS:
            months, bands = bands, Counter()
            for month, count in months.items():
                bands[month[:4]] += count
        told = {cell: said for cell in sorted(bands) if (said := self._tell_cell(cell, bands[cell]))}
        listed = sorted(told, key=lambda cell: -told[cell])[:MOST_ROWS]
        if kind != Kind.LOCATION:
            listed.sort(key=lambda cell: int(cell.replace("-", "") if kind in DATES else cell))
        cells = [Cell(cell, _say_band(self.same[0], cell), told[cell]) for cell in listed]
        rest = bands.total() - sum(bands[cell] for cell in listed) + self.counts[REST]
        others = {REST: (_("Other areas") if kind == Kind.LOCATION else _("Other values"), rest)}
        if kind == Kind.LOCATION:
            others[IN_WORDS] = (_("Told in words"), self.counts[IN_WORDS])
        last = [Cell(code[1:], label, self._tell_cell(code, count)) for code, (label, count) in others.items()]
        return cells + [one for one in last if one.count != 0]

    def _find_mean(self, cells: Sequence[Cell], answered: int | None) -> Decimal | None:
        """Of people the public reads only the mean of a scale's told points: a true mean tells of the hidden ones."""
        kind = self.same[0].kind
        if not answered or (kind not in NUMBERS and kind != Kind.SCALE):
            return None
        if self.is_exact:
            return round(Decimal(self.counts[SUM]).scaleb(-MOST_DECIMALS) / answered, 2)
        told = sum(one.count or 0 for one in cells)
        if kind != Kind.SCALE or told < _MOSTLY * answered:
            return None
        return round(Decimal(sum(int(one.code) * (one.count or 0) for one in cells)) / told, 1)

    def _find_place(self, code: str, answered: int | None) -> Decimal | None:
        """Return an option's mean place; whoever left it out put it last. Points are told as so many first places."""
        question, points = self.same[0], self.counts[f"{code}:{SUM}"]
        last = min(question.places + 1, len(question.options))
        firsts = self._tell_cell(code, points // max(last - 1, 1))
        if not answered or firsts is None:
            return None
        place = last - Decimal(points if self.is_exact else firsts * (last - 1)) / answered
        return round(max(place, Decimal(1)), 1)


def _join_labels(versions: Iterable[Mapping[str, str]]) -> dict[str, str]:
    """Return the labels of the newest version, then those that only older ones have."""
    labels: dict[str, str] = {}
    for said in versions:
        labels |= {code: label for code, label in said.items() if code not in labels}
    return labels


def _say_band(question: Question, cell: str) -> str:
    if question.kind in DATES:
        return "/".join(reversed(cell.split("-")))
    if question.kind == Kind.LOCATION:
        north, east = (Decimal(one) / 10 + Decimal("0.05") for one in cell.split())
        return _("Around %(latitude)s, %(longitude)s") % {"latitude": north, "longitude": east}
    if (start := int(cell)) < 0:
        return _("Less than 0")
    width, sign = 10 ** (len(cell) - 1), "$" if question.kind == Kind.MONEY else ""
    if question.decimals or sign:
        ends = {"start": f"{sign}{start:,}", "end": f"{sign}{start + width:,}"}
        return _("%(start)s to less than %(end)s") % ends
    return f"{start:,}–{start + width - 1:,}" if width > 1 else cell
