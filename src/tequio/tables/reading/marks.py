"""What a sheet holds besides the values of its cells: hidden and struck ones, comments, text boxes, pictures.

A table has no room for these. Findings name their cells and never quote them: a comment may speak of a person.
Above the header they are what any form has, a logo or a help for filling it in, and no reason for a warning.
"""

from __future__ import annotations

from bisect import insort
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from tequio.kit.ordinal import name_column
from tequio.kit.tongue import ngettext
from tequio.tables.finding import MOST_EXAMPLES, Example, Finding, note, warning
from tequio.tables.reading.colours import ROWS, Colours
from tequio.tables.reading.package import too_big
from tequio.tables.reading.runs import Run, as_rows
from tequio.tables.reading.sheet import Row

HIDDEN_ROW, HIDDEN_CELL, STRUCK = "hidden-rows", "hidden-cells", "struck-cells"
COMMENT, TEXT_BOX, PICTURE = "cell-comments", "text-boxes", "pictures"
UNREAD_LINK, PAGE_CELL, PAGE_TEXT, AROUND = "links-not-read", "page-cells", "page-text", "around-table"
LOOSE = 0  # the row of what is tied to the page, and to no cell
_HEAD, _LOGOS = 3, 3  # in so many rows above the data, more pictures side by side name columns: parties' emblems
_MOST_WAITING = 500_000

_LOSSES = {
    HIDDEN_ROW: ngettext(
        "1 row is hidden or filtered out, and is read like the others. Delete it if it should not count.",
        "%(n)s rows are hidden or filtered out, and are read like the others. Delete those that should not count.",
    ),
    HIDDEN_CELL: ngettext(
        "1 cell holds a value that the sheet does not show. It is read too; delete it if it should not count.",
        "%(n)s cells hold values that the sheet does not show. They are read too; delete those that should not count.",
    ),
    STRUCK: ngettext(
        "1 cell has text that is struck out, and is read like the others. Delete what no longer holds.",
        "%(n)s cells have text that is struck out, and are read like the others. Delete what no longer holds.",
    ),
    COMMENT: ngettext(
        "1 cell has a comment, which is not read. If it matters, write it in a column.",
        "%(n)s cells have comments, which are not read. If they matter, write them in a column.",
    ),
    TEXT_BOX: ngettext(
        "1 text box lies over the sheet and is not read. If it matters, write its text in a cell.",
        "%(n)s text boxes lie over the sheet and are not read. If they matter, write their text in cells.",
    ),
    PICTURE: ngettext(
        "1 picture or check box lies over the rows and is not read. If it says something, write that in a cell.",
        "%(n)s pictures or check boxes lie over the rows and are not read. If they say something, write that in cells.",
    ),
    UNREAD_LINK: ngettext(
        "The address of 1 link is calculated by a formula and is not read. Write it in a column.",
        "The addresses of %(n)s links are calculated by formulas and are not read. Write them in a column.",
    ),
    PAGE_CELL: ngettext(
        "The page has 1 cell below its table that is not part of it. It was left out.",
        "The page has %(n)s cells below its table that are not part of it. They were left out.",
    ),
}
_NOTES = {
    AROUND: ngettext(
        "1 comment, link, text box or picture stands apart from the data and is not read.",
        "%(n)s comments, links, text boxes or pictures stand apart from the data and are not read.",
    ),
    PAGE_TEXT: ngettext(
        "The page has 1 text outside its table, which is not read.",
        "The page has %(n)s texts outside its table, which are not read.",
    ),
}


@dataclass
class Marks:
    """Counts marks, with the first places of each. Until `begin` tells where the data are, they wait."""

    is_kept: bool = False  # nothing is, for whoever wants the cells alone
    hidden_columns: set[int] = field(default_factory=set)
    hidden_until: int = 0
    colours: Colours = field(default_factory=Colours)
    counts: Counter[str] = field(default_factory=Counter)
    places: dict[str, list[tuple[int, int]]] = field(default_factory=lambda: defaultdict(list))
    waiting: list[tuple[str, int, int]] = field(default_factory=list)
    first: int = 0
    last: int = 0
    columns: range = range(0)
    hidden_values: Counter[int] = field(default_factory=Counter)

    def add(self, code: str, row: int, column: int = -1) -> None:
        """Remember a mark of a cell, or of a whole row."""
        if not self.is_kept:
            return
        if not self.first or code == PICTURE:
            self.waiting.append((code, row, column))
            if len(self.waiting) > _MOST_WAITING:
                raise too_big()
        elif row >= self.first or (row == LOOSE and code == TEXT_BOX):
            self._count_mark(code, row, column)
        elif code not in {HIDDEN_ROW, HIDDEN_CELL, STRUCK}:
            self._count_mark(AROUND, row, column)

    def hide_columns(self, columns: range) -> None:
        """Remember hidden columns; a sheet names them from left to right."""
        self.hidden_columns.update(range(max(columns.start, self.hidden_until), columns.stop))
        self.hidden_until = max(self.hidden_until, columns.stop)

    def _count_mark(self, code: str, row: int, column: int) -> None:
        self.counts[code] += 1
        insort(self.places[code], (row, column))
        del self.places[code][MOST_EXAMPLES:]

    def begin(self, first: int, columns: range) -> None:
        """Take the first row of data, and the columns of the table."""
        self.first, self.columns = first, columns
        waiting, self.waiting = self.waiting, []
        for one in waiting:
            self.add(*one)

    def watch_rows(self, rows: Iterator[Row | Run]) -> Iterator[Row | Run]:
        """Yield the rows of the table, to learn where it ends and what its hidden columns hold."""
        hidden = [at for at, column in enumerate(self.columns) if column in self.hidden_columns]
        for one in rows:
            for row in as_rows([one]) if self.last < ROWS else ():
                self.colours.add_row(row)
            self.last = one.numbers[-1] if isinstance(one, Run) else one[0]
            for at in hidden:
                self.hidden_values[at] += sum(map(bool, one.columns[at] if isinstance(one, Run) else [one[1][at]]))
            yield one

    def findings(self, header: Sequence[str]) -> Iterator[Finding]:
        """Say what the table lacks, once its rows have been read."""
        above = Counter(row for _code, row, at in set(self.waiting) if self.first - _HEAD <= row and at in self.columns)
        while self.waiting:
            code, row, column = self.waiting.pop()
            is_within = row <= self.last and (self.first <= row or above[row] > _LOGOS)
            self._count_mark(code if is_within and column in self.columns else AROUND, row, column)
        for at, count in sorted((+self.hidden_values).items()):
            says = ngettext(
                "Column “%(place)s” is hidden, and its value is read too. Delete it if it should not be seen.",
                "Column “%(place)s” is hidden, and its %(n)s values are read too. Delete it if it should not be seen.",
            )
            place = header[at] or name_column(self.columns[at] + 1)
            yield warning("hidden-column", says, count=count, column=header[at], place=place).as_loss()
        yield from self.colours.findings(header, self.columns.start)
        for code, says in (_LOSSES | _NOTES).items():
            if count := self.counts[code]:
                where = [
                    Example(row, f"{name_column(at + 1)}{row}" if at >= 0 else "")
                    for row, at in self.places[code]
                    if row
                ]
                said = (warning if code in _LOSSES else note)(code, says, count=count, at=where)
                yield said.as_loss() if code in _LOSSES else said
