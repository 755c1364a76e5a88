"""Reads the sheets of an XLSX package cell by cell, as they are stored: ECMA-376 part 1, chapter 18.

Nothing is held in memory but some rows, the number formats and the first shared texts. A parser reads with care; the
regular stretches of a long sheet are skimmed, as fast as python-calamine reads them. That library allocates a sheet's
whole rectangle (one cell in the last corner of Excel's grid aborts the process), gives an error as an empty cell, and
tells neither formats nor formulas, so that the XML would have to be read a second time.
"""

from __future__ import annotations

import operator
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import compress, islice

from tequio.kit.superscripts import apply_cell_font
from tequio.tables.finding import MOST_EXAMPLES
from tequio.tables.limits import Unreadable
from tequio.tables.reading import archive, colours, formats, skimming
from tequio.tables.reading.formats import Format
from tequio.tables.reading.grid import MOST_SURVEYED, Grid, GridSeen, Tab, Top, narrow
from tequio.tables.reading.links import Formula
from tequio.tables.reading.marks import HIDDEN_CELL, HIDDEN_ROW, STRUCK
from tequio.tables.reading.package import Package, attribute, read_again, refuse_long, too_big, too_wide
from tequio.tables.reading.richtext import TAGS, CellFonts, RichText
from tequio.tables.reading.runs import Stretch, as_grid, gather
from tequio.tables.reading.stored import SharedTexts, Stored, join_rich_text
from tequio.tables.reading.xlsxparts import LAST_COLUMN, column_of, is_hidden, read_relations, read_whole, survey_sheet

_MOST_PATTERNS = 8  # that are learnt from one sheet
_MOST_FORMATS = 20_000
_LAST_ROW = 1 << 31
_Ways = Sequence[tuple[str, Format]]


class Xlsx:
    """A workbook in an open package."""

    def __init__(self, package: Package) -> None:
        self.package = package
        main = self._target_of("", "/officeDocument") or "xl/workbook.xml"
        relations = read_relations(package, main)
        self.from_1904 = False
        self.tabs: list[Tab] = []

        def start(name: str, attributes: dict[str, str]) -> None:
            if name == "workbookPr":
                self.from_1904 = attributes.get("date1904", "") in {"1", "true"}
            elif name == "sheet":
                kind, target = relations.get(attribute(attributes, "id"), ("", ""))
                if kind.endswith("/worksheet"):
                    hidden = attributes.get("state", "visible") != "visible"
                    self.tabs.append(Tab(len(self.tabs) + 1, attributes.get("name", ""), hidden, target))

        package.read(main, start=start)
        by_kind = {kind.rpartition("/")[2]: target for kind, target in relations.values()}
        self._fonts = CellFonts()
        self._fills = colours.CellFills()
        self.styles = self._read_styles(by_kind.get("styles", ""))
        self._texts_part = by_kind.get("sharedStrings", "")
        self._texts: SharedTexts | None = None

    def _target_of(self, part: str, kind: str) -> str:
        related = read_relations(self.package, part).values()
        return next((target for one, target in related if one.endswith(kind)), "")

    def _read_styles(self, part: str) -> list[Format]:
        """Return the number format of each cell style."""
        own: dict[int, Format] = {}
        styles: list[Format] = []
        inside: list[str] = []

        def start(name: str, attributes: dict[str, str]) -> None:
            self._fonts.start(name, attributes)
            self._fills.start(name, attributes)
            number = read_whole(attributes.get("numFmtId"))
            if name in {"cellXfs", "cellStyleXfs", "dxfs"}:
                inside[:] = [name]
            elif name == "numFmt" and not inside:
                own[number] = formats.read_format(attributes.get("formatCode", ""))
            elif name == "xf" and inside == ["cellXfs"]:
                styles.append(own.get(number) or own.setdefault(number, formats.built_in(number)))
            if len(own) > _MOST_FORMATS:
                raise too_big()

        if part and self.package.has(part):
            self.package.read(part, start=start)
        return styles

    def tops(self, count: int) -> dict[Tab, Top | None]:
        """Return the first rows of each sheet; None for one that cannot be read."""
        self._shared_texts()
        found: dict[str, Top] = {}
        for part in {tab.part for tab in self.tabs[:MOST_SURVEYED]}:
            with suppress(Unreadable):
                first = islice(as_grid(self._read_grid(self.package.chunks(part), GridSeen())), count)
                found[part] = [(number, narrow(cells)) for number, cells in first]
        return {tab: found.get(tab.part) for tab in self.tabs}

    def rows(self, tab: Tab, seen: GridSeen) -> Grid:
        """Yield the rows of a sheet that hold something."""
        return as_grid(self.stretches(tab, seen))

    def stretches(self, tab: Tab, seen: GridSeen) -> Iterator[Stretch]:
        """Yield the same rows, many at once where they were skimmed."""
        self._shared_texts()
        unpacked = self.package.scratch()
        survey_sheet(self.package, tab.part, seen, unpacked)
        yield from self._read_grid(read_again(unpacked), seen)

    def _shared_texts(self) -> SharedTexts:
        if self._texts is None:
            self._texts = SharedTexts(self.package, self._texts_part)
        return self._texts

    def _read_grid(self, chunks: Iterator[bytes], seen: GridSeen) -> Iterator[Stretch]:
        stored = Stored(seen, self.from_1904, self._shared_texts())
        reader = _Rows(self.styles, stored, seen, self.package.limits.most_cells, self._fonts.shifts)
        reader.struck, reader.fills = self._fonts.struck, self._fills.colours if seen.marks.is_kept else {}
        reader.marked = {*reader.shifts, *reader.struck, *(at for at, one in enumerate(self.styles) if one.hides_text)}
        pieces = skimming.skim(chunks, self.package.limits, "row", reader.count_ended, reader.take_many)
        for _piece in self.package.parse(pieces, start=reader.start, end=reader.end, text=reader.text, is_long=True):
            refuse_long(reader.parts, self.package.limits)
            yield from reader.ready
            reader.ready.clear()


