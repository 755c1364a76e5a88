"""Reads the sheets of a workbook, XLSX, XLS or ODS, as tables.

A sheet is not a table: titles, headings in groups, merged cells, totals, sources and signatures stand in the same grid.
What belongs to the table is decided by layout.py; what does not is listed, never dropped in silence.
"""

from __future__ import annotations

import bisect
import itertools
import sys
from collections import deque
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import ExitStack, closing, suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path

from tequio.kit.tongue import gettext_noop as _
from tequio.tables.finding import Finding
from tequio.tables.limits import DEFAULT, Limits, Unreadable
from tequio.tables.reading import layout
from tequio.tables.reading.cells import kind_of, where_filled
from tequio.tables.reading.grid import Grid, GridSeen, Tab, letters_of
from tequio.tables.reading.layout import Span
from tequio.tables.reading.marks import HIDDEN_CELL, Marks
from tequio.tables.reading.ods import Ods
from tequio.tables.reading.package import Package, too_wide
from tequio.tables.reading.page import Page
from tequio.tables.reading.quantities import is_quantity
from tequio.tables.reading.runs import Run, Runs, Stretch, as_grid, as_rows, hold_back
from tequio.tables.reading.sheet import Margins, Row, Sheet
from tequio.tables.reading.sniffing import OLE, is_page
from tequio.tables.reading.tabbing import Survey, describe_others, omit_catalogues
from tequio.tables.reading.xls import Xls
from tequio.tables.reading.xlsx import Xlsx

_LONGEST_GAP = 1_000  # blank rows that are given one by one
_Covered = dict[int, tuple[Span, str | None]]  # column: the merged cell over it, and its label; None for a quantity


def tabs(path: Path, *, limits: Limits = DEFAULT) -> list[Tab]:
    """List the sheets of a workbook in their order, hidden ones too."""
    with closing(_open_file(path, limits)) as package:
        return _book(package).tabs


def read(path: Path, *, sheet: str | int | None = None, limits: Limits = DEFAULT) -> Sheet:
    """Read a sheet by its name or number (from 1); without one, the first visible one that holds a table."""
    with ExitStack() as opened:
        book = opened.enter_context(closing(Book(path, limits)))
        tab, found = book.find_table(sheet)
        found.findings[:0] = book.describe_tabs(tab, is_chosen=sheet is not None)
        opened.pop_all()
    return found


class Book:
    """An open workbook, for whoever reads several of its sheets; close it."""

    def __init__(self, path: Path, limits: Limits = DEFAULT) -> None:
        self.limits = limits
        with ExitStack() as opened:
            self._package = opened.enter_context(closing(_open_file(path, limits)))
            self.reader = _book(self._package)
            opened.pop_all()
        self.tabs = self.reader.tabs

    def close(self) -> None:
        """Close its file."""
        self._package.close()

    @cached_property
    def survey(self) -> Survey:
        """What its sheets hold."""
        return Survey(self.tabs, self.reader.tops(layout.SAMPLE))

    def find_table(self, sheet: str | int | None = None) -> tuple[Tab, Sheet]:
        """Begin the sheet that `read` reads. The workbook is closed after its last row."""
        if not self.tabs:
            raise Unreadable("empty", _("The workbook has no sheets."))
        listed = omit_catalogues(self.tabs)
        wanted = [tab for tab in listed if not tab.is_hidden] or listed
        tried = self.survey.in_order(wanted) if sheet is None and len(listed) > 1 else wanted
        for tab in tried if sheet is None else [_choose_tab(self.tabs, sheet)]:
            if found := _begin(self._package, self.reader, tab):
                return tab, found
        raise Unreadable(
            "empty", _("The sheet “%(name)s” is empty."), name=(wanted[0].name if sheet is None else str(sheet))
        )

    def read_tab(self, tab: Tab, *, below: Sheet | None = None) -> Sheet | None:
        """Begin one more sheet, None if it is empty. `below` is the sheet whose table it goes on, without a header."""
        return _begin(self._package, self.reader, tab, below.margins if below else None, is_last=False)

    def describe_tabs(self, tab: Tab, joined: Collection[Tab] = (), *, is_chosen: bool) -> list[Finding]:
        """Say which other sheets there are; unless one `is_chosen`, also those whose rows the table lacks."""
        listed = [one for one in omit_catalogues(self.tabs) if one not in joined]
        lacking = self.survey.findings(tab, joined) if len(listed) > 1 and not is_chosen else []
        return [*lacking, *describe_others(tab, listed)]


