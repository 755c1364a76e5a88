"""A table written again without the columns that hold personal data: its rows and nothing else of the file."""

from __future__ import annotations

import csv
import io
import re
import shutil
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, BinaryIO

from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import override

from tequio.files.publiccopy import office
from tequio.files.screening.finding import WHOLE
from tequio.files.screening.sheets import Opened, open_tables
from tequio.files.sniff import Kind

# As a spreadsheet would write it: a key with a zero before it, or more digits than it holds, stays text.
_NUMBER = re.compile(r"-?(?:0|[1-9][0-9]{0,14})(?:\.[0-9]{1,10})?")
_LONGEST = 32_767  # characters of a cell, by the format


def without_columns(kind: Kind, file: BinaryIO, left_out: Mapping[str, Sequence[str]]) -> bytes:
    """Return a CSV or a workbook of the tables of a file, as the engine reads them, without some columns of each."""
    with tempfile.TemporaryDirectory(prefix="tequio-copy-") as folder:
        scratch = Path(folder)
        with (scratch / "received").open("wb") as received:
            shutil.copyfileobj(file, received)
        is_workbook = kind.extension == "xlsx"
        opened = open_tables(scratch / "received", is_workbook=is_workbook, depth=WHOLE, scratch=scratch)
        return _write_workbook(opened, left_out) if is_workbook else _write_csv(next(opened), left_out)


def _write_csv(one: Opened, left_out: Mapping[str, Sequence[str]]) -> bytes:
    written = io.StringIO(newline="")
    csv.writer(written).writerows(_rows(one, left_out.get(one.name, ())))
    return written.getvalue().encode()


def _write_workbook(tables: Iterator[Opened], left_out: Mapping[str, Sequence[str]]) -> bytes:
    from openpyxl import Workbook

    book = Workbook(write_only=True)
    for one in tables:
        sheet = book.create_sheet(one.name)
        for number, row in enumerate(_rows(one, left_out.get(one.name, ()))):
            sheet.append([_write_cell(sheet, cell, is_header=not number) for cell in row])
    names = ", ".join(column for columns in left_out.values() for column in columns)
    with override(settings.LANGUAGE_CODE):  # whoever makes the copy, its bytes are the same
        note = _("This copy goes without some columns, because they hold personal data: %(names)s") % {"names": names}
        book.create_sheet(_("Left out")).append([note])
    held = io.BytesIO()
    book.save(held)
    return office.clean(held)


def _rows(one: Opened, left_out: Sequence[str]) -> Iterator[Sequence[Any]]:
    """Yield the names of the columns that stay, and then the rows."""
    kept = [column for column in one.table.columns if column not in left_out]
    yield kept
    yield from one.table.read_rows(kept) if kept else ()


def _write_cell(sheet: Any, text: str | None, *, is_header: bool) -> Any:
    from openpyxl.cell.cell import ILLEGAL_CHARACTERS_RE, WriteOnlyCell

    if text is None:
        return None
    if not is_header and _NUMBER.fullmatch(text):
        return float(text) if "." in text else int(text)
    cell = WriteOnlyCell(sheet, ILLEGAL_CHARACTERS_RE.sub(" ", text)[:_LONGEST])
    cell.data_type = "s"  # what begins with "=" is what somebody wrote, not a formula
    return cell
