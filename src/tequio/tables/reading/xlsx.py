"""Reads the sheets of an XLSX package cell by cell, as they are stored: ECMA-376 part 1, chapter 18.

Nothing is held in memory but some rows, the number formats and the first shared texts. A parser reads with care; the
regular stretches of a long sheet are skimmed, as fast as python-calamine reads them. That library allocates a sheet's
whole rectangle (one cell in the last corner of Excel's grid aborts the process), gives an error as an empty cell, and
tells neither formats nor formulas, so that the XML would have to be read a second time.
"""

from __future__ import annotations

import operator
import posixpath
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import compress, islice
from typing import IO

from tequio.kit.superscripts import apply_cell_font
from tequio.tables.finding import MOST_EXAMPLES
from tequio.tables.limits import Unreadable
from tequio.tables.reading import archive, formats, skimming
from tequio.tables.reading.formats import Format
from tequio.tables.reading.grid import MOST_SURVEYED, Grid, GridSeen, Tab, Top, narrow
from tequio.tables.reading.layout import Span
from tequio.tables.reading.package import Package, attribute, read_again, refuse_long, too_big, too_wide
from tequio.tables.reading.richtext import TAGS, CellFonts, RichText
from tequio.tables.reading.runs import Stretch, as_grid, gather
from tequio.tables.reading.stored import SharedTexts, Stored, join_rich_text

_MOST_SPANS = 200_000
_MOST_PATTERNS = 8  # that are learnt from one sheet
_MOST_FORMATS = 20_000
_LAST_ROW = 1 << 31
_LAST_COLUMN = 16_384


