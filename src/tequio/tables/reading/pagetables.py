"""The tables of a web page, as a browser lays them out (HTML, 4.9.12): end tags may lack, and tables hold tables.

A table of data has two rows of two cells. Any other arranges the page: inside a cell it is that cell's text, above a
table its title. One that goes on where a table as wide has only its header, or adds one row to it, is joined to it.
"""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass, field
from html.parser import HTMLParser

from tequio.kit import serial
from tequio.kit.superscripts import LEVEL, SHIFTS, Position
from tequio.tables.reading.cells import kind_of
from tequio.tables.reading.links import is_address
from tequio.tables.reading.marks import COMMENT, HIDDEN_CELL, HIDDEN_ROW, PICTURE, STRUCK
from tequio.tables.reading.package import refuse_long, too_big, too_wide
from tequio.tables.reading.richtext import RichText
from tequio.tables.reading.spool import Extra, Line, Spool, Table
from tequio.tables.reading.xlsxparts import LAST_COLUMN, read_whole

_DEEPEST = 50  # tables inside each other
_LONGEST_TAG = 16_000_000  # characters: a picture, or the state of a form
_TITLES = 8  # lines above a table
_MOST_CLASSES = 100_000
_UNSEEN = {"script", "style", "title", "xml", "template", "noscript", "svg", "noframes", "iframe"}
_BREAKS = {"br", "p", "div", "li", "h1", "h2", "h3", "h4", "h5", "h6", "caption", "hr", "section", "header", "footer"}
_BLANKS = re.compile(r"[ \t\r\n\f]+")
_EDGES = re.compile(r" ?\n[ \n]*")
_LOOKS = {
    HIDDEN_CELL: re.compile(r"display\s*:\s*none", re.IGNORECASE),
    STRUCK: re.compile("line-through", re.IGNORECASE),
}
_CLASS = re.compile(r"(?:t[dhr]|span)?\.([\w-]+)")
_AMOUNT = re.compile(r"#+|[-($ \u00a0]*(?!0\d)\d[\d,. \u00a0]*(?:E[-+]\d+)?\)?")
_STORED = re.compile(r"-?\d+(?:\.\d+)?(?:E[-+]?\d+)?")
_SHEET_LINK = re.compile(r"sheet\d{3}\.html?(?:#|$)")  # how Excel links to its other sheets
_Said = dict[str, str]


@dataclass
class _Cell:
    """A cell, or a text between cells or tables."""

    across: int = 1
    down: int = 1
    stored: str = ""  # the number that a spreadsheet wrote beside what it shows
    parts: list[str] = field(default_factory=list)
    rich: RichText = field(default_factory=RichText)
    addresses: dict[str, None] = field(default_factory=dict)
    marks: set[str] = field(default_factory=set)

    def join_text(self) -> str:
        text = self.rich.spell(self.parts).replace("\u00a0", " ")
        text = _EDGES.sub("\n", _BLANKS.sub(" ", text).replace("\0", "\n")).strip()
        if self.stored and _STORED.fullmatch(self.stored) and _AMOUNT.fullmatch(text):
            return serial.plain_number(self.stored)[0]
        if not text and self.addresses:  # a picture that is a link
            self.marks.discard(PICTURE)
            return " ".join(self.addresses)
        return text


@dataclass(eq=False)
class _Open:
    """A table that has not ended."""

    above: list[str]
    table: Table = field(default_factory=Table)
    cell: _Cell | None = None
    line: Line | None = None
    row: int = 0
    column: int = 0
    width: int = 0
    declared: int = 0  # columns
    covered: dict[int, int] = field(default_factory=dict)  # column: until which row
    row_marks: set[str] = field(default_factory=set)
    filled: int = 0  # rows
    wide: int = 0  # rows of several cells
    has_names: bool = False
    has_values: bool = False
    figures: list[bool] = field(default_factory=list)  # whether each of its first two rows has any
    holds_table: bool = False


