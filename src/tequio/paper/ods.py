"""OpenDocument spreadsheets (.ods), read as workbooks. Formulas are never run: their last value is read."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from lxml.etree import _Element as Element

from tequio.paper import odt
from tequio.paper.package import Package, Unreadable, attribute, local_name, whole_number
from tequio.paper.positions import TextStyles
from tequio.paper.workbook import LAST_COLUMN, MOST_CELLS, MOST_SHEETS, Cell, Row, Sheet, Workbook

_MOST_LETTERS = 20_000_000  # of all cells, each as often as it is repeated
_MONTH = re.compile(r"(?:[^\W\d]+|\d{1,2})\W{1,3}(?:de )?\d{2,4}|\d{4}\W\d\d")
_CELLS = ("table-cell", "covered-table-cell")


def read(package: Package) -> Workbook:
    """Read the cells as they are shown, but dates, which are written with their year first."""
    root = package.xml("content.xml")
    common = package.xml("styles.xml") if package.has("styles.xml") else None
    hidden = {
        attribute(style, "name")
        for style in root.iterfind(".//{*}style")
        if any(attribute(each, "display") == "false" for each in style)
    }
    tables = root.findall("{*}body/{*}spreadsheet/{*}table")
    if len(tables) > MOST_SHEETS:
        raise Unreadable("too-many")
    reader = _Reader(odt.read_unseen(common, root), TextStyles(common, root))
    sheets = tuple(reader.read_sheet(table, attribute(table, "style-name") in hidden) for table in tables)
    return Workbook(sheets, {}, any(name.startswith(("Basic/", "Scripts/")) for name in package.names))


@dataclass
class _Reader:
    styles: odt.Styles
    positions: TextStyles
    cells: int = 0
    letters: int = 0

    def read_sheet(self, table: Element, is_hidden: bool) -> Sheet:
        columns = {
            at: column
            for column, numbers in _count_repeated(table.iterfind(".//{*}table-column"), "columns")
            for at in range(numbers.start, min(numbers.stop, LAST_COLUMN + 1))
        }
        rows: list[Row] = []
        merged: list[tuple[int, int, int, int]] = []
        for row, numbers in _count_repeated(table.iterfind(".//{*}table-row"), "rows"):
            said = list(self._read_cells(row, columns, numbers.stop - numbers.start))
            for number in numbers if said else ():
                cells = (Cell(number, at, text, uncrossed=seen) for at, _, text, seen in said)
                rows.append(Row(number, tuple(cells), _is_collapsed(row)))
            for at, cell, _, _ in said:
                high, wide = _count(cell, "rows-spanned"), _count(cell, "columns-spanned")
                if high * wide > 1:
                    merged.append((numbers.start, at, numbers.start + high - 1, at + wide - 1))
        unseen = frozenset(at for at, column in columns.items() if _is_collapsed(column))
        return Sheet(attribute(table, "name") or "", tuple(rows), tuple(merged), is_hidden, unseen)

    def _read_cells(
        self, row: Element, columns: Mapping[int, Element], times: int
    ) -> Iterator[tuple[int, Element, str, str]]:
        """Yield each cell that says something with its column, its words, and those of them that can be seen."""
        for cell, numbers in _count_repeated((each for each in row if local_name(each) in _CELLS), "columns"):
            usual = (attribute(each, "default-cell-style-name") for each in (row, columns.get(numbers.start, row)))
            if len(cell):
                self.positions.spell(cell, attribute(cell, "style-name") or next(filter(None, usual), None))
            text = _read_cell(cell, {}, "")
            for at in numbers if text else ():
                self.cells += times
                self.letters += times * (len(text) + sum(1 for _ in cell.iter()))
                if self.cells > MOST_CELLS or self.letters > _MOST_LETTERS:
                    raise Unreadable("too-many")
                style = attribute(cell, "style-name") or attribute(columns.get(at, row), "default-cell-style-name")
                is_covered = local_name(cell) == "covered-table-cell"
                yield at, cell, text, "" if is_covered else _read_cell(cell, self.styles, style or "")


def _read_cell(cell: Element, styles: odt.Styles, style: str) -> str:
    shown, day = odt.read_cell_words(cell, styles, style), attribute(cell, "date-value")
    if not (shown and day):
        return shown
    is_month = day[8:10] == "01" and _MONTH.fullmatch(shown) and day[2:4] in shown
    return day[:7] if is_month else day[:10]


def _count_repeated(elements: Iterator[Element], what: str) -> Iterator[tuple[Element, range]]:
    """Yield rows or columns, each with the numbers that it stands for, from 1."""
    end = 1
    for each in elements:
        start, end = end, end + _count(each, f"{what}-repeated")
        yield each, range(start, end)


def _count(element: Element, what: str) -> int:
    return max(whole_number(attribute(element, f"number-{what}"), 1), 1)


def _is_collapsed(element: Element) -> bool:
    return attribute(element, "visibility") in ("collapse", "filter")