@dataclass
class _Rows:
    """Takes the XML of a sheet and puts its rows together."""

    styles: list[Format]
    stored: Stored
    seen: GridSeen
    left: int  # cells that may still come
    shifts: dict[int, int]
    rich: RichText | None = None
    ready: list[Stretch] = field(default_factory=list)
    row: int = 0
    column: int = -1
    cells: dict[int, str] = field(default_factory=dict)
    cell: dict[str, str] = field(default_factory=dict)
    is_text: bool = False
    is_formula: bool = False
    is_past: bool = False  # the rows; below them, “xdr:row” tells where a button or a check box stands
    parts: list[str] = field(default_factory=list)
    columns: dict[str, int] = field(default_factory=dict)
    spoken: int = 0
    ended: int = 0
    width: int = 0  # of the pattern by which rows are skimmed
    same: tuple[re.Pattern[str], list[str]] | None = None  # a quicker one, and the attributes of its columns
    learnt: int = 0
    struck: set[int] = field(default_factory=set)  # styles
    marked: set[int] = field(default_factory=set)  # styles whose cells are not skimmed
    fills: dict[int, str] = field(default_factory=dict)  # by style
    is_hidden: bool = False
    formula: Formula = field(default_factory=Formula)

    def start(self, name: str, attributes: dict[str, str]) -> None:
        """Take the beginning of an element."""
        if name == "c":
            self.cell = attributes
            self.is_formula, self.rich = False, None
        elif name == "v" or name == "t":
            self.is_text = not self.spoken
        elif name == "f":
            self.is_formula = True
            if self.seen.links.is_expected:
                self.formula.begin(attributes)
        elif name == "row":
            self._begin(attributes)
        elif name == "rPh":
            self.spoken += 1
        elif name in TAGS:
            self.rich = self.rich or RichText()
            self.rich.start(name, attributes, len(self.parts))
        elif name == "col" and is_hidden(attributes, "width"):
            first, last = read_whole(attributes.get("min")), min(read_whole(attributes.get("max")), LAST_COLUMN)
            self.seen.marks.hide_columns(range(first - 1, last))
        elif name.endswith((":c", ":v", ":t")) or (name.endswith(":row") and not self.is_past):
            # Half of the cells under another prefix: no program writes so, and none may be lost.
            raise archive.broken_file()

    def text(self, text: str) -> None:
        """Take a piece of a value."""
        if self.is_text:
            self.parts.append(text)
        elif self.formula.is_open:
            self.formula.add(text)

    def end(self, name: str) -> None:
        """Take the end of an element."""
        if name == "c":
            reference = self.cell.get("r")
            if reference is None or (place := self.columns.get(reference.rstrip("0123456789"))) is None:
                place = self._place_of(reference or "")
            self.column = place
            if self.fills and self.row <= colours.ROWS:
                colour = self.fills.get(read_whole(self.cell.get("s")), "")
                self.seen.marks.colours.paint(range(self.row, self.row + 1), range(place, place + 1), colour)
            if self.parts or self.is_formula:
                self._keep_cell()
        elif name == "v" or name == "t" or name == "f":
            self.is_text = self.formula.is_open = False
        elif name == "row":
            self._close_row()
        elif name == "rPh":
            self.spoken -= 1
        elif name == "sheetData":
            self.is_past = True

    def _close_row(self) -> None:
        self.ended += 1
        if self.cells:
            if self.is_hidden:
                self.seen.marks.add(HIDDEN_ROW, self.row)
            self.ready.append((self.row, self.cells))
            self.cells = {}

    def _begin(self, attributes: dict[str, str]) -> None:
        number = read_whole(attributes.get("r"))
        self.row = number if self.row < number < _LAST_ROW else self.row + 1
        self.column = -1
        self.cells = {}
        self.parts.clear()
        self.is_hidden = is_hidden(attributes, "ht")

    def _place_of(self, reference: str) -> int:
        """Return the place of a cell that is called so for the first time, or not at all: then it follows the last."""
        letters = reference.rstrip("0123456789")
        known = column_of(letters)
        if known >= 0:
            self.columns[letters] = known
            self.width = max(self.width, known + 1 if known < skimming.WIDEST else 0)
            return known
        if self.column + 1 >= LAST_COLUMN:
            raise too_wide(LAST_COLUMN)
        return self.column + 1

    def _keep_cell(self) -> None:
        is_struck = bool(self.rich and self.rich.is_struck)
        text, plain = join_rich_text(self.rich, self.parts) if self.rich else ("".join(self.parts), None)
        self.parts.clear()
        kind, shown = self._way_of(self.cell)
        if self.is_formula and self.seen.links.is_expected:
            label = self.formula.keep_link(self.seen.links, self.row, self.column)
            text, kind = (label, "text") if label and not text else (text, kind)
        if self.is_formula:
            self.seen.add("formulas", self.row)
            if not text and kind != "str":  # a formula may well give an empty text
                self.seen.add("formula-without-value", self.row, self.column)
        value = text and self.stored.read_cell(text, "text" if self.rich else kind, shown, self.row, self.column)
        if not value:
            return
        if is_struck or self.marked:
            self._mark_cell(kind, is_struck=is_struck)
        if self.shifts and (shift := self.shifts.get(read_whole(self.cell.get("s")))):
            if kind == "s" and self.stored.texts:
                plain = self.stored.texts.count_plain(read_whole(text.strip()))
            value = apply_cell_font(value, shift, plain)
        self.left -= 1
        if self.left < 0:
            raise too_big()
        if self.column in self.cells:
            self.seen.add("cell-twice", self.row, self.column)
            return
        self.cells[self.column] = value

    def _mark_cell(self, kind: str, *, is_struck: bool) -> None:
        style = read_whole(self.cell.get("s"))
        if is_struck or style in self.struck:
            self.seen.marks.add(STRUCK, self.row, self.column)
        if kind != "n" and style < len(self.styles) and self.styles[style].hides_text:
            self.seen.marks.add(HIDDEN_CELL, self.row, self.column)

    def _way_of(self, cell: dict[str, str]) -> tuple[str, Format]:
        """Return how a cell is stored and, if as a number, how it is shown."""
        kind, style = cell.get("t", "n"), read_whole(cell.get("s"))
        return kind, self.styles[style] if kind == "n" and style < len(self.styles) else formats.PLAIN

    def count_ended(self) -> int:
        """Return how many rows the parser has ended; -1 while it is inside of something."""
        return -1 if self.spoken or self.is_text or self.parts else self.ended

    def take_many(self, block: str) -> bool:
        """Take whole rows at once, if all of them are written in the usual way."""
        if block.count("<row") * self.width * 2 > len(block):  # so few of the pattern's cells that it is the slower way
            return False
        if (self.fills and self.row < colours.ROWS) or (self.seen.links.is_expected and self.formula.may_link(block)):
            return False
        return self._take_same(block) or self._take_varied(block)

    def _take_same(self, block: str) -> bool:
        """Take rows whose cells are written like those before them."""
        if self.same is None:
            return False
        pattern, heads = self.same
        written, tags, *cells, rests = zip(*pattern.findall(block), strict=True)
        if rests[-1] or not (numbers := self._number_rows(written, tags)):
            self.same = None
            return False
        ways = [[self._way_of(skimming.read_attributes(head) or {})] for head in heads]
        self._keep_rows(numbers, tags, cells, ways)
        return True

    def _take_varied(self, block: str) -> bool:
        written, tags, *cells, rests = zip(*skimming.row_pattern(self.width).findall(block), strict=True)
        said = {one: skimming.read_attributes(one) for one in set().union(*cells[::3])}
        ways = {one: self._way_of(attributes) for one, attributes in said.items() if attributes is not None}
        filled = [set(compress(heads, texts)) for heads, texts in zip(cells[::3], cells[2::3], strict=True)]
        if any(read_whole((said[one] or {}).get("s")) in self.marked for heads in filled for one in heads):
            return False
        if rests[-1] or len(ways) < len(said) or not (numbers := self._number_rows(written, tags)):
            return False
        self._count_formulas(numbers, cells, ways)
        each = []
        for heads, distinct in zip(cells[::3], filled, strict=True):
            here = list({ways[one] for one in distinct})
            each.append(list(map(ways.__getitem__, heads)) if len(here) > 1 else here or [ways[heads[0]]])
        self._keep_rows(numbers, tags, cells[2::3], each)
        if self.learnt < _MOST_PATTERNS and all(len(one) < 2 for one in filled) and not any(map(any, cells[1::3])):
            usual = [min(one, default="") for one in filled]
            self.same, self.learnt = (skimming.same_row_pattern(usual), usual), self.learnt + 1
        return True

    def _number_rows(self, written: Sequence[str], tags: Sequence[str]) -> list[int]:
        """Return the numbers of rows; none unless they rise and are plainly written."""
        numbers = list(map(int, written))
        said = {one: skimming.read_attributes(one) for one in set(tags)}
        if None in said.values() or not all(map(operator.lt, [self.row, *numbers], numbers, strict=False)):
            return []
        return numbers

    def _count_formulas(
        self, numbers: list[int], cells: Sequence[Sequence[str]], ways: dict[str, tuple[str, Format]]
    ) -> None:
        rows: list[int] = []
        for column, (head, formulas, texts) in enumerate(zip(cells[::3], cells[1::3], cells[2::3], strict=True)):
            if not any(formulas):
                continue
            rows += compress(numbers, formulas)
            if not all(compress(texts, formulas)):
                for number, one, text in compress(zip(numbers, head, texts, strict=True), formulas):
                    if not text and ways[one][0] != "str":
                        self.seen.add("formula-without-value", number, column)
        for number in sorted(rows)[:MOST_EXAMPLES]:
            self.seen.add("formulas", number)
        if len(rows) > MOST_EXAMPLES:
            self.seen.counts["formulas", -1] += len(rows) - MOST_EXAMPLES

    def _keep_rows(
        self, numbers: list[int], tags: Sequence[str], cells: Sequence[Sequence[str]], ways: Sequence[_Ways]
    ) -> None:
        columns = [
            self.stored.read_column(skimming.resolve(texts), ways[column], numbers, column) if any(texts) else texts
            for column, texts in enumerate(cells)
        ]
        self.left -= sum(len(one) if all(one) else len(one) - one.count("") for one in columns)
        if self.left < 0:
            raise too_big()
        if hidden := {one for one in set(tags) if is_hidden(skimming.read_attributes(one) or {}, "ht")}:
            for number, tag, *row in zip(numbers, tags, *columns, strict=True):
                if tag in hidden and any(row):
                    self.seen.marks.add(HIDDEN_ROW, number)
        self.ready += gather(numbers, columns)
        self.row = numbers[-1]
