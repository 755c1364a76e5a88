"""The child in which xlrd reads a stranger's old workbook (.xls), with little memory and little time.

    python -m tequio.tables.reading.xlschild FILE MEMORY SECONDS CELLS BYTES > OUT

It writes marshalled blocks of rows, (numbers, [(texts, ways) of each column], marks), then what the workbook holds or
the code of a refusal, then eight bytes that tell where that begins. A way is the number of a format, or a kind of cell.
"""

from __future__ import annotations

import marshal
import struct
import sys
from collections.abc import Sequence
from itertools import compress, pairwise, zip_longest
from typing import Any, BinaryIO

import xlrd  # type: ignore[import-untyped]

from tequio.kit.confinement import limit_process
from tequio.kit.superscripts import LEVEL, LOWERED, RAISED, Position, spell_runs
from tequio.tables.reading.xlsmarks import SheetMarks

_BLOCK = 500  # rows
_EMPTY = bytes([xlrd.XL_CELL_EMPTY, xlrd.XL_CELL_BLANK])
_NUMBERS = {xlrd.XL_CELL_NUMBER, xlrd.XL_CELL_DATE}
_ESCAPEMENTS = {1: Position(RAISED), 2: Position(LOWERED)}
_KINDS = {xlrd.XL_CELL_BOOLEAN: "b", xlrd.XL_CELL_ERROR: "e"}


def main(path: str, memory: int, seconds: int, cells: int, size: int) -> None:
    """Read a workbook and write what it holds."""
    out = sys.stdout.buffer
    sys.stdout = sys.stderr  # xlrd prints what it thinks
    limit_process(memory, seconds, size)
    said: dict[str, Any] | str
    try:
        said = _write_book(path, cells, out)
    except MemoryError, OSError:
        said = "too-big"
    except Exception as problem:  # xlrd meets a damaged file with any kind
        said = "encrypted" if str(problem) == "Workbook is encrypted" else "xls"
    out.write(marshal.dumps(said) + struct.pack("<Q", out.tell()))
    out.flush()


def _write_book(path: str, cells: int, out: BinaryIO) -> dict[str, Any] | str:
    # Some exporters give one sector to two streams, and spreadsheets open their files: that is the corruption.
    book = xlrd.open_workbook(
        path, logfile=sys.stderr, formatting_info=True, on_demand=True, ragged_rows=True,
        ignore_workbook_corruption=True,
    )  # fmt: skip
    styles = [style.format_key for style in book.xf_list]
    fonts = {
        at: _ESCAPEMENTS[one.escapement] for at, one in enumerate(book.font_list) if one.escapement in _ESCAPEMENTS
    }
    shifted = {at: fonts[style.font_index] for at, style in enumerate(book.xf_list) if style.font_index in fonts}
    sheets, marks = [], SheetMarks(book)
    for index in range(book.nsheets):
        sheet = book.sheet_by_index(index)
        filled = [row for row in range(sheet.nrows) if bytes(sheet.row_types(row)).strip(_EMPTY)]
        cells -= max(len(filled) * sheet.ncols, sheet.nrows)
        if cells < 0:
            return "too-big"
        blocks = []
        painted = marks.read_colours(sheet)
        loose, links = marks.read_sheet(index, sheet)
        for begin in range(0, len(filled), _BLOCK):
            at = out.tell()
            block = _read_block(sheet, filled[begin : begin + _BLOCK], styles)
            if fonts:
                _spell_block(sheet, *block, fonts, shifted)
            blocks.append((at, out.write(marshal.dumps((*block, loose + marks.read_cells(sheet, *block))))))
            loose = []
        hidden = [column for column, info in sheet.colinfo_map.items() if info.hidden or not info.width]
        sheets.append((sheet.name, bool(sheet.visibility), blocks, hidden, sheet.merged_cells, links, painted))
        book.unload_sheet(index)
    codes = {key: one.format_str or "" for key, one in book.format_map.items()}
    return {"sheets": sheets, "codes": codes, "from_1904": bool(book.datemode)}


def _read_block(sheet: Any, rows: Sequence[int], styles: Sequence[int]) -> tuple[list[int], list[Any]]:
    values = zip_longest(*map(sheet.row_values, rows), fillvalue="")
    kinds = zip_longest(*map(sheet.row_types, rows), fillvalue=xlrd.XL_CELL_EMPTY)
    columns = []
    for column, (some, types) in enumerate(zip(values, kinds, strict=True)):
        texts = list(map(str, some))
        ways = [
            styles[sheet.cell_xf_index(row, column)] if kind in _NUMBERS else _KINDS.get(kind, "text")
            for row, kind in zip(rows, types, strict=True)
        ]
        for place in [place for place, way in enumerate(ways) if way == "e"] if "e" in ways else ():
            texts[place] = xlrd.error_text_from_code.get(some[place], "#")
        columns.append((texts, ways))
    return [row + 1 for row in rows], columns


def _spell_block(
    sheet: Any, numbers: list[int], columns: list[Any], fonts: dict[int, Position], styles: dict[int, Position]
) -> None:
    """Rewrite the cells that have raised or lowered text. The font of a cell holds until its first run."""
    for column, (texts, ways) in enumerate(columns):
        for at, number in compress(enumerate(numbers), texts):
            runs = sheet.rich_text_runlist_map.get((number - 1, column), ())
            first = styles.get(sheet.cell_xf_index(number - 1, column), LEVEL) if styles else LEVEL
            if (not runs and first is LEVEL) or ways[at] in _KINDS.values():
                continue
            text = texts[at] if ways[at] == "text" else texts[at].removesuffix(".0")
            starts = {0: first} | {2 * start: fonts.get(font, LEVEL) for start, font in sorted(runs)}
            units = text.encode("utf-16-le", "replace")  # in which runs are counted
            edges = pairwise([*starts, len(units)])
            pieces = [(units[begin:end].decode("utf-16-le", "replace"), starts[begin]) for begin, end in edges]
            if (spelled := "".join(spell_runs(pieces))) != text:
                texts[at], ways[at] = spelled, "text"


if __name__ == "__main__":
    main(sys.argv[1], *map(int, sys.argv[2:]))
