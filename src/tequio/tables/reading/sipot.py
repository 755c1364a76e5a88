"""The header of a sheet of Mexico's national transparency formats (SIPOT), known by the rows above it.

Two rows, mostly hidden, give each column a type and a field number. In the main sheet a title stands above them and
“Tabla Campos” below; a child sheet (`Tabla_nnnnnn`) begins with them, and its first column is “ID”. The data are not
asked, for there may be none; nor is the sheet's name, which a CSV lacks.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from tequio.tables.reading.cells import Cells, text_of, where_filled
from tequio.tables.reading.likeness import could_name, is_filler

_DEEPEST = 10  # filled rows, down to the header
_TYPE = re.compile(r"\d\d?(?:\.0)?")
_FIELD = re.compile(r"\d{3,7}(?:\.0)?")


def find_header_row(rows: Sequence[Cells]) -> int | None:
    """Return the index of the row of names; None if the rows are of no such format."""
    filled = [index for index, row in enumerate(rows) if where_filled(row)][:_DEEPEST]
    for place, index in enumerate(filled[1:], 1):
        row, above = rows[index], [rows[at] for at in filled[:place]]
        is_main = set(_fold_cells(above[-1])) == {"tabla campos"}
        if len(where_filled(row)) > 1 and could_name(row) and (is_main or _is_child(row, above)):
            return index
    return None


def _is_child(row: Cells, above: Sequence[Cells]) -> bool:
    """Say whether only titles and codes stand above a row; one row of codes, or “ID”, may have been deleted."""
    codes = [one for one in above if len(where_filled(one)) > 1 or not could_name(one)]
    shapes = [
        next((shape for shape in (_TYPE, _FIELD) if all(map(shape.fullmatch, _fold_cells(one)))), None) for one in codes
    ]
    if _fold_cells(row)[0] == "id":
        return shapes in ([_TYPE, _FIELD], [_TYPE], [_FIELD])
    is_even = shapes == [_TYPE, _FIELD] and where_filled(codes[0]) == where_filled(codes[1])
    return is_even and not all(map(is_filler, _fold_cells(row)))


def _fold_cells(row: Cells) -> list[str]:
    return [text_of(row[column]).casefold() for column in where_filled(row)]