def read_all(path: Path, *, limits: Limits = DEFAULT) -> Iterator[Sheet]:
    """Read every sheet that is not empty, hidden ones too, one after the other."""
    listed = tabs(path, limits=limits)
    for tab in listed:
        package = _open_file(path, limits)
        try:
            found = _begin(package, _book(package), tab)
        except BaseException:
            package.close()
            raise
        if found is None:
            package.close()
        else:
            found.findings[:0] = describe_others(tab, listed)
            yield found


def read_grids(path: Path, watch: Callable[[], GridSeen], *, limits: Limits = DEFAULT) -> Iterator[tuple[Tab, Grid]]:
    """Give each sheet's cells where they stand, one sheet after the other; `watch` gives what notes the rest of it."""
    with closing(_open_file(path, limits)) as package:
        book = _book(package)
        for tab in book.tabs:
            yield tab, book.rows(tab, watch()) if isinstance(book, Ods) else as_grid(book.stretches(tab, watch()))


def _open_file(path: Path, limits: Limits) -> Package | Xls | Page:
    with suppress(OSError), path.open("rb") as file:
        head = file.read(len(OLE))
        if head == OLE:
            return Xls(path, limits)
        if not head.startswith(b"PK") and is_page(path):
            return Page(path, limits)
    return Package(path, limits)


def _book(package: Package | Xls | Page) -> Xlsx | Ods | Xls | Page:
    if isinstance(package, Xls | Page):
        return package
    return Ods(package) if package.has("content.xml") else Xlsx(package)


def _choose_tab(tabs_: Sequence[Tab], sheet: str | int) -> Tab:
    named = [tab for tab in tabs_ if tab.name == sheet]
    if found := named or [tab for tab in tabs_ if str(tab.number) == str(sheet).lstrip("0")]:
        return found[0]
    names = ", ".join(tab.name for tab in tabs_)
    says = _("The workbook has no sheet “%(sheet)s”. It has: %(names)s.")
    raise Unreadable("no-such-sheet", says, sheet=str(sheet), names=names)


def _begin(
    package: Package | Xls | Page,
    book: Xlsx | Ods | Xls | Page,
    tab: Tab,
    below: Margins | None = None,
    *,
    is_last: bool = True,
) -> Sheet | None:
    """Read the top of a sheet, None if it is empty; the package stays open until its rows have been read."""
    reading = _start_reading(book, tab, package.limits)
    if not reading.begin(below):
        return None
    if (links := reading.seen.links).is_expected:  # only the last row tells which columns need one for addresses
        deque(reading.rows([]), maxlen=0)
        reading = _start_reading(book, tab, package.limits)
        reading.seen.links.columns = sorted(links.hiding)
        reading.begin(below)
    findings = reading.findings
    rows = Runs(_close_after(reading.rows(findings), package) if is_last else reading.rows(findings))
    return Sheet(tab.name, reading.seen.links.widen_header(reading.header), rows, findings, reading.margins)


def _start_reading(book: Xlsx | Ods | Xls | Page, tab: Tab, limits: Limits) -> _Reading:
    seen = GridSeen(marks=Marks(is_kept=True))
    return _Reading(book.rows(tab, seen) if isinstance(book, Ods) else book.stretches(tab, seen), seen, limits)


def _close_after(rows: Iterator[Row | Run], package: Package | Xls | Page) -> Iterator[Row | Run]:
    with closing(package):
        yield from rows


