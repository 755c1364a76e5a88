"""Reads the sheets of an OpenDocument package (ODF 1.3 part 3, chapter 9), where a million rows may be one element."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, field

from tequio.kit import serial
from tequio.kit.superscripts import LEVEL, Position
from tequio.kit.tongue import gettext_noop as _
from tequio.tables.limits import Limits, Unreadable
from tequio.tables.reading.grid import MOST_SURVEYED, Grid, GridSeen, Tab, Top, narrow
from tequio.tables.reading.layout import Span
from tequio.tables.reading.links import Address, has_link, is_address, parse_link
from tequio.tables.reading.marks import COMMENT, HIDDEN_CELL, HIDDEN_ROW, LOOSE, PICTURE, STRUCK, TEXT_BOX
from tequio.tables.reading.odstyles import Styles
from tequio.tables.reading.package import Package, attribute, refuse_long, too_big, too_wide
from tequio.tables.reading.richtext import RichText

_CONTENT = "content.xml"
_FORMULA = "urn:oasis:names:tc:opendocument:xmlns:table:1.0 formula"
_MOST_SPANS = 200_000
_MOST_ADDRESSES = 1_000  # in one cell
_LAST_COLUMN = 16_384
_LAST_ROW = 1 << 31
_CELLS = {"table-cell", "covered-table-cell"}
# What stands over a cell has words of its own.
_ASIDE = {"annotation", "frame", "custom-shape", "control", "g", "rect", "ellipse", "line", "caption", "connector"}
_HIDDEN = {"collapse", "filter"}
_NUMBERS = {"float", "currency", "percentage"}


class Ods:
    """A workbook in an open package."""

    def __init__(self, package: Package) -> None:
        self.package = package
        self.tabs: list[Tab] = []
        if not package.has(_CONTENT) or _is_encrypted(package):
            raise Unreadable("encrypted", _("The file is protected with a password. Save it without one."))
        self.styles = Styles()
        self._linked: set[int] = set()  # sheets
        if package.has("styles.xml"):
            package.read("styles.xml", start=self.styles.start, end=self.styles.end, text=self.styles.text)
        self._list_tabs(self.styles)

    def _list_tabs(self, styles: Styles) -> None:
        hidden: set[str] = set()
        style, depth = "", 0

        def start(name: str, attributes: dict[str, str]) -> None:
            nonlocal style, depth
            if not depth:
                styles.start(name, attributes)
            if name == "a" or (name == "table-cell" and has_link(attributes.get(_FORMULA, ""))):
                self._linked.add(len(self.tabs))
            elif name == "style":
                style = attribute(attributes, "name")
            elif name == "table-properties" and attribute(attributes, "display") == "false":
                hidden.add(style)
            elif name == "table":
                depth += 1
                if depth == 1:
                    is_hidden = attribute(attributes, "style-name") in hidden
                    self.tabs.append(Tab(len(self.tabs) + 1, attribute(attributes, "name"), is_hidden))

        def end(name: str) -> None:
            nonlocal depth
            depth -= name == "table"
            if not depth:
                styles.end(name)

        self.package.read(_CONTENT, start=start, end=end, text=styles.text)

    def tops(self, count: int) -> dict[Tab, Top | None]:
        """Return the first rows of each sheet, in one pass; None for those that cannot be read."""
        found: dict[Tab, Top | None] = dict.fromkeys(self.tabs)
        surveyed = self.tabs[:MOST_SURVEYED]
        reader = _Rows(1, GridSeen(), self.package.limits, self.styles)
        top: Top = []

        def end(name: str) -> None:
            reader.end(name)
            for number, times, cells in reader.ready:
                top.extend((number + more, narrow(cells)) for more in range(min(times, count - len(top))))
            reader.ready.clear()
            if (reader.is_over or len(top) >= count) and reader.wanted <= len(surveyed):
                found[surveyed[reader.wanted - 1]] = top.copy()
                top.clear()
                reader.wanted, reader.row, reader.is_over, reader.columns = reader.wanted + 1, 0, False, []

        with suppress(Unreadable):
            for _piece in self.package.parse(_CONTENT, start=reader.start, end=end, text=reader.text):
                refuse_long(reader.parts, self.package.limits)
                if reader.wanted > len(surveyed):
                    break
        return found

    def rows(self, tab: Tab, seen: GridSeen) -> Grid:
        """Yield the rows of a sheet that hold something."""
        seen.links.is_expected = tab.number in self._linked
        reader = _Rows(tab.number, seen, self.package.limits, self.styles)
        for _piece in self.package.parse(_CONTENT, start=reader.start, end=reader.end, text=reader.text):
            refuse_long(reader.parts, self.package.limits)
            for number, times, cells in reader.ready:
                for row in range(number, number + times):
                    yield row, dict(cells)
            reader.ready.clear()
            if reader.is_over:
                return


@dataclass
class _Drawing:
    """Takes the XML of a comment or a shape, and tells at its end what it was; of a chart or a line, nothing."""

    depth: int = 0
    code: str = ""
    is_words: bool = False

    def start(self, name: str) -> None:
        self.depth += 1
        if self.depth == 1:
            self.code = {"annotation": COMMENT, "control": PICTURE}.get(name, "")
        elif name in {"object", "image"}:
            self.code = self.code or ("chart" if name == "object" else PICTURE)
        self.is_words = name in {"p", "span", "h", "a"} or (self.is_words and name in {"s", "tab", "line-break"})

    def text(self, text: str) -> None:
        if self.is_words and text.strip() and self.code != COMMENT:
            self.code = TEXT_BOX

    def end(self) -> str:
        self.depth -= 1
        return "" if self.depth or self.code == "chart" else self.code


@dataclass
class _Rows:
    """Takes the XML of a workbook and puts the rows of one of its sheets together."""

    wanted: int
    seen: GridSeen
    limits: Limits
    styles: Styles
    columns: list[str] = field(default_factory=list)  # the style of the cells of each
    row_style: str = ""
    ready: list[tuple[int, int, dict[int, str]]] = field(default_factory=list)
    is_over: bool = False
    tables: int = 0
    depth: int = 0
    row: int = 0
    times: int = 1
    column: int = 0
    repeated: int = 1
    left: int = 0
    spans: int = 0
    cells: dict[int, str] = field(default_factory=dict)
    cell: dict[str, str] | None = None
    paragraphs: int = 0
    parts: list[str] = field(default_factory=list)
    is_text: bool = False
    rich: RichText = field(default_factory=RichText)
    around: list[Position] = field(default_factory=list)  # of the open paragraph and its open spans
    is_hidden: bool = False
    is_struck: bool = False
    addresses: list[str] = field(default_factory=list)  # of the cell
    marks: list[tuple[str | Address, range]] = field(default_factory=list)  # and links, of the columns of the row
    drawing: _Drawing = field(default_factory=_Drawing)

    def __post_init__(self) -> None:
        """Begin with all cells left."""
        self.left = self.limits.most_cells

    def start(self, name: str, attributes: dict[str, str]) -> None:
        """Take the beginning of an element."""
        if name == "table":
            self.depth += 1
            self.tables += self.depth == 1
            return
        if self.depth != 1 or self.tables != self.wanted:
            return
        if self.drawing.depth or name in _ASIDE:
            self.drawing.start(name)
        elif name == "table-column":
            times = min(
                _read_repeat(attribute(attributes, "number-columns-repeated")), _LAST_COLUMN - len(self.columns)
            )
            if attribute(attributes, "visibility") in _HIDDEN:
                self.seen.marks.hide_columns(range(len(self.columns), len(self.columns) + times))
            self.columns += [attribute(attributes, "default-cell-style-name")] * times
        elif name == "table-row":
            self.row += 1
            self.row_style = attribute(attributes, "default-cell-style-name")
            self.times = _read_repeat(attribute(attributes, "number-rows-repeated"))
            self.column, self.cells = 0, {}
            self.is_hidden, self.marks = attribute(attributes, "visibility") in _HIDDEN, []
        elif name in _CELLS:
            self.cell = _local_names(attributes)
            self.repeated = _read_repeat(self.cell.get("number-columns-repeated", ""))
            self.paragraphs, self.is_struck, self.addresses = 0, False, []
            self.parts.clear()
        elif self.cell is not None:
            self._start_inside(name, attributes)

    def _start_inside(self, name: str, attributes: dict[str, str]) -> None:
        if self.styles.may_strike and name in {"p", "span"}:
            family = "paragraph" if name == "p" else "text"
            self.is_struck = self.is_struck or self.styles.is_struck(family, attribute(attributes, "style-name"))
        if name == "a":
            if is_address(address := attribute(attributes, "href")) and len(self.addresses) < _MOST_ADDRESSES:
                self.addresses.append(address)
        elif name == "p":
            if self.paragraphs:
                self.parts.append("\n")
            self.paragraphs += 1
            self.is_text = True
            if self.styles.may_shift:
                self.around = [self.styles.find_position("table-cell", self._find_style(self.cell or {}))]
                self._open_span("paragraph", attributes)
        elif name == "span" and self.around:
            self._open_span("text", attributes)
        elif name == "s":
            self.parts.append(" " * min(_read_repeat(attribute(attributes, "c")), 1000))
        elif name in {"tab", "line-break"}:
            self.parts.append("\t" if name == "tab" else "\n")

    def _open_span(self, family: str, attributes: dict[str, str]) -> None:
        self.around.append(self.styles.find_position(family, attribute(attributes, "style-name"), self.around[-1]))
        if self.rich.positions or self.around[-1] != LEVEL:
            self.rich.positions[len(self.parts)] = self.around[-1]

    def _find_style(self, cell: dict[str, str]) -> str:
        by_column = self.columns[self.column] if self.column < len(self.columns) else ""
        return cell.get("style-name") or self.row_style or by_column

    def text(self, text: str) -> None:
        """Take a piece of a cell's words."""
        if self.drawing.depth:
            self.drawing.text(text)
        elif self.is_text:
            self.parts.append(text)

    def end(self, name: str) -> None:
        """Take the end of an element."""
        if name == "table":
            self.is_over = self.depth == 1 and self.tables == self.wanted
            self.depth -= 1
        elif self.depth != 1 or self.tables != self.wanted:
            return
        elif self.drawing.depth:
            if code := self.drawing.end():
                self.seen.marks.add(code, *((self.row, self.column) if self.cell is not None else (LOOSE, -1)))
        elif name in _CELLS and self.cell is not None:
            self._keep_cell(self.cell)
            self.cell = None
        elif name == "table-row":
            self._close_row()
        elif name == "p":
            self.is_text = False
        elif name == "span" and len(self.around) > 1:
            self.around.pop()
            self.rich.positions[len(self.parts)] = self.around[-1]

    def _keep_cell(self, cell: dict[str, str]) -> None:
        value, style = self._cell_value(cell), self._find_style(cell)
        begin, self.column = self.column, self.column + self.repeated
        if colour := self.styles.backgrounds.get(style):
            self.seen.marks.colours.paint(range(self.row, self.row + self.times), range(begin, self.column), colour)
        address: Address | None = (" ".join(dict.fromkeys(self.addresses)),) if self.addresses else None
        if "formula" in cell:
            linked, label = parse_link(cell["formula"], self.row)
            address, value = address or linked, value or label
            self.seen.add("formulas", self.row)
            if not value and not cell.get("value-type"):
                self.seen.add("formula-without-value", self.row, begin)
        if not value:
            return
        if self.column > _LAST_COLUMN:
            raise too_wide(_LAST_COLUMN)
        for column in range(begin, self.column):
            self.cells[column] = value
        self._keep_span(cell, begin)
        if address is not None:
            self.marks.append((address, range(begin, self.column)))
        if self.is_struck or (self.styles.may_strike and self.styles.is_struck("table-cell", style)):
            self.marks.append((STRUCK, range(begin, self.column)))
        if (
            self.styles.conditions
            and cell.get("value-type") == "string"
            and self.styles.format_of(style, {}).hides_text
        ):
            self.marks.append((HIDDEN_CELL, range(begin, self.column)))

    def _keep_span(self, cell: dict[str, str], column: int) -> None:
        across, down = (
            _read_repeat(cell.get("number-columns-spanned", "")),
            _read_repeat(cell.get("number-rows-spanned", "")),
        )
        if across == 1 and down == 1:
            return
        self.spans += 1
        if self.spans > _MOST_SPANS:
            raise too_big()
        span = Span(self.row, column, self.row + down - 1, column + across - 1)
        self.seen.spans.setdefault(self.row, []).append(span)

    def _close_row(self) -> None:
        if self.cells:
            self.left -= len(self.cells) * self.times
            if self.left < 0 or self.row + self.times > _LAST_ROW:
                raise too_big()
            self.ready.append((self.row, self.times, self.cells))
            for row in range(self.row, self.row + self.times) if self.is_hidden or self.marks else ():
                self._mark_row(row)
        self.row += self.times - 1

    def _mark_row(self, row: int) -> None:
        if self.is_hidden:
            self.seen.marks.add(HIDDEN_ROW, row)
        for what, columns in self.marks:
            if isinstance(what, str):
                for column in columns:
                    self.seen.marks.add(what, row, column)
            elif row == self.row:
                self.seen.links.add(Span(row, columns[0], row + self.times - 1, columns[-1]), what)

    def _cell_value(self, cell: dict[str, str]) -> str:
        words = "".join(self.parts)
        if self.rich.positions and (spelled := self.rich.spell(self.parts)) != words:
            return spelled
        kind = cell.get("value-type", "")
        if kind == "error":
            self.seen.add("formula-error", self.row, self.column, words)
            return ""
        if kind in _NUMBERS:
            number, is_long = serial.plain_number(cell.get("value", "").strip() or words)
            if is_long:
                self.seen.add("long-number", self.row, self.column)
            return self._show_number(number, cell, words)
        stored = {"date": "date-value", "time": "time-value", "boolean": "boolean-value", "string": "string-value"}
        value = cell.get(stored.get(kind, ""), "") or words
        if kind == "date":
            return value.removesuffix("T00:00:00")
        return serial.clock_of(value) if kind == "time" else value

    def _show_number(self, number: str, cell: dict[str, str], words: str) -> str:
        shown = self.styles.format_of(self._find_style(cell), cell)
        if number not in {"", "0"}:
            for column in range(self.column, min(self.column + self.repeated, _LAST_COLUMN)):
                self.seen.units.add(column, shown.for_number(number), range(self.row, self.row + self.times))
        if not shown.zeros and number.isdecimal() and words == number.zfill(len(words)):
            return words  # zeros that the cell shows by a style that is not known
        return shown.pad(number)


def _local_names(attributes: dict[str, str]) -> dict[str, str]:
    """Return attributes without their namespaces; LibreOffice tells in a second value-type that a text is an error."""
    found: dict[str, str] = {}
    for key, value in attributes.items():
        local = key.rpartition(" ")[2]
        if local != "value-type" or found.get(local) != "error":
            found[local] = value
    return found


def _read_repeat(text: str) -> int:
    return max(1, int(text)) if text and text.isascii() and text.isdecimal() and len(text) < 12 else 1


def _is_encrypted(package: Package) -> bool:
    if not package.has("META-INF/manifest.xml"):
        return False
    found: list[str] = []
    package.read(
        "META-INF/manifest.xml", start=lambda name, _attributes: found.append(name) if "encr" in name else None
    )
    return bool(found)
