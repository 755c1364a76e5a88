"""Counts as tables that people read: one for each question, or for each row of a matrix.

Every count passes through a teller, which may round or withhold it. Shares, bars, means and the order of the rows
follow from what it told, so that they say nothing more. Of rounded counts, shares and means are ranges.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from django.utils.translation import gettext as _

from tequio.kit.bounds import Bounds, bound_count, bound_mean, bound_shares
from tequio.kit.suppression import LEAST
from tequio.questionnaires.models import Question
from tequio.questionnaires.results.queries.counting import OPEN_ENDED, name_question
from tequio.questionnaires.results.queries.joins import join_options
from tequio.questionnaires.results.vocab import ANSWERED, IN_WORDS, MOST_ROWS, REST, SUM
from tequio.questionnaires.vocab import DATES, JOINS, MOST_DECIMALS, NUMBERS, OTHER, Kind
from tequio.web.bars import Bar, make_bars, make_share_bar
from tequio.web.templatetags.tequio import mean_range

Teller = Callable[[str, int], int | None]  # is given the name of a cell and its count


@dataclass(frozen=True)
class Cell:
    """One answer and how many gave it, None if that is withheld. Of a ranking: how many put it first."""

    code: str
    label: str
    count: int | None
    mean_place: Decimal | None = None  # only of exact counts, as a table's `mean`
    place_bounds: Bounds | None = None
    share: Bounds | None = None  # of those who answered
    former_labels: tuple[str, ...] = ()  # how earlier versions worded it, the newest first
    former_codes: tuple[str, ...] = ()  # of the options that are counted with it
    people: Bounds | None = None  # what its count stands for

    @property
    def note(self) -> str:
        """Its mean place, and how it read before, in words."""
        place = mean_range(self.place_bounds) if self.place_bounds else self.mean_place
        said = _("Mean position: %(place)s") % {"place": place} if place else ""
        return " · ".join(filter(None, [said, _say_former(self.former_labels)]))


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
    mean_bounds: Bounds | None = None
    is_exact: bool = True
    former_texts: tuple[str, ...] = ()
    former_rows: tuple[str, ...] = ()
    people: Bounds | None = None  # what `answered` stands for

    @property
    def text_note(self) -> str:
        """How its question read before, in words."""
        return _say_former(self.former_texts)

    @property
    def row_note(self) -> str:
        """How its row read before."""
        return _say_former(self.former_rows)

    @property
    def heading(self) -> str:
        """What its counts are of."""
        return _("Put it first") if self.kind == Kind.RANKING else _("How many")

    @property
    def bars(self) -> list[Bar]:
        """Its cells for `components/bars.html`."""
        if self.is_exact:
            bars = make_bars(((one.label, one.count) for one in self.cells), self.answered)
        else:
            bars = [make_share_bar(one.label, one.count, one.share, one.people) for one in self.cells]
        return [replace(bar, note=cell.note) for bar, cell in zip(bars, self.cells, strict=True)]


def lay_tables(
    questions: Sequence[Question],
    counts: Mapping[str, Mapping[str, int]],
    tell: Teller,
    *,
    is_exact: bool,
    least: int = LEAST,
    counted: int | None = None,
) -> list[Table]:
    """Lay out the questions of all versions, given the newest first; those that are no longer asked come last.

    `least` is what the teller rounds to, and `counted` the published number of responses.
    """
    questions, counts = join_options(questions, counts)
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
            is_exact=is_exact,
            former_texts=_list_former(one.text for one in same),
        )
        laid = _Laying(same, name, cells, tell, is_exact).fill_table(table)
        tables += (_add_bounds(one, question, 1 if is_exact else least, counted) for one in laid)
    return tables


def _add_bounds(table: Table, question: Question, least: int, counted: int | None) -> Table:
    """Add what follows from the figures that a table publishes. It sees no others."""
    whole, counts = bound_count(table.answered, least, total=counted), [one.count for one in table.cells]
    cells = [replace(one, people=bound_count(one.count, least, total=counted)) for one in table.cells]
    table = replace(table, people=whole, cells=cells)
    if not table.answered:
        return table
    shares = bound_shares(counts, whole, least, may_overlap=table.kind == Kind.MULTIPLE)
    cells, mean = [replace(one, share=share) for one, share in zip(table.cells, shares, strict=True)], None
    if not table.is_exact and table.kind == Kind.RANKING:
        cells = [replace(one, place_bounds=_bound_place(one.share, question)) for one in cells]
    elif not table.is_exact and table.kind == Kind.SCALE and any(counts):
        mean = bound_mean({int(one.code): bound_count(one.count, least) for one in cells}, whole)
    return replace(table, cells=cells, mean_bounds=mean)


def _bound_place(first: Bounds | None, question: Question) -> Bounds | None:
    """Whoever did not put an option first put it second at best, and last at worst."""
    last = _find_last_place(question)
    return Bounds(2 - first.high, last - (last - 1) * first.low) if first else None


def _find_last_place(question: Question) -> int:
    return min(question.places + 1, len(question.options))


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
            rows = [one.row_labels for one in self.same]
            for code, label in _join_labels(rows).items():
                answered = self.tell(ANSWERED, self.counts[f"{code}:{ANSWERED}"])
                row = replace(table, row=label, row_code=code, answered=answered, cells=self._list_cells(f"{code}:"))
                yield replace(row, former_rows=_list_former(each.get(code) for each in rows))
        elif question.kind == Kind.RANKING:
            cells = [replace(one, mean_place=self._find_place(one.code, table.answered)) for one in self._list_cells()]
            cells.sort(key=lambda one: (one.mean_place is None, one.mean_place or 0))
            # Of rounded points it is an estimate, good only for the order.
            yield replace(table, cells=cells if self.is_exact else [replace(one, mean_place=None) for one in cells])
        else:
            cells = self._list_bands() if question.kind in OPEN_ENDED else self._list_cells()
            if question.kind == Kind.MULTIPLE:
                cells.sort(key=lambda one: -(one.count or 0))
            yield replace(table, cells=cells, mean=self._find_mean(table.answered))

    def _tell_cell(self, cell: str, count: int) -> int | None:
        return self.tell(f"{self.name}/{cell}", count)

    def _list_cells(self, row: str = "") -> list[Cell]:
        """List every option, chosen or not: a list of the chosen ones would betray them."""
        versions = [one.labels for one in self.same]
        question, labels = self.same[0], _join_labels(versions)
        if question.kind == Kind.YES_NO:
            labels = {"yes": _("Yes"), "no": _("No")}
        elif question.kind == Kind.SCALE:
            labels = {str(n): f"{n} · {labels[str(n)]}" if labels.get(str(n)) else str(n) for n in question.points}
        elif any(one.has_other for one in self.same):
            labels.setdefault(OTHER, _("Another answer"))
        cells = (
            Cell(code, said, self._tell_cell(row + code, self.counts[row + code])) for code, said in labels.items()
        )
        joins = {
            one["code"]: tuple(code for code in one.get(JOINS, ()) if code not in labels) for one in question.options
        }
        return [
            replace(
                one,
                former_labels=_list_former(each.get(one.code) for each in versions),
                former_codes=joins.get(one.code, ()),
            )
            for one in cells
        ]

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

    def _find_mean(self, answered: int | None) -> Decimal | None:
        """Of people the public reads no true mean: it would tell of the hidden ones."""
        if not answered or not self.is_exact or self.same[0].kind not in (*NUMBERS, Kind.SCALE):
            return None
        return round(Decimal(self.counts[SUM]).scaleb(-MOST_DECIMALS) / answered, 2)

    def _find_place(self, code: str, answered: int | None) -> Decimal | None:
        """Return an option's mean place; whoever left it out put it last. Points are told as so many first places."""
        last, points = _find_last_place(self.same[0]), self.counts[f"{code}:{SUM}"]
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


def _list_former(wordings: Iterable[str | None]) -> tuple[str, ...]:
    """Return the other words of something, given those of each version, the newest first."""
    return tuple(dict.fromkeys(filter(None, wordings)))[1:]


def _say_former(wordings: Sequence[str]) -> str:
    return _("It read before: “%(words)s”") % {"words": " / ".join(wordings)} if wordings else ""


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
