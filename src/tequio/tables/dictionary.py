"""The dictionary of a table, for people to fill in: a row for each column, as CSV or XLSX, and back into its schema."""

from __future__ import annotations

import csv
from collections.abc import Mapping, Sequence
from itertools import islice
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from openpyxl import Workbook
from openpyxl.styles import Font

from tequio.kit import text
from tequio.kit.tongue import ENGLISH, Tongue, spoken
from tequio.kit.tongue import gettext_noop as _
from tequio.tables.kinds.reading import Kind
from tequio.tables.kinds.words import fold_text
from tequio.tables.limits import DEFAULT, Unreadable
from tequio.tables.reading import archive
from tequio.tables.reading.delimited import open_delimited
from tequio.tables.reading.grid import GridSeen
from tequio.tables.reading.workbook import read_grids
from tequio.tables.rules.schema import column_name

_HEADS = {
    "name": _("Column"),
    "type": _("Kind"),
    "title": _("Title"),
    "description": _("Description"),
    "unit": _("Unit"),
}
_WORDS = ("title", "description", "unit")
_MOST_BYTES = 20_000_000
_MOST_ROWS, _MOST_COLUMNS = 2 * DEFAULT.most_columns, 50


def write_dictionary(schema: Mapping[str, Any], to: Path, tongue: Tongue = ENGLISH) -> None:
    """Write the dictionary of a schema; the ending of the file says its form. No cell is a formula."""
    rows = [[tongue.gettext(one) for one in _HEADS.values()]]
    rows += [[str(field.get(word, "")) for word in _HEADS] for field in schema["fields"]]
    if to.suffix == ".xlsx":
        _write_workbook(rows, to)
        return
    with to.open("w", encoding="utf-8-sig", newline="") as file:  # by the mark, Excel knows the accents
        csv.writer(file).writerows([text.cell(one) for one in row] for row in rows)


def _write_workbook(rows: Sequence[Sequence[str]], to: Path) -> None:
    book = Workbook()
    sheet = book.worksheets[0]
    for number, row in enumerate(rows, start=1):
        for place, said in enumerate(row, start=1):
            cell = sheet.cell(number, place, text.visible(said))
            cell.data_type, cell.number_format, cell.font = "s", "@", Font(bold=number == 1)
    for letter, width in zip("ABCDE", (30, 12, 35, 70, 15), strict=True):
        sheet.column_dimensions[letter].width = width
    sheet.freeze_panes = "B2"
    book.save(to)


def apply_dictionary(schema: Mapping[str, Any], file: Path) -> dict[str, Any]:
    """Return a schema with the titles, descriptions, units and types of a dictionary. Raises Unreadable."""
    fields = {field["name"]: dict(field) for field in schema["fields"]}
    known = {text.visible(name): name for name in fields} | {name: name for name in fields}
    for entry in _read_entries(file):
        if (name := known.get(column_name(entry["name"]))) is None:
            says = _("The dictionary names a column that the table does not have: %(column)s")
            raise Unreadable("dictionary-column", says, column=entry["name"])
        field, type_ = fields[name], entry.get("type", "").lower()
        if type_ and type_ not in list(Kind):
            says = _("The kind of %(column)s is one of these: %(kinds)s.")
            raise Unreadable("dictionary-kind", says, column=name, kinds=", ".join(Kind))
        if type_ and type_ != field["type"]:
            field = _change_type(field, type_)
        told = field | {word: entry[word] for word in _WORDS if word in entry}
        fields[name] = {word: said for word, said in told.items() if said != ""}
    return {**schema, "fields": list(fields.values())}


def _change_type(field: Mapping[str, Any], type_: str) -> dict[str, Any]:
    """Return a field of another type; how its values are written stays only between numbers, or between dates."""
    is_akin = {field["type"], type_} in ({Kind.INTEGER, Kind.NUMBER}, {Kind.DATE, Kind.DATETIME})
    kept = {word: said for word, said in field.items() if is_akin or word in (*_HEADS, "missingValues")}
    return kept | {"type": type_}


def _read_entries(file: Path) -> list[dict[str, str]]:
    """Return the rows below the header, which may be in English or in Spanish, and in any order."""
    head, *rows = (_read_workbook(file) if file.suffix == ".xlsx" else _read_text(file)) or [[]]
    spanish = spoken("es")
    heads = {fold_text(one): word for word, said in _HEADS.items() for one in (word, said, spanish.gettext(said))}
    places = {heads[one]: place for place, said in enumerate(head) if (one := fold_text(said.strip())) in heads}
    if "name" not in places:
        says = _(
            "%(file)s is no dictionary: its first row does not name a column “Column”. Write one with --dictionary."
        )
        raise Unreadable("no-dictionary", says, file=file.name)
    entries = [{word: "".join(row[place : place + 1]).strip() for word, place in places.items()} for row in rows]
    return [one for one in entries if one["name"]]


def _read_text(file: Path) -> list[list[str]]:
    with TemporaryDirectory(prefix="tequio-data-") as folder:
        source = open_delimited(file, scratch=Path(folder), limits=DEFAULT).settle_encoding(scratch=Path(folder))
        rows = [cells for _number, cells in islice(source.records(), _MOST_ROWS)]
    return [[_without_guard(cell or "") for cell in row] for row in rows]


def _without_guard(cell: str) -> str:
    """Take off the apostrophe that kept a cell from being a formula."""
    return cell[1:] if cell.startswith("'") and text.cell(cell[1:]) == cell else cell


def _read_workbook(file: Path) -> list[list[str]]:
    if sum(one.file_size for one in archive.entries(file)) > _MOST_BYTES:
        says = _("Unpacked, the file is too big: it grows beyond %(megabytes)s MB.")
        raise Unreadable("too-big", says, megabytes=_MOST_BYTES // 1_000_000)
    for _tab, grid in read_grids(file, GridSeen):
        return [[cells.get(at, "") for at in range(_MOST_COLUMNS)] for _number, cells in islice(grid, _MOST_ROWS)]
    return []
