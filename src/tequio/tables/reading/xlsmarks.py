"""The links and marks of an old workbook, found in its child (xlschild.py) and named as marks.py names them.

xlrd tells fonts, hidden rows and the links of cells. Of formulas and drawings it tells nothing: their records are
looked through here (MS-XLS 2.4.127 Formula, 2.4.170 MsoDrawing, 2.4.181 Obj).
"""

from __future__ import annotations

import re
import struct
from collections.abc import Iterator
from itertools import compress
from typing import Any

from tequio.tables.reading.colours import COLUMNS, ROWS
from tequio.tables.reading.formats import read_format

Mark = tuple[str, int, int]  # code, row from 1, column
Link = tuple[int, int, int, int, tuple[str | int, ...]]  # top, left, bottom, right, address

_BOF, _EOF, _SHEET, _FORMULA, _SHARED, _NOTE, _DRAWING, _OBJECT, _TEXT = (
    0x809,
    0xA,
    0x85,
    6,
    0x4BC,
    0x1C,
    0xEC,
    0x5D,
    0x1B6,
)
_CONTINUE = 0x3C
_ANCHOR = re.compile(rb"\x10\xf0\x12\0\0\0..(..)..(..)", re.DOTALL)
_PICTURES = {8, 11, 12}  # kinds of object: picture, check box, option
_NOT_BOXES = {5, 25}  # chart, comment
_CALL = re.compile(rb"[\x22\x42\x62]\x02\x67\x01")  # the function 359, HYPERLINK, with two arguments


class SheetMarks:
    """Finds them in the sheets of a book that xlrd has opened."""

    def __init__(self, book: Any) -> None:
        self.book = book
        self.fonts = {at for at, font in enumerate(book.font_list) if font.struck_out}
        self.struck = {at for at, style in enumerate(book.xf_list) if style.font_index in self.fonts}
        hiding = {key for key, one in book.format_map.items() if read_format(one.format_str or "").hides_text}
        self.hiding = {at for at, style in enumerate(book.xf_list) if style.format_key in hiding}
        painted = (
            (at, one.background.pattern_colour_index)
            for at, one in enumerate(book.xf_list)
            if one.background.fill_pattern
        )
        self.fills = {
            at: str(colour)
            for at, index in painted
            if (colour := book.colour_map.get(index)) not in {None, (255, 255, 255)}
        }
        listed = self._read_records(book.base) if book.biff_version >= 80 else ()
        self.starts = [
            book.base + int.from_bytes(one[:4], "little") for kind, one in listed if kind == _SHEET and not one[5]
        ]

    def _read_records(self, at: int) -> Iterator[tuple[int, bytes]]:
        """Yield the records of a part that may tell something, without those of the charts inside it."""
        memory, depth = self.book.mem, 0
        while at + 4 <= len(memory):
            kind, size = struct.unpack_from("<HH", memory, at)
            depth += (kind == _BOF) - (kind == _EOF)
            if not depth:
                return
            if depth == 1:
                yield kind, memory[at + 4 : at + 4 + size]
            at += 4 + size

    def read_sheet(self, index: int, sheet: Any) -> tuple[list[Mark], list[Link]]:
        """Return what lies over a sheet, and its links."""
        marks: list[Mark] = [("cell-comments", row + 1, column) for row, column in sheet.cell_note_map]
        links: list[Link] = []
        for one in sheet.hyperlink_list:
            if path := one.url_or_path:
                address = path.decode("cp1252", "replace") if isinstance(path, bytes) else path
                place = f"#{one.textmark}" if one.textmark else ""
                links.append((one.frowx + 1, one.fcolx, one.lrowx + 1, one.lcolx, (address + place,)))
        corner, thing = (0, 0), 0
        for kind, data in self._read_records(self.starts[index]) if self.starts else ():
            if kind == _FORMULA and _CALL.search(data, 22):
                row, column = struct.unpack_from("<HH", data)
                links.append((row + 1, column, row + 1, column, _read_address(data[22:], row)))
            elif kind == _SHARED and _CALL.search(data, 10):
                top, bottom, left, right = struct.unpack_from("<HHBB", data)
                links.append((top + 1, left, bottom + 1, right, _read_address(data[10:], -1)))
            elif kind in {_DRAWING, _CONTINUE} and (found := _ANCHOR.search(data)):
                corner = (int.from_bytes(found[2], "little") + 1, int.from_bytes(found[1], "little"))
            elif kind == _OBJECT and (thing := int.from_bytes(data[4:6], "little")) in _PICTURES:
                marks.append(("pictures", *corner))
            elif kind == _TEXT and thing not in _NOT_BOXES | _PICTURES and data[10:12].strip(b"\0"):
                marks.append(("text-boxes", *corner))
        return marks, links

    def read_colours(self, sheet: Any) -> dict[tuple[int, int], str]:
        """Return the painted cells at the top of a sheet, as colours.py keeps them."""
        cells = (
            (row, column) for row in range(min(sheet.nrows, ROWS)) for column in range(min(sheet.row_len(row), COLUMNS))
        )
        styles = {(row + 1, column): sheet.cell_xf_index(row, column) for row, column in cells} if self.fills else {}
        return {place: self.fills[style] for place, style in styles.items() if style in self.fills}

    def read_cells(self, sheet: Any, numbers: list[int], columns: list[Any]) -> list[Mark]:
        """Return the marks of some rows that hold something."""
        rows = ((number, sheet.rowinfo_map.get(number - 1)) for number in numbers)
        marks = [("hidden-rows", number, -1) for number, info in rows if info and info.hidden]
        for column, (texts, ways) in enumerate(columns if self.fonts or self.hiding else ()):
            for number, way in compress(zip(numbers, ways, strict=True), texts):
                style, runs = (
                    sheet.cell_xf_index(number - 1, column),
                    sheet.rich_text_runlist_map.get((number - 1, column), ()),
                )
                if style in self.struck or any(font in self.fonts for _start, font in runs):
                    marks.append(("struck-cells", number, column))
                if style in self.hiding and way == "text":
                    marks.append(("hidden-cells", number, column))
        return marks


def _read_address(tokens: bytes, row: int) -> tuple[str | int, ...]:
    """Return the first argument of a call of two, if it only joins texts and cells of its row (MS-XLS 2.5.198)."""
    stack: list[tuple[str | int, ...]] = []
    at = 0
    while at + 2 < len(tokens):
        kind = tokens[at]
        if kind == 0x17:  # a text
            is_wide = tokens[at + 2] & 1
            end = at + 3 + (tokens[at + 1] << is_wide)
            stack.append((tokens[at + 3 : end].decode("utf-16-le" if is_wide else "latin-1", "replace"),))
            at = end
        elif kind in {0x24, 0x44, 0x64} and int.from_bytes(tokens[at + 1 : at + 3], "little") == row:  # a cell
            stack.append((int.from_bytes(tokens[at + 3 : at + 4]),))
            at += 5
        elif kind == 0x08 and len(stack) > 1:  # &
            stack[-2:] = [stack[-2] + stack[-1]]
            at += 1
        elif kind == 0x19 and tokens[at + 1] in {0x01, 0x40, 0x41}:  # blanks between them
            at += 4
        else:
            break
    return stack[0] if len(stack) == 2 and _CALL.fullmatch(tokens, at) else ()
