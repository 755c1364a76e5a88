"""The head of a sheet of Mexico's national transparency formats (SIPOT): the rows down to its header.

Two rows, mostly hidden, give each column a type and a field number. In the main sheet a title stands above them and
“Tabla Campos” below; a child sheet (`Tabla_nnnnnn`) begins with them, and its first column is “ID”. The data are not
asked, for there may be none; nor is the sheet's name, which a CSV lacks.

Offices fill in “Reporte de Formatos”. The national platform exports “Informacion”, where one more column, without a
name or a type, holds its own key of each row. The oldest formats call their other sheets “Tabla 123” and “hidden1”.
What the public downloads has no codes: a few labels (“Normativa:”, “Formato:”) stand above its header.
The oldest exports have no head: each sheet begins with the record's key, and a cell “Tabla_123” points to a child.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise

from tequio.kit.text import fold
from tequio.tables.patterns import compile_lazily
from tequio.tables.reading.cells import Cells, text_of, where_filled
from tequio.tables.reading.likeness import could_name, is_filler

_DEEPEST = 10  # filled rows, down to the header
_TYPE = compile_lazily(r"\d\d?(?:\.0)?")
_FIELD = compile_lazily(r"\d{3,7}(?:\.0)?")
CATALOGUE_SHEET = re.compile(r"hidden(?:_?\d{1,4}(?:_tabla[_ ]?\d+)?|_tabla_\d+)", re.IGNORECASE)
CHILD_SHEET = re.compile(r"tabla[_ ]?(\d{3,})", re.IGNORECASE)
_LABELS = {"titulo": "title", "nombre corto": "short_name", "descripcion": "description"}
# The types of the columns. The others are an hour (5), a separator (11), a year (12) and dates (4, 13).
TEXTS, AMOUNTS, CATALOGUE, CHILD = {"1", "2", "7", "8", "14"}, {"3", "6"}, "9", "10"


@dataclass(frozen=True)
class Field:
    """What the head says of a column: its type, its number in the platform, and its place in the sheet, from 0."""

    type: str = ""
    number: str = ""
    column: int = -1


@dataclass(frozen=True)
class Head:
    """The `fields` of a table's columns, and `about` it: title, short_name, description."""

    fields: Sequence[Field]
    about: dict[str, str]
    is_child: bool


def read_head(
    top: Sequence[Cells], header: Sequence[str], left: int, sheet: str, *, is_bare: bool = False
) -> Head | None:
    """Read the rows of a sheet down to its header, whose table begins in column `left`; None if it is no format.

    With `is_bare` the caller knows that it is one, though nothing stands above its header.
    """
    if is_bare:
        return Head([Field(column=left + at) for at in range(len(header))], {}, bool(CHILD_SHEET.fullmatch(sheet)))
    is_bare_child = CHILD_SHEET.fullmatch(sheet) and header and fold(header[0]) == "id"
    if not top or (find_header_row(top) != len(top) - 1 and not is_bare_child):
        return None
    above = [{at: text_of(row[at]) for at in where_filled(row)} for row in top[:-1]]
    types, numbers = (
        next((row for row in above[::-1] if row and all(map(shape.fullmatch, row.values()))), {})
        for shape in (_TYPE, _FIELD)
    )
    about = next(({"title": row[1]} for row in above if fold(row.get(0, "")) == "formato:" and 1 in row), {})
    for row, below in pairwise(above):
        labels = {at: _LABELS[fold(label)] for at, label in row.items() if fold(label) in _LABELS}
        if labels and below is not types:
            about = {key: below[at] for at, key in ({0: "title"} | labels).items() if at in below}
    fields, at = [], left
    for name in header:  # the reader may have added columns, for the addresses of links
        if at < len(top[-1]) and fold(name) == fold(text_of(top[-1][at])):
            fields.append(Field(types.get(at, "").removesuffix(".0"), numbers.get(at, "").removesuffix(".0"), at))
            at += 1
        else:
            fields.append(Field())
    return Head(fields, about, fold(header[0]) == "id" and not about)


def find_header_row(rows: Sequence[Cells]) -> int | None:
    """Return the index of the row of names; None if the rows are of no such format."""
    filled = [index for index, row in enumerate(rows) if where_filled(row)][:_DEEPEST]
    for place, index in enumerate(filled[1:], 1):
        row, above = rows[index], [rows[at] for at in filled[:place]]
        is_main = set(_fold_cells(above[-1])) == {"tabla campos"} or _has_labels(above) or _is_download(row, above)
        if len(where_filled(row)) > 1 and could_name(row) and (is_main or _is_child(row, above)):
            return index
    return None


def _has_labels(above: Sequence[Cells]) -> bool:
    """Say whether a main sheet's labels and codes stand above a row: “Tabla Campos” goes with the first column."""
    if len(above) < 3 or not any("nombre corto" in _fold_cells(row) for row in above[:-2]):
        return False
    return all(map(_TYPE.fullmatch, _fold_cells(above[-2]))) and all(map(_FIELD.fullmatch, _fold_cells(above[-1])))


def _is_download(row: Cells, above: Sequence[Cells]) -> bool:
    """Say whether the labels of a public download stand above a row, which is no label itself."""
    labels = {_fold_cells(one)[0] for one in above}
    return {"normativa:", "formato:"} <= labels and not _fold_cells(row)[0].endswith(":")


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