class _Reader(HTMLParser):
    """Takes the HTML of a page."""

    def __init__(self, spool: Spool) -> None:
        super().__init__()
        self.spool = spool
        self.open: list[_Open] = []
        self.found: list[_Open] = []
        self.lists: list[Table] = []  # of one column or one row: the table of a page that has nothing else
        self.last: _Open | None = None  # the table that the next may go on with
        self.loose = _Cell()
        self.above: deque[str] = deque(maxlen=_TITLES)
        self.texts = self.cells_below = 0
        self.unseen = ""  # the element whose text nobody sees
        self.css: list[str] = []
        self.classes: dict[str, set[str]] = {}
        self.is_excel = False  # which hides the end of a text that does not fit its cell

    @property
    def cell(self) -> _Cell:
        """Return what takes the text."""
        return (self.open[-1].cell if self.open else None) or self.loose

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        """Take the beginning of an element."""
        said = {name: value or "" for name, value in attrs}
        if tag in {"body", "table", "td", "tr"} or (tag == "option" == self.unseen):
            self.unseen = self.unseen if self.unseen in {"template", "noscript", "svg", "xml"} and tag != "body" else ""
        if self.unseen:
            return
        if tag in _UNSEEN or (tag == "option" and "selected" not in said):
            self.unseen = tag
        elif tag == "table":
            self._open_table()
        elif self.open and tag in {"tr", "td", "th", "col", "thead", "tbody", "tfoot"}:
            self._start_part(self.open[-1], tag, said)
        else:
            self.is_excel = self.is_excel or (tag == "meta" and "Excel" in said.get("content", ""))
            self._start_inline(self.cell, tag, said)

    def _start_part(self, here: _Open, tag: str, said: _Said) -> None:
        if tag == "col":
            after = min(LAST_COLUMN, here.declared + (read_whole(said.get("span")) or 1))
            if HIDDEN_CELL in self._find_looks(said):
                self.spool.spend(after - here.declared)
                here.table.hidden_columns.update(range(here.declared, after))
            here.declared = after
            return
        self._close_cell(here)
        if tag not in {"td", "th"}:
            self._close_row(here)
        if tag in {"thead", "tbody", "tfoot"}:
            here.covered.clear()
        elif here.line is None:
            self._keep_loose()
            here.above = here.above if here.row else list(self.above)  # with its caption
            here.row, here.column, here.row_marks = here.row + 1, 0, self._find_looks(said) if tag == "tr" else set()
            here.line = (here.row, {}, [])
        if tag in {"td", "th"}:
            across, down = (
                min(read_whole(said.get(name, "").strip()), most)
                for name, most in [("colspan", 1000), ("rowspan", 65_534)]
            )
            marks = self._find_looks(said) | (here.row_marks & {STRUCK})
            here.cell = _Cell(across or 1, down or 1, said.get("x:num") or said.get("sdval", ""), marks=marks)
            here.has_names, here.has_values = here.has_names or tag == "th", here.has_values or tag == "td"

    def _start_inline(self, cell: _Cell, tag: str, said: _Said) -> None:
        if tag in _BREAKS:
            cell.parts.append("\0")
        elif tag in {"sup", "sub"}:
            cell.rich.positions[len(cell.parts)] = Position(SHIFTS[tag])
        elif tag == "comment" or "msocomanchor" in said.get("class", ""):  # as LibreOffice and Excel write one
            cell.marks.add(COMMENT)
            self.unseen = tag
        elif tag == "a" and is_address(address := said.get("href", "").strip()) and not _SHEET_LINK.match(address):
            cell.addresses[address] = None
        elif tag == "img":
            cell.marks.add(PICTURE)
        elif tag == "input" and said.get("type", "").lower() in {"checkbox", "radio"}:
            cell.parts.append(" true " if "checked" in said else " false ")
        elif tag == "input" and said.get("type", "").lower() in {"", "text", "number", "date"}:
            cell.parts.append(said.get("value", ""))
        if tag != "input":
            looks = {STRUCK} if tag in {"s", "strike", "del"} else self._find_looks(said)
            cell.marks |= looks - {HIDDEN_CELL} if self.is_excel else looks

    def _find_looks(self, said: _Said) -> set[str]:
        looks = {code for code, look in _LOOKS.items() if look.search(said["style"])} if "style" in said else set()
        for name in said.get("class", "").split() if self.classes else ():
            looks |= self.classes.get(name, set())
        return looks | {HIDDEN_CELL} if "hidden" in said else looks

    def handle_startendtag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        """Take an element that is written as empty."""
        if tag not in _UNSEEN:
            self.handle_starttag(tag, attrs)

    def handle_data(self, data: str) -> None:
        """Take a piece of text."""
        if not self.unseen:
            self.cell.parts.append(data.replace("\0", ""))
        elif self.unseen == "style" and len(self.css) < 100:
            self.css.append(data)

    def handle_endtag(self, tag: str) -> None:
        """Take the end of an element."""
        if self.unseen:
            self.unseen = "" if tag == self.unseen or (tag, self.unseen) == ("select", "option") else self.unseen
            self._learn_classes()
        elif tag in _BREAKS:
            self.cell.parts.append("\0")
        elif tag in {"sup", "sub"}:
            self.cell.rich.positions[len(self.cell.parts)] = LEVEL
        elif self.open and tag in {"td", "th", "tr", "table"}:
            self._close_cell(self.open[-1])
            if tag in {"tr", "table"}:
                self._close_row(self.open[-1])
            if tag == "table":
                self._close_table()

    def _learn_classes(self) -> None:
        """Remember the plain classes that hide or strike out; not those that do so on paper or small screens only."""
        depth = 0
        for rule in "".join(self.css).replace("<!--", "").split("}"):
            selectors, _brace, body = rule.rpartition("{")
            depth = max(0, depth + rule.count("{") - 1)
            looks = {code for code, look in _LOOKS.items() if look.search(body)}
            for one in selectors.split(",") if looks and not depth and len(self.classes) < _MOST_CLASSES else ():
                if found := _CLASS.fullmatch(one.strip()):
                    self.classes[found[1]] = looks
        self.css.clear()

    def _keep_loose(self) -> None:
        if self.loose.parts:
            self.loose.addresses.clear()
            lines = self.loose.join_text().splitlines()
            self.above.extend(lines)
            self.texts += len(lines)
            self.loose = _Cell()

    def _open_table(self) -> None:
        if self.open and self.open[-1].cell is None:  # its end tag lacks
            self.handle_endtag("table")
        if len(self.open) >= _DEEPEST:
            raise too_big()
        self.open.append(_Open([]))

    def _close_cell(self, here: _Open) -> None:
        cell, here.cell = here.cell, None
        if cell is None or here.line is None:
            return
        begin = here.column
        while here.covered.get(here.column, 0) >= here.row:
            here.column += 1
        column, here.column = here.column, here.column + cell.across
        self.spool.spend(here.column - begin)
        if here.column > LAST_COLUMN:
            raise too_wide(LAST_COLUMN)
        if cell.down > 1:
            here.covered |= dict.fromkeys(range(column, here.column), here.row + cell.down - 1)
        here.width = max(here.width, here.column)
        refuse_long(cell.parts, self.spool.limits)
        text, extras = cell.join_text(), list[Extra]()
        if text:
            here.line[1][column] = text
            extras += [("span", column, (cell.down - 1, cell.across - 1))] if cell.down * cell.across > 1 else []
            extras += [("link", column, (" ".join(cell.addresses),))] if cell.addresses else []
        marks = cell.marks - {PICTURE} if text else cell.marks & {PICTURE, COMMENT}
        here.line[2].extend(extras + [(code, column, None) for code in sorted(marks)])

    def _close_row(self, here: _Open) -> None:
        line, here.line = here.line, None
        if line is None or not line[1]:
            return
        if HIDDEN_CELL in here.row_marks:
            line[2].append((HIDDEN_ROW, -1, None))
        if here.filled < 2:
            here.figures.append(any(kind_of(text) in {"number", "date"} for text in line[1].values()))
        here.filled, here.wide = here.filled + 1, here.wide + (len(line[1]) > 1)
        self.spool.add_line(here.table, line)

    def _close_table(self) -> None:
        here = self.open.pop()
        outer = self.open[-1] if self.open else _Open([])
        is_remark = outer.wide > 2 and outer.table.cells > here.table.cells and not here.has_names  # “Nota:”, “Fuente:”
        is_data = (here.wide > 1 and not is_remark) or bool(here.table.blocks)
        if not is_remark and self._join_to_last(here):
            is_data = True
        elif is_data:
            self._keep_table(here)
        elif here.filled:
            self._dissolve(here)
        if self.open and (is_data or here.holds_table):
            self.open[-1].holds_table = True

    def _keep_table(self, here: _Open) -> None:
        here.table.titles = here.above if here.wide and not here.holds_table else []
        self.texts -= min(self.texts, len(here.table.titles))
        self.spool.write_lines(here.table)
        self.found.append(here)
        self.above.clear()
        self.last = here

    def _join_to_last(self, here: _Open) -> bool:
        last = self.last
        if last is None or here.width != last.width or not here.wide or here.holds_table:
            return False
        is_header = last.wide == 1 or not last.has_values
        if here.filled > 1 and (not is_header or here.has_names or here.figures == [False, True]):
            return False
        if last not in self.found[-1:]:
            self._keep_table(last)
            self.texts, self.cells_below = max(0, self.texts - 1), 0
        self.spool.join_tables(last.table, here.table, last.row)
        last.row, last.wide, last.has_values = last.row + here.row, last.wide + here.wide, True
        self.above.clear()
        return True

    def _dissolve(self, here: _Open) -> None:
        """Take a table that holds no data as the text of its cell, or as lines of the page."""
        lines = here.table.lines
        if here.wide == 1 and not here.holds_table and (here.has_names or not self.open):
            self.last = here
        if self.open and self.open[-1].cell and not here.holds_table:
            cell = self.open[-1].cell
            cell.parts += [f"\0{' '.join(cells.values())}\0" for _row, cells, _extras in lines]
            for what, _column, value in (one for line in lines for one in line[2] if one[0] != "span"):
                cell.addresses |= dict.fromkeys(value if what == "link" else ())
                cell.marks |= set() if what == "link" else {HIDDEN_CELL if what == HIDDEN_ROW else what}
            return
        self.above.extend(" ".join(cells.values()) for _row, cells, _extras in lines)
        self.texts += len(lines)
        if self.found and not here.holds_table:
            self.cells_below += here.table.cells
        elif not self.lists and (here.has_names or (here.filled > 2 and here.width == 1)):
            self.lists.append(here.table)

    def check_text(self) -> None:
        """Hold no more text than a cell may have."""
        if len(self.loose.parts) > 1000 or self.cell is self.loose and sum(map(len, self.loose.parts)) > 100_000:
            self._keep_loose()
        refuse_long(self.cell.parts, self.spool.limits)

    def list_tables(self) -> list[Table]:
        """End the page, and return its tables."""
        self.close()
        self.unseen = ""
        while self.open:
            self.handle_endtag("table")
        self._keep_loose()
        tables = [one.table for one in sorted(self.found, key=lambda one: -one.table.cells)]
        if not tables and self.lists and self.texts - len(self.lists[0].lines) < 3:
            tables, self.texts = self.lists, self.texts - len(self.lists[0].lines)
            self.spool.write_lines(tables[0])
        for table in tables:
            table.texts_around, table.cells_below = self.texts, self.cells_below
        return tables


def read_tables(pieces: Iterator[str], spool: Spool) -> list[Table]:
    """Return the tables of a page, the largest first."""
    reader = _Reader(spool)
    stuck = 0
    for piece in pieces:
        if spool.limits.pause:
            spool.limits.pause()
        place = reader.getpos()
        reader.feed(piece)
        stuck = stuck + len(piece) if reader.getpos() == place else 0
        if stuck > _LONGEST_TAG:
            raise too_big()
        reader.check_text()
    return reader.list_tables()
