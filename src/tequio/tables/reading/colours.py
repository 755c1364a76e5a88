"""Colours that say something: in the empty cells of a timetable or a traffic light, or behind a few values.

The first rows tell. A colour that a cell with a value has in the same row is that row's, a band or a total,
as far as it goes without a gap.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import pairwise

from tequio.kit.ordinal import name_column
from tequio.kit.tongue import ngettext
from tequio.tables.finding import Example, Finding, warning
from tequio.tables.reading.cells import where_filled
from tequio.tables.reading.sheet import Row

ROWS, COLUMNS = 100, 200  # of a sheet, in which colours are looked at
_MOST_STYLES = 200_000
_BAND = 0.7  # of the values of a row have a colour that is the row's
_WHITES = {"rgb=FFFFFF", "theme=0", "indexed=1", "indexed=9", "indexed=65"}


@dataclass
class Colours:
    """The painted cells at the top of a sheet, and the rows of the table among them."""

    painted: dict[tuple[int, int], str] = field(default_factory=dict)
    rows: dict[int, list[int]] = field(default_factory=dict)  # and the table's columns that each one fills

    def paint(self, rows: range, columns: range, colour: str) -> None:
        """Remember the background of cells; white is none."""
        for row in range(rows.start, min(rows.stop, ROWS + 1)) if colour else ():
            self.painted |= {(row, column): colour for column in range(columns.start, min(columns.stop, COLUMNS))}

    def add_row(self, row: Row) -> None:
        """Remember a row of the table."""
        if row[0] <= ROWS and (filled := where_filled(row[1])):
            self.rows[row[0]] = filled

    def findings(self, header: Sequence[str], left: int) -> Iterator[Finding]:
        """Say which named columns have colours and no values, and which values a colour singles out."""
        rows = list(self.rows.values())
        filled = set().union(*(rows[1:] if len(rows) > 3 else rows))  # the first may number weeks
        usual = {row: {self.painted.get((row, left + at)) for at in some} - {None} for row, some in self.rows.items()}
        cells: list[tuple[int, int]] = []
        for column in (left + at for at, name in enumerate(header[:COLUMNS]) if name and at not in filled):
            own = {row: one for row in self.rows if (one := self.painted.get((row, column))) not in usual[row]}
            usual |= {row: set() for row, colour in own.items() if not colour}  # its band has ended
            if len(set(own.values())) > 1:
                cells += [(row, column) for row, colour in own.items() if colour]
        if cells:
            says = ngettext(
                "1 column has colours and no values, and colours are not read. Write in its cells what they mean.",
                "%(n)s columns have colours and no values, and colours are not read. Write in their cells what they "
                "mean.",
            )
            at = [Example(row, f"{name_column(column + 1)}{row}") for row, column in sorted(cells)]
            yield warning("colours-only", says, count=len({column for _row, column in cells}), at=at).as_loss()
        if cells := self._find_singled(left):
            says = ngettext(
                "A colour singles out 1 cell of the first rows, and colours are not read. If it means something, "
                "write that in a column.",
                "Colours single out %(n)s cells of the first rows, and colours are not read. If they mean something, "
                "write that in a column.",
            )
            at = [Example(row, f"{name_column(column + 1)}{row}") for row, column in cells]
            yield warning("coloured-cells", says, count=len(cells), at=at).as_loss()

    def _find_singled(self, left: int) -> list[tuple[int, int]]:
        """Return the values that are painted unlike both their row and their column, at no regular step."""
        columns: dict[int, dict[int, str]] = {}
        for row, some in self.rows.items() if self.painted else ():
            own = {left + at: self.painted.get((row, left + at), "") for at in some}
            colour, times = Counter(own.values()).most_common(1)[0]
            if not colour or times < min(_BAND * len(own), max(2, len(own) - 1)):
                for column in list(own)[1:]:  # the first names the row, and its colour tells its level
                    columns.setdefault(column, {})[row] = own[column]
        cells: list[tuple[int, int]] = []
        for column, own in columns.items():
            often = Counter(own.values())
            usual = "" if often[""] * 4 > len(own) else often.most_common(1)[0][0]
            odd = [row for row, colour in own.items() if colour not in {"", usual}]
            if len(odd) < 3 or {after - one for one, after in pairwise(odd)} != {max(2, odd[1] - odd[0])}:
                cells += [(row, column) for row in odd]
        return sorted(cells)


@dataclass
class CellFills:
    """Takes the XML of XLSX's styles; `colours` has the background of each cell style that paints one."""

    colours: dict[int, str] = field(default_factory=dict)
    fills: dict[int, str] = field(default_factory=dict)
    inside: str = ""
    number: int = -1
    is_solid: bool = False

    def start(self, name: str, attributes: dict[str, str]) -> None:
        """Take the beginning of an element."""
        if name in {"fills", "cellXfs", "cellStyleXfs", "dxfs"}:
            self.inside, self.number = name, -1
        self.number += name in {"fill", "xf"}
        if name == "patternFill":
            self.is_solid = attributes.get("patternType", "none") != "none"
        elif name == "fgColor" and self.inside == "fills" and self.is_solid and self.number < _MOST_STYLES:
            colour = " ".join(
                f"{key}={value[-6:].upper()}"
                for key, value in sorted(attributes.items())[:4]
                if value != "0" or key != "tint"
            )
            self.fills[self.number] = "" if colour in _WHITES else colour[:100]
        elif name == "xf" and self.inside == "cellXfs" and self.number < _MOST_STYLES:
            fill = attributes.get("fillId", "")[:9]
            if fill.isdecimal() and self.fills.get(int(fill)):
                self.colours[self.number] = self.fills[int(fill)]