class Xlsx:
    """A workbook in an open package."""

    def __init__(self, package: Package) -> None:
        self.package = package
        main = self._target_of("", "/officeDocument") or "xl/workbook.xml"
        relations = self._relations(main)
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
        self.styles = self._read_styles(by_kind.get("styles", ""))
        self._texts_part = by_kind.get("sharedStrings", "")
        self._texts: SharedTexts | None = None

    def _target_of(self, part: str, kind: str) -> str:
        return next((target for one, target in self._relations(part).values() if one.endswith(kind)), "")

    def _relations(self, part: str) -> dict[str, tuple[str, str]]:
        """Return what a part refers to in the package, by id: (kind, part). Links to elsewhere are not followed."""
        folder, name = posixpath.split(part)
        found: dict[str, tuple[str, str]] = {}

        def start(tag: str, attributes: dict[str, str]) -> None:
            if tag == "Relationship" and attributes.get("TargetMode", "") != "External":
                target = posixpath.normpath(posixpath.join("/", folder, attributes.get("Target", "")))
                found[attributes.get("Id", "")] = (attributes.get("Type", ""), target.lstrip("/"))

        where = posixpath.join(folder, "_rels", f"{name}.rels")
        if self.package.has(where):
            self.package.read(where, start=start)
        return found

    def _read_styles(self, part: str) -> list[Format]:
        """Return the number format of each cell style."""
        own: dict[int, Format] = {}
        styles: list[Format] = []
        inside: list[str] = []

        def start(name: str, attributes: dict[str, str]) -> None:
            self._fonts.start(name, attributes)
            number = _read_whole(attributes.get("numFmtId"))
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
        seen.spans.update(_spans(self.package.chunks(tab.part), unpacked))
        yield from self._read_grid(read_again(unpacked), seen)

    def _shared_texts(self) -> SharedTexts:
        if self._texts is None:
            self._texts = SharedTexts(self.package, self._texts_part)
        return self._texts

    def _read_grid(self, chunks: Iterator[bytes], seen: GridSeen) -> Iterator[Stretch]:
        stored = Stored(seen, self.from_1904, self._shared_texts())
        reader = _Rows(self.styles, stored, seen, self.package.limits.most_cells, self._fonts.shifts)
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

    def start(self, name: str, attributes: dict[str, str]) -> None:
        """Take the beginning of an element."""
        if name == "c":
            self.cell = attributes
            self.is_formula, self.rich = False, None
        elif name == "v" or name == "t":
            self.is_text = not self.spoken
        elif name == "f":
            self.is_formula = True
        elif name == "row":
            self._begin(attributes)
        elif name == "rPh":
            self.spoken += 1
        elif name in TAGS:
            self.rich = self.rich or RichText()
            self.rich.start(name, attributes, len(self.parts))
        elif name.endswith((":c", ":v", ":t")) or (name.endswith(":row") and not self.is_past):
            # Half of the cells under another prefix: no program writes so, and none may be lost.
            raise archive.broken_file()

    def text(self, text: str) -> None:
        """Take a piece of a value."""
        if self.is_text:
            self.parts.append(text)

    def end(self, name: str) -> None:
        """Take the end of an element."""
        if name == "c":
            reference = self.cell.get("r")
            if reference is None or (place := self.columns.get(reference.rstrip("0123456789"))) is None:
                place = self._place_of(reference or "")
            self.column = place
            if self.parts or self.is_formula:
                self._keep_cell()
        elif name == "v" or name == "t":
            self.is_text = False
        elif name == "row":
            self.ended += 1
            if self.cells:
                self.ready.append((self.row, self.cells))
                self.cells = {}
        elif name == "rPh":
            self.spoken -= 1
        elif name == "sheetData":
            self.is_past = True

    def _begin(self, attributes: dict[str, str]) -> None:
        number = _read_whole(attributes.get("r"))
        self.row = number if self.row < number < _LAST_ROW else self.row + 1
        self.column = -1
        self.cells = {}
        self.parts.clear()
        if attributes.get("hidden", "") in {"1", "true"}:
            self.seen.add("hidden-rows", self.row)

    def _place_of(self, reference: str) -> int:
        """Return the place of a cell that is called so for the first time, or not at all: then it follows the last."""
        letters = reference.rstrip("0123456789")
        known = column_of(letters)
        if known >= 0:
            self.columns[letters] = known
            self.width = max(self.width, known + 1 if known < skimming.WIDEST else 0)
            return known
        if self.column + 1 >= _LAST_COLUMN:
            raise too_wide(_LAST_COLUMN)
        return self.column + 1

    def _keep_cell(self) -> None:
        text, plain = join_rich_text(self.rich, self.parts) if self.rich else ("".join(self.parts), None)
        self.parts.clear()
        kind, shown = self._way_of(self.cell)
        if self.is_formula:
            self.seen.add("formulas", self.row)
            if not text and kind != "str":  # a formula may well give an empty text
                self.seen.add("formula-without-value", self.row, self.column)
        value = text and self.stored.read_cell(text, "text" if self.rich else kind, shown, self.row, self.column)
        if not value:
            return
        if self.shifts and (shift := self.shifts.get(_read_whole(self.cell.get("s")))):
            if kind == "s" and self.stored.texts:
                plain = self.stored.texts.count_plain(_read_whole(text.strip()))
            value = apply_cell_font(value, shift, plain)
        self.left -= 1
        if self.left < 0:
            raise too_big()
        if self.column in self.cells:
            self.seen.add("cell-twice", self.row, self.column)
            return
        self.cells[self.column] = value

    def _way_of(self, cell: dict[str, str]) -> tuple[str, Format]:
        """Return how a cell is stored and, if as a number, how it is shown."""
        kind, style = cell.get("t", "n"), _read_whole(cell.get("s"))
        return kind, self.styles[style] if kind == "n" and style < len(self.styles) else formats.PLAIN

    def count_ended(self) -> int:
        """Return how many rows the parser has ended; -1 while it is inside of something."""
        return -1 if self.spoken or self.is_text or self.parts else self.ended

    def take_many(self, block: str) -> bool:
        """Take whole rows at once, if all of them are written in the usual way."""
        if block.count("<row") * self.width * 2 > len(block):  # so few of the pattern's cells that it is the slower way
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
        self._keep_rows(numbers, cells, ways)
        return True

    def _take_varied(self, block: str) -> bool:
        written, tags, *cells, rests = zip(*skimming.row_pattern(self.width).findall(block), strict=True)
        said = {one: skimming.read_attributes(one) for one in set().union(*cells[::3])}
        ways = {one: self._way_of(attributes) for one, attributes in said.items() if attributes is not None}
        filled = [set(compress(heads, texts)) for heads, texts in zip(cells[::3], cells[2::3], strict=True)]
        if any(_read_whole((said[one] or {}).get("s")) in self.shifts for heads in filled for one in heads):
            return False
        if rests[-1] or len(ways) < len(said) or not (numbers := self._number_rows(written, tags)):
            return False
        self._count_formulas(numbers, cells, ways)
        each = []
        for heads, distinct in zip(cells[::3], filled, strict=True):
            here = list({ways[one] for one in distinct})
            each.append(list(map(ways.__getitem__, heads)) if len(here) > 1 else here or [ways[heads[0]]])
        self._keep_rows(numbers, cells[2::3], each)
        if self.learnt < _MOST_PATTERNS and all(len(one) < 2 for one in filled) and not any(map(any, cells[1::3])):
            usual = [min(one, default="") for one in filled]
            self.same, self.learnt = (skimming.same_row_pattern(usual), usual), self.learnt + 1
        return True

    def _number_rows(self, written: Sequence[str], tags: Sequence[str]) -> list[int]:
        """Return the numbers of rows, and count the hidden ones; none unless they rise and are plainly written."""
        numbers = list(map(int, written))
        said = {one: skimming.read_attributes(one) for one in set(tags)}
        if None in said.values() or not all(map(operator.lt, [self.row, *numbers], numbers, strict=False)):
            return []
        if hidden := {one for one, attributes in said.items() if (attributes or {}).get("hidden") in {"1", "true"}}:
            for number in compress(numbers, map(hidden.__contains__, tags)):
                self.seen.add("hidden-rows", number)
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
        self, numbers: list[int], cells: Sequence[Sequence[str]], ways: Sequence[Sequence[tuple[str, Format]]]
    ) -> None:
        columns = [
            self.stored.read_column(skimming.resolve(texts), ways[column], numbers, column) if any(texts) else texts
            for column, texts in enumerate(cells)
        ]
        self.left -= sum(len(one) if all(one) else len(one) - one.count("") for one in columns)
        if self.left < 0:
            raise too_big()
        self.ready += gather(numbers, columns)
        self.row = numbers[-1]


