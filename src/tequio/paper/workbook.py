"""Spreadsheets (.xlsx) as typed values with their coordinates. Formulas are never run: their last value is read."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from decimal import Decimal, InvalidOperation
from functools import cached_property

from lxml import etree
from lxml.etree import _Element as Element

from tequio.kit import serial
from tequio.kit.ordinal import name_column
from tequio.kit.superscripts import LEVEL, SHIFTS, Position, apply_cell_font, spell_runs
from tequio.paper.package import Package, Unreadable, attribute, local_name, main_part, parse, relations, whole_number

MOST_SHEETS = 100
MOST_CELLS = 300_000  # with a value, in the whole file
LAST_ROW, LAST_COLUMN = 1_048_576, 16_384
_PLACE = re.compile(r"([A-Z]{1,3})([1-9][0-9]{0,6})")
# Formats that a workbook names by number only, as far as they matter here: a share, a day or time, a month.
_FORMATS = {9: "0%", 10: "0.00%", **dict.fromkeys(serial.BUILT_IN, "d"), 17: "mmm-yy"}

Value = str | Decimal | bool | date | datetime | time | None


@dataclass(frozen=True, slots=True)
class Cell:
    """A cell that holds something. `value` is str, Decimal, bool, date, datetime or time.

    A date with no hour is a `date`. `formula` is its text, never executed; `error` the sign shown (#REF!…),
    and the value is then None. Written text keeps its breaks as "\\n". `uncrossed` is what remains of the words where
    some are crossed out. `is_month`: the first day of a month, shown without its day, as "ene-26" is kept.
    `is_percent`: 0.5 is shown as 50%, and so is its text.
    """

    row: int
    column: int
    value: Value
    formula: str = ""
    error: str = ""
    uncrossed: str | None = None
    is_month: bool = False
    is_percent: bool = False

    @property
    def place(self) -> str:
        """Return the coordinate, as B7."""
        return f"{name_column(self.column)}{self.row}"

    @property
    def text(self) -> str:
        """Return the value as words: a date as ISO, a whole number without decimals, a blank as nothing."""
        value = self.value
        if isinstance(value, bool):
            return "true" if value else "false"
        if isinstance(value, Decimal):
            whole, dot, rest = format(value * 100 if self.is_percent else value, "f").partition(".")
            return (whole + dot + rest.rstrip("0")).rstrip(".") + "%" * self.is_percent
        if isinstance(value, datetime):
            return value.isoformat(" ", "minutes")
        return "" if value is None else str(value)


@dataclass(frozen=True, slots=True)
class Row:
    """A row that holds something; `number` is the sheet's own, from 1."""

    number: int
    cells: tuple[Cell, ...]
    is_hidden: bool = False

    def cell(self, column: int | str) -> Cell | None:
        """Return the cell of a column, by its number from 1 or its letters; None where it is blank."""
        wanted = column if isinstance(column, int) else _column_number(column)
        return next((cell for cell in self.cells if cell.column == wanted), None)


@dataclass(frozen=True)
class Sheet:
    """A sheet: its rows with something in them; merged areas as (first row, first column, last row, last column)."""

    name: str
    rows: tuple[Row, ...]
    merged: tuple[tuple[int, int, int, int], ...] = ()
    is_hidden: bool = False
    hidden_columns: frozenset[int] = frozenset()

    @cached_property
    def _by_number(self) -> Mapping[int, Row]:
        return {row.number: row for row in self.rows}

    def row(self, number: int) -> Row | None:
        """Return a row by its number; None where it is blank."""
        return self._by_number.get(number)


@dataclass(frozen=True)
class Workbook:
    """All sheets, in order, and the names that the file defines (name → reference, as written)."""

    sheets: tuple[Sheet, ...]
    names: Mapping[str, str]
    has_macros: bool = False

    def sheet(self, name: str) -> Sheet | None:
        """Return a sheet by its name."""
        return next((sheet for sheet in self.sheets if sheet.name == name), None)


def read(data: bytes) -> Workbook:
    """Read a spreadsheet. Raises Unreadable, and nothing else."""
    if not data.startswith(b"PK"):
        raise Unreadable("encrypted" if data.startswith(b"\xd0\xcf\x11\xe0") else "unknown")
    return of_package(Package(data))


def of_package(package: Package) -> Workbook:
    """Read the spreadsheet of an opened package."""
    try:
        return _Reader(package).read()
    except (etree.XMLSyntaxError, InvalidOperation, ArithmeticError, RecursionError) as error:
        raise Unreadable("broken") from error


class _Reader:
    def __init__(self, package: Package) -> None:
        self.package = package
        self.main = main_part(package, "xl/workbook.xml")
        self.relations = relations(package, self.main)
        self.root = package.xml(self.main)
        if local_name(self.root) != "workbook":
            raise Unreadable("unknown")
        self.plain: dict[int, int | None] = {}
        self.shifts: dict[int, int] = {}
        self.strings, self.uncrossed = self._read_strings()
        self.dated: list[bool] = []
        self.monthly: set[int] = set()
        self.percents: set[int] = set()
        self.crossed: list[bool] = []
        self._read_styles()
        self.from_1904 = False
        self.left = MOST_CELLS

    def read(self) -> Workbook:
        sheets: list[Sheet] = []
        names: dict[str, str] = {}
        for part in self.root:
            if local_name(part) == "workbookPr" and attribute(part, "date1904") in ("1", "true"):
                self.from_1904 = True
            elif local_name(part) == "definedNames":
                names = {attribute(each, "name") or "": _stripped_text(each) for each in part}
            elif local_name(part) == "sheets":
                sheets = [sheet for each in part if (sheet := self._read_sheet(each))]
                if len(part) > MOST_SHEETS:
                    raise Unreadable("too-many")
        return Workbook(tuple(sheets), names, any(name.endswith("vbaProject.bin") for name in self.package.names))

    def _find_part(self, kind: str) -> Element | None:
        for found, target, is_outside in self.relations.values():
            if found == kind and not is_outside and self.package.has(target):
                return self.package.xml(target)
        return None

    def _read_strings(self) -> tuple[list[str], dict[int, str]]:
        """Return the texts that cells share and, of those with words that are crossed out, what remains."""
        root = self._find_part("sharedStrings")
        shared = [each for each in root if local_name(each) == "si"] if root is not None else []
        self.plain = {at: _count_plain(each) for at, each in enumerate(shared) if len(each) and len(each[-1])}
        crossed = (at for at, each in enumerate(shared) if any(local_name(part) == "strike" for part in each.iter()))
        return [_rich_text(each) for each in shared], {at: _rich_text(shared[at], _is_crossed) for at in crossed}

    def _read_styles(self) -> None:
        """Learn of each style whether it shows its number as a date, and whether it crosses its words out."""
        root = self._find_part("styles")
        formats = dict(_FORMATS)
        fonts: list[bool] = []
        shifts: dict[int, int] = {}
        for part in root if root is not None else ():
            if local_name(part) == "numFmts":
                for each in part:  # a code as long as no one writes would only make the checks slow
                    formats[whole_number(attribute(each, "numFmtId"), -1)] = (attribute(each, "formatCode") or "")[:255]
            elif local_name(part) == "fonts":
                fonts = [_is_crossed(each) for each in part]
                shifts = dict(enumerate(map(_read_shift, part)))
            elif local_name(part) == "cellXfs":
                codes = [formats.get(whole_number(attribute(each, "numFmtId")), "") for each in part]
                self.dated = [bool(serial.kind_of_format(code)) for code in codes]
                self.monthly = {at for at, code in enumerate(codes) if self.dated[at] and "d" not in _list_signs(code)}
                self.percents = {at for at, code in enumerate(codes) if "%" in _list_signs(code)}
                used = [whole_number(attribute(each, "fontId")) for each in part]
                self.crossed = [0 <= font < len(fonts) and fonts[font] for font in used]
                self.shifts = {at: shifts[font] for at, font in enumerate(used) if shifts.get(font)}

    def _read_sheet(self, listed: Element) -> Sheet | None:
        kind, target, is_outside = self.relations.get(attribute(listed, "id") or "", ("", "", True))
        if kind != "worksheet" or is_outside or not self.package.has(target):
            return None
        root = parse(self.package.read(target))
        rows: list[Row] = []
        merged: list[tuple[int, int, int, int]] = []
        hidden: set[int] = set()
        for part in root:
            if local_name(part) == "sheetData":
                rows = list(self._read_rows(part))
            elif local_name(part) == "mergeCells":
                merged = [area for each in part if (area := _parse_area(attribute(each, "ref") or ""))]
            elif local_name(part) == "cols":
                for each in (one for one in part if attribute(one, "hidden") in ("1", "true")):
                    last = min(whole_number(attribute(each, "max")), LAST_COLUMN)
                    hidden |= set(range(max(whole_number(attribute(each, "min")), 1), last + 1))
        state = attribute(listed, "state") or "visible"
        name = attribute(listed, "name") or ""
        return Sheet(name, tuple(rows), tuple(merged), state != "visible", frozenset(hidden))

    def _read_rows(self, data: Element) -> Iterator[Row]:
        last = 0
        found: dict[int, list[Cell]] = {}
        hidden: set[int] = set()
        for each in data:
            if local_name(each) != "row":
                continue
            last = min(max(whole_number(attribute(each, "r"), last + 1), 1), LAST_ROW)
            cells = [
                cell for cell in self._read_cells(each, last) if cell.value is not None or cell.formula or cell.error
            ]
            self.left -= len(cells)
            if self.left < 0:
                raise Unreadable("too-many")
            if cells:
                found.setdefault(last, []).extend(cells)
            hidden |= {last} if attribute(each, "hidden") in ("1", "true") else set()
        for row in sorted(found):
            yield Row(row, tuple(sorted(found[row], key=lambda cell: cell.column)), row in hidden)

    def _read_cells(self, row: Element, at: int) -> Iterator[Cell]:
        column = 0
        for each in row:
            if local_name(each) != "c":
                continue
            match = _PLACE.fullmatch(attribute(each, "r") or "")
            column = min(_column_number(match[1]) if match else column + 1, LAST_COLUMN)
            yield self._read_cell(each, at, column)

    def _read_cell(self, cell: Element, row: int, column: int) -> Cell:
        kind = attribute(cell, "t") or "n"
        written = formula = ""
        inline = uncrossed = None
        for part in cell:
            name = local_name(part)
            if name == "v":
                written = part.text or ""
            elif name == "f":
                formula = "=" + (part.text or "")
            elif name == "is":
                inline = _rich_text(part)
                uncrossed = _rich_text(part, _is_crossed)
        if kind == "e":
            return Cell(row, column, None, formula, written.strip() or "#?")
        style = whole_number(attribute(cell, "s"), -1)
        value = self._read_value(kind, written, inline, style)
        if 0 <= style < len(self.crossed) and self.crossed[style]:
            uncrossed = ""
        elif kind == "s":
            uncrossed = self.uncrossed.get(whole_number(written, -1))
        is_month = style in self.monthly and isinstance(value, date) and value.day == 1
        uncrossed = None if uncrossed == value else uncrossed
        found = Cell(row, column, value, formula, "", uncrossed, is_month, is_percent=style in self.percents)
        if style in self.shifts:
            plain = self.plain.get(whole_number(written, -1)) if kind == "s" else _count_plain(cell.find("{*}is"))
            if (text := apply_cell_font(found.text, self.shifts[style], plain)) != found.text:
                return replace(found, value=text)
        return found

    def _read_value(self, kind: str, written: str, inline: str | None, style: int) -> Value:
        if kind == "s":
            at = whole_number(written, -1)
            return self.strings[at] or None if 0 <= at < len(self.strings) else None
        if kind in ("inlineStr", "str"):
            return (inline if inline is not None else _unescape(written)) or None
        if kind == "b":
            return written.strip() in ("1", "true")
        if kind == "d":
            return _read_iso(written.strip())
        return self._read_number(written.strip(), style)

    def _read_number(self, written: str, style: int) -> Value:
        if not written:
            return None
        try:
            value = Decimal(written)
        except InvalidOperation:
            return written
        if not value.is_finite() or abs(value.adjusted()) > 320:
            return written
        if 0 <= style < len(self.dated) and self.dated[style]:
            with suppress(ValueError):  # a day that no calendar has stays a number
                return _read_moment(serial.as_iso(written, serial.TIME, from_1904=self.from_1904) or "")
        return value


def _read_moment(written: str) -> date | time:
    """Return a time of day, a day, or both, to the second."""
    if "-" not in written:
        return time.fromisoformat(written)
    found = datetime.fromisoformat(written).replace(microsecond=0)
    return found.date() if found.time() == time() else found


def _read_iso(written: str) -> str | date | None:
    """Read a date that is written out; what is none stays text."""
    try:
        found = datetime.fromisoformat(written)
    except ValueError:
        return written or None
    return found.date() if found.time() == time() and "T" not in written else found


def _list_signs(code: str) -> str:
    """Return a format without what it only prints."""
    return re.sub(r'"[^"]*"|\[[^]]*\]|\\.', "", code).lower()


def _is_crossed(element: Element) -> bool:
    """Say whether a font, or a piece of a text with its own, crosses words out."""
    marks = [each for part in element for each in (part, *part) if local_name(each) == "strike"]
    return any(attribute(each, "val") not in ("0", "false") for each in marks)


def _rich_text(element: Element, leaves_out: Callable[[Element], bool] = lambda _: False) -> str:
    """Return the text of a string with formats, without its phonetic guide and the pieces that are left out."""
    pieces = []
    for part in element:
        if local_name(part) == "t":
            pieces.append((_unescape(part.text or ""), LEVEL))
        elif local_name(part) == "r" and not leaves_out(part):
            position = Position(_read_shift(part))
            pieces += [(_unescape(each.text or ""), position) for each in part if local_name(each) == "t"]
    return "".join(spell_runs(pieces))


def _read_shift(element: Element) -> int:
    """Return whether a font, or a piece of a text with its own, is raised or lowered."""
    return next((SHIFTS.get(attribute(each, "val") or "", 0) for each in element.iter("{*}vertAlign")), 0)


def _count_plain(text: Element | None) -> int | None:
    """Return how many letters stand before the first piece with a font of its own; None if there is none."""
    count = 0
    for each in text.iter("{*}t", "{*}rPr") if text is not None else ():
        if local_name(each) == "rPr":
            return count
        count += len(_unescape(each.text or ""))
    return None


def _unescape(text: str) -> str:
    """Undo the escapes of control characters, and write every break as one."""
    text = re.sub(r"_x([0-9A-Fa-f]{4})_", _unescape_character, text)
    return text.replace("\r\n", "\n").replace("\r", "\n")


def _unescape_character(match: re.Match[str]) -> str:
    code = int(match[1], 16)
    return match[0] if 0xD800 <= code <= 0xDFFF else chr(code)


def _stripped_text(element: Element) -> str:
    return str(element.text or "").strip()


def _column_number(letters: str) -> int:
    found = 0
    for letter in letters:
        found = found * 26 + ord(letter) - 64
    return found


def _parse_area(reference: str) -> tuple[int, int, int, int] | None:
    places = [_PLACE.fullmatch(piece) for piece in reference.split(":")]
    first, last = places if len(places) == 2 else (None, None)
    if first is None or last is None:
        return None
    return int(first[2]), _column_number(first[1]), int(last[2]), _column_number(last[1])
