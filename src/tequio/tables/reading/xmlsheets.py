"""The sheets of “XML Spreadsheet 2003” (SpreadsheetML), which programs write by hand and call .xls."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from itertools import chain, dropwhile
from xml.parsers import expat

from tequio.kit.superscripts import LEVEL, SHIFTS, Position
from tequio.tables.reading import archive, formats
from tequio.tables.reading.formats import Format
from tequio.tables.reading.links import parse_link
from tequio.tables.reading.marks import COMMENT, HIDDEN_CELL, HIDDEN_ROW, STRUCK
from tequio.tables.reading.package import refuse_entities, refuse_long, too_big, too_wide
from tequio.tables.reading.richtext import RichText
from tequio.tables.reading.spool import Line, Spool, Table
from tequio.tables.reading.xlsxparts import LAST_COLUMN, read_whole

_MOST_STYLES = 200_000
_LONGEST_TAG = 4_000_000
_KINDS = {"Number": "n", "Boolean": "b", "Error": "e"}
_NAMED = {"Percent": "0.00%", "Currency": '"$"0.00', "Euro Currency": '"€"0.00', "General Date": "yyyy-mm-dd h:mm"}
_NAMED |= {
    f"{size} {what}": code
    for size in ("Short", "Medium", "Long")
    for what, code in [("Date", "yyyy-mm-dd"), ("Time", "h:mm")]
}
_NAMED |= dict.fromkeys(["General Number", "Fixed", "Standard", "Scientific", "Yes/No", "True/False", "On/Off"], "0")
_NO_DAY, _NO_TIME = re.compile("^1899-12-3[01]T"), re.compile(r"T00:00:00$")


@dataclass(frozen=True)
class _Style:
    shown: Format = formats.PLAIN
    is_struck: bool = False


@dataclass
class _Reader:
    """Takes the XML of a workbook."""

    spool: Spool
    tables: list[Table] = field(default_factory=list)
    styles: dict[str, _Style] = field(default_factory=dict)
    style: str | None = None  # that is being read
    columns: dict[int, str] = field(default_factory=dict)  # their styles
    row: dict[str, str] = field(default_factory=dict)
    cell: dict[str, str] | None = None
    line: Line = field(default_factory=lambda: (0, {}, []))
    number: int = 0  # of the last row
    column: int = 0  # the next
    parts: list[str] = field(default_factory=list)
    rich: RichText = field(default_factory=RichText)
    inside: str = ""  # Data, Comment or Visible
    from_1904: bool = False

    def start(self, tag: str, attributes: dict[str, str]) -> None:
        name = tag.rpartition(":")[2]
        said = {key.rpartition(":")[2]: value for key, value in attributes.items()}
        if self.cell is not None:
            self._start_inside(self.cell, name, said)
        elif name == "Worksheet":
            self.tables.append(Table(said.get("Name", ""), from_1904=self.from_1904))
            self.number, self.column, self.columns = 0, 0, {}
        elif self.tables:
            self._start_in_sheet(name, said)
        else:
            self.from_1904 = self.from_1904 or name == "Date1904"
            self._start_style(name, said)

    def _start_style(self, name: str, said: dict[str, str]) -> None:
        if name == "Style":
            self.style = said.get("ID", "")
            self.styles[self.style] = self.styles.get(said.get("Parent", ""), _Style())
            if len(self.styles) > _MOST_STYLES:
                raise too_big()
        elif self.style is not None and name == "Font":
            self.styles[self.style] = replace(self.styles[self.style], is_struck=said.get("StrikeThrough") == "1")
        elif self.style is not None and name == "NumberFormat":
            code = said.get("Format", "")
            self.styles[self.style] = replace(
                self.styles[self.style], shown=formats.read_format(_NAMED.get(code, code))
            )

    def _start_in_sheet(self, name: str, said: dict[str, str]) -> None:
        if name == "Row":
            self.number = max(self.number + 1, read_whole(said.get("Index")))
            self.row, self.column, self.line = said, 0, (self.number, {}, [])
        elif name in {"Cell", "Column"}:
            self.column = max(self.column, read_whole(said.get("Index")) - 1)
            after = self.column + 1 + read_whole(said.get("MergeAcross" if name == "Cell" else "Span"))
            if after > LAST_COLUMN:
                raise too_wide(LAST_COLUMN)
            self.spool.spend(after - self.column)
            if name == "Cell":
                self.cell = said
                return
            self.columns |= dict.fromkeys(range(self.column, after), said.get("StyleID", ""))
            self.tables[-1].hidden_columns.update(range(self.column, after) if said.get("Hidden") == "1" else ())
            self.column = after
        elif name == "Visible":
            self.inside = name

    def _start_inside(self, cell: dict[str, str], name: str, said: dict[str, str]) -> None:
        if name == "Comment":
            self.line[2].append((COMMENT, self.column, None))
            self.inside = name
        elif name == "Data" and not self.inside:
            self.inside, cell["Type"] = name, said.get("Type", "")
        elif self.inside == "Data" and name == "S":
            cell["struck"] = "1"
        elif self.inside == "Data" and name in {"Sup", "Sub"}:
            self.rich.positions[len(self.parts)] = Position(SHIFTS[name.lower()])

    def text(self, text: str) -> None:
        if self.inside == "Data":
            self.parts.append(text)
        elif self.inside == "Visible" and "Hidden" in text:
            self.tables[-1].is_hidden = True

    def end(self, tag: str) -> None:
        name = tag.rpartition(":")[2]
        if name == self.inside:
            self.inside = ""
        elif name in {"Sup", "Sub"} and self.inside == "Data":
            self.rich.positions[len(self.parts)] = LEVEL
        elif name == "Cell" and self.cell is not None:
            self._keep_cell(self.cell)
            self.cell = None
        elif name == "Row" and self.tables:
            if self.line[1] and self.row.get("Hidden") == "1":
                self.line[2].append((HIDDEN_ROW, -1, None))
            if self.line[1] or self.line[2]:
                self.spool.add_line(self.tables[-1], self.line)
            self.number, self.line = self.number + read_whole(self.row.get("Span")), (self.number, {}, [])
        elif name == "Worksheet":
            self.spool.write_lines(self.tables[-1])

    def _keep_cell(self, cell: dict[str, str]) -> None:
        text, kind, (_row, cells, extras) = self.rich.spell(self.parts), cell.get("Type", ""), self.line
        self.parts.clear()
        down, across, column = read_whole(cell.get("MergeDown")), read_whole(cell.get("MergeAcross")), self.column
        self.column += across + 1
        address, label = parse_link(cell.get("Formula", ""), -1)
        if "Formula" in cell:
            extras += [("formulas", column, False)] + [("formula-without-value", column, True)] * (
                not kind and not label
            )
        if not (text := text or label):
            return
        style = self.styles.get(
            cell.get("StyleID") or self.row.get("StyleID") or self.columns.get(column, ""), _Style()
        )
        cells[column] = _NO_TIME.sub("", _NO_DAY.sub("", text.removesuffix(".000"))) if kind == "DateTime" else text
        address = (cell["HRef"],) if "HRef" in cell else address
        found = [
            (kind in _KINDS, "stored", (_KINDS.get(kind), tuple(style.shown))),
            (down or across, "span", (down, across)),
            (address is not None, "link", address),
            (style.is_struck or "struck" in cell, STRUCK, None),
            (style.shown.hides_text and kind == "String", HIDDEN_CELL, None),
        ]
        extras += [(what, column, value) for holds, what, value in found if holds]


def read_worksheets(pieces: Iterator[str], spool: Spool) -> list[Table]:
    """Return the sheets of a workbook in their order."""
    reader, parser = _Reader(spool), expat.ParserCreate()
    parser.buffer_text = True
    parser.StartElementHandler, parser.EndElementHandler = reader.start, reader.end
    parser.CharacterDataHandler, parser.StartDoctypeDeclHandler = reader.text, refuse_entities
    pieces = dropwhile(lambda one: not one.strip(), pieces)
    fed = 0
    try:
        for piece in chain([next(pieces, "").lstrip()], pieces):
            if spool.limits.pause:
                spool.limits.pause()
            fed += len(piece.encode())
            parser.Parse(piece, False)
            refuse_long(reader.parts, spool.limits)
            if fed - max(parser.CurrentByteIndex, 0) > _LONGEST_TAG:
                raise too_big()
        parser.Parse("", True)
    except expat.ExpatError as problem:
        raise archive.broken_file(problem) from None
    return reader.tables