_MERGED = re.compile(rb"<(?:[\w.-]+:)?mergeCell\s[^<>]*?\bref\s*=\s*[\"']\$?([A-Z]+)\$?(\d+):\$?([A-Z]+)\$?(\d+)[\"']")


def _spans(chunks: Iterator[bytes], copy: IO[bytes]) -> dict[int, list[Span]]:
    """Return the merged cells of a sheet by their first row; they stand at its end, so it is run through before."""
    found: dict[int, list[Span]] = {}
    count, rest = 0, b""
    for piece in chunks:
        copy.write(piece)  # to unpack it again would take longer
        text = rest + piece
        end = 0
        for match in _MERGED.finditer(text) if b"mergeCell" in text else ():
            count += 1
            if count > _MOST_SPANS:
                raise too_big()
            end = match.end()
            first, top, last, bottom = (part.decode() for part in match.groups())
            span = Span(_read_whole(top), column_of(first), _read_whole(bottom), column_of(last))
            if 0 <= span.left <= span.right and 0 < span.top <= span.bottom:
                found.setdefault(span.top, []).append(span)
        rest = text[max(end, len(text) - 300) :]
    return found


def column_of(letters: str) -> int:
    """Return the place of a column that is called by letters, from 0; -1 if there is none."""
    place = 0
    if not letters or len(letters) > 3:
        return -1
    for letter in letters:
        if not "A" <= letter <= "Z":
            return -1
        place = place * 26 + ord(letter) - 64
    return place - 1 if place <= _LAST_COLUMN else -1


def _read_whole(text: str | None) -> int:
    return int(text) if text and text.isascii() and text.isdecimal() and len(text) < 12 else 0