@dataclass
class _Reading:
    """The table in a grid: where it stands, and its rows."""

    grid: Iterator[Stretch]
    seen: GridSeen
    limits: Limits
    header: list[str] = field(default_factory=list)
    findings: list[Finding] = field(default_factory=list)
    margins: Margins = field(default_factory=Margins)
    left: int = 0
    first: int = 1  # the first row of data
    top: list[tuple[int, dict[int, str]]] = field(default_factory=list)

    @property
    def width(self) -> int:
        """Return the number of columns."""
        return len(self.header)

    def begin(self, below: Margins | None = None) -> bool:
        """Read the first rows and find the header among them, or take the one it stands `below`; say if it has any."""
        while len(self.top) < layout.SAMPLE and (one := next(self.grid, None)):
            self.top += as_grid([one])
        if not self.top:
            return False
        if below:
            self.first, self.left, self.header = self.top[0][0], below.left, below.names
        else:
            self._find_header()
        self.seen.marks.begin(self.first, range(self.left, self.left + self.width))
        return True

    def _find_header(self) -> None:
        numbers, rows = _square_rows(self.top[: layout.SAMPLE])
        place = {number: index for index, number in enumerate(numbers)}
        spans = [
            replace(span, top=place[span.top], bottom=bisect.bisect_right(numbers, span.bottom) - 1)
            for row, some in self.seen.spans.items()
            if row in place
            for span in some
        ]
        for span in spans:  # a merged title may keep its text in every cell that it covers
            row = rows[span.top]
            if span.left < len(row) and set(filter(None, row)) == {row[span.left]}:
                row[span.left + 1 : span.right + 1] = [None] * len(row[span.left + 1 : span.right + 1])
        found = layout.find_header(rows, spans)
        names = layout.names(rows, found, spans)
        self.first = numbers[found.header_rows[-1]] + 1 if found.header_rows else numbers[found.first_data]
        edges = [rows[index] for index in found.header_rows] or rows[found.first_data : found.first_data + 1]
        self.left, right = _find_edges(edges, rows[found.first_data :])
        if right - self.left + len(self.seen.links.columns) > self.limits.most_columns:
            raise too_wide(self.limits.most_columns)
        names += [""] * (right - len(names))
        self.header = names[self.left : right]
        self.findings = layout.header_findings(rows, found, numbers)
        self.margins.top = rows[: found.header_rows[-1] + 1] if found.header_rows else []
        self.margins.names, self.margins.left = self.header, self.left

    def rows(self, findings: list[Finding]) -> Iterator[Row | Run]:
        """Yield the rows of the table; what was seen is added to the findings at the end."""
        below = itertools.chain((row for row in self.top if row[0] >= self.first), self.grid)
        rows = self.seen.marks.watch_rows(self._fill_merged(self._without_tail(self._cut_rows(below), findings)))
        yield from self.seen.links.widen_rows(rows, self.margins.aside, self.seen.units.padded)
        findings += [*self.seen.links.findings(self.header), *self.seen.marks.findings(self.header)]
        findings += self.seen.findings(dict(enumerate(self.header, start=self.left)))
        end = min((number for number, _cells in self.margins.aside), default=sys.maxsize)
        findings += self.seen.units.findings(dict(enumerate(self.header, start=self.left)), range(self.first, end))

    def _without_tail(self, rows: Iterator[Row | Run], findings: list[Finding]) -> Iterator[Row | Run]:
        last: deque[Row | Run] = deque()
        yield from hold_back(rows, layout.TAIL, last)
        yield from layout.without_tail(as_rows(last), self.width, findings, self.margins.aside)

    def _cut_rows(self, grid: Iterator[Stretch]) -> Iterator[Row | Run]:
        """Yield rows as wide as the table, with the blank ones between them."""
        before = self.first - 1
        for one in grid:
            if (
                isinstance(one, Run)
                and one.numbers[0] == before + 1
                and (run := one.cut_columns(self.left, self.width))
            ):
                before = run.numbers[-1]
                yield run
                continue
            for number, cells in one.grid() if isinstance(one, Run) else (one,):
                if number > before + 1:
                    yield from self._blank_rows(before, number)
                before = number
                row = [cells.pop(column, None) for column in range(self.left, self.left + self.width)]
                for column in (at for at, text in cells.items() if text.strip()):
                    self.seen.add("cells-outside", number, text=f"{letters_of(column)}{number}")
                yield number, row

    def _blank_rows(self, before: int, after: int) -> Iterator[Row]:
        if after - before - 1 > _LONGEST_GAP:
            self.seen.add("blank-rows-skipped", before + 2, text=f"{before + 2}–{after - 1}")
            after = before + 2
        return ((blank, [None] * self.width) for blank in range(before + 1, after))

    def _fill_merged(self, some: Iterator[Row | Run]) -> Iterator[Row | Run]:
        """Give a merged label to the empty cells that it covers; a quantity stays in its first cell alone."""
        under: _Covered = {}
        for one in some:
            if not under and self.seen.spans.keys().isdisjoint(one.numbers if isinstance(one, Run) else one[:1]):
                yield one
            else:
                yield from self._fill_rows(as_rows([one]), under)

    def _fill_rows(self, rows: Iterator[Row], under: _Covered) -> Iterator[Row]:
        for number, row in rows:
            for span in self._starting_spans(number):
                value = row[span.left - self.left] if span.left >= self.left else None
                if value and span.left <= self.left and span.right - self.left >= self.width - 1 and self.width > 1:
                    self.seen.add("section-row", number)
                    self.margins.headings.append(number)
                elif value:
                    under |= self._cover_columns(span, value)
                    self.seen.links.extend_link(span)
            is_filled = bool(under and where_filled(row))
            for column, (span, label) in list(under.items()):
                at = column + self.left
                if span.bottom < number:
                    del under[column]
                elif not is_filled or (number, at) == (span.top, span.left):
                    continue
                else:
                    row[column] = self._cover_cell(row[column], label, number, at, span)
            yield number, row

    def _cover_cell(self, held: str | None, label: str | None, number: int, at: int, span: Span) -> str | None:
        """Return what stands in a covered cell. A file may keep a value there, which nobody sees."""
        if label is None:
            self.seen.add("merged-quantity", number, span.left, f"{letters_of(at)}{number}")
            return None
        if held is None:
            self.seen.add("merged-cells", number, text=f"{letters_of(at)}{number}")
        elif held != label:
            self.seen.marks.add(HIDDEN_CELL, number, at)
        return held or label

    def _cover_columns(self, span: Span, value: str) -> _Covered:
        """Say what each column of a merged cell gets; a key that reaches into a column of amounts is none of them."""
        columns = range(span.left - self.left, min(span.right + 1 - self.left, self.width))
        labelled = [at for at in columns if not is_quantity(value, self.header[at], is_first=at == 0)]
        is_formatted = span.left in self.seen.units.with_unit and kind_of(value) in ("number", "year")
        if columns[0] in labelled and not is_formatted:
            return dict.fromkeys(labelled, (span, value))
        return dict.fromkeys(columns, (span, None))

    def _starting_spans(self, number: int) -> Iterator[Span]:
        """Yield the merged cells that begin in a row, from left to right; those that overlap in it are left out."""
        last = -1
        for span in sorted(self.seen.spans.pop(number, ()), key=lambda one: one.left):
            if span.left > last and span.left < self.left + self.width:
                last = span.right
                yield span


def _square_rows(top: Sequence[tuple[int, dict[int, str]]]) -> tuple[list[int], list[list[str | None]]]:
    """Return the first rows with the blank ones between them, all of one width, and their numbers."""
    width = 1 + max((column for _number, cells in top for column in cells), default=-1)
    numbers: list[int] = []
    rows: list[list[str | None]] = []
    for number, cells in top:
        if numbers and number > numbers[-1] + 1:
            numbers.append(number - 1)  # one blank row stands for all of a gap
            rows.append([None] * width)
        numbers.append(number)
        rows.append([cells.get(column) for column in range(width)])
    return numbers, rows


def _find_edges(header: Sequence[Sequence[str | None]], below: Sequence[Sequence[str | None]]) -> tuple[int, int]:
    """Return the first column of a table and the one after its last: the named ones, and filled ones beside them."""
    named = {column for row in header for column in where_filled(row)}
    filled = {column for row in below for column in where_filled(row)}
    left, right = min(named, default=0), max(named, default=-1) + 1
    while left - 1 in filled:
        left -= 1
    while right in filled:
        right += 1
    return left, right
