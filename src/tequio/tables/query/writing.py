"""Rows as a file, one at a time: the same memory however many they are. No text becomes a formula."""

from __future__ import annotations

import csv
import io
import json
import math
import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime, timedelta
from decimal import Decimal
from html import escape
from typing import IO, Any
from zipfile import ZIP_DEFLATED, ZipFile

from tequio.kit.text import cell
from tequio.tables.query.refused import Refused

Rows = Iterable[Sequence[Any]]

MOST_SHEET_ROWS = 1_048_575  # below the headings, by the format
_LONGEST = 32_767  # UTF-16 units of a cell, by the format
_DIGITS = 15  # that a spreadsheet keeps of a number
_EPOCH, _FIRST_DAY = datetime(1899, 12, 30), datetime(1900, 3, 1)  # noqa: DTZ001 - a workbook knows no zones
_UNWRITABLE = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]")
_ESCAPE = re.compile("_(?=x[0-9A-Fa-f]{4}_)")  # a workbook reads _x0041_ as A
_OPEN = "http://schemas.openxmlformats.org"
_MAIN, _RELATION = f"{_OPEN}/spreadsheetml/2006/main", f"{_OPEN}/officeDocument/2006/relationships"
_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml"
_PARTS = {
    "[Content_Types].xml": f'<Types xmlns="{_OPEN}/package/2006/content-types">'
    '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
    f'<Override PartName="/xl/workbook.xml" ContentType="{_TYPE}.sheet.main+xml"/>'
    f'<Override PartName="/xl/styles.xml" ContentType="{_TYPE}.styles+xml"/>'
    f'<Override PartName="/xl/worksheets/sheet1.xml" ContentType="{_TYPE}.worksheet+xml"/>'
    f'<Override PartName="/xl/worksheets/sheet2.xml" ContentType="{_TYPE}.worksheet+xml"/></Types>',
    "_rels/.rels": f'<Relationships xmlns="{_OPEN}/package/2006/relationships">'
    f'<Relationship Id="r1" Type="{_RELATION}/officeDocument" Target="xl/workbook.xml"/></Relationships>',
    "xl/_rels/workbook.xml.rels": f'<Relationships xmlns="{_OPEN}/package/2006/relationships">'
    f'<Relationship Id="r1" Type="{_RELATION}/worksheet" Target="worksheets/sheet1.xml"/>'
    f'<Relationship Id="r3" Type="{_RELATION}/worksheet" Target="worksheets/sheet2.xml"/>'
    f'<Relationship Id="r2" Type="{_RELATION}/styles" Target="styles.xml"/></Relationships>',
    "xl/workbook.xml": f'<workbook xmlns="{_MAIN}" xmlns:r="{_RELATION}">'
    '<sheets><sheet name="Datos" sheetId="1" r:id="r1"/>'
    '<sheet name="Fuente" sheetId="2" r:id="r3"/></sheets></workbook>',
    # The styles of cells: 0 plain, 1 a heading, 2 a day, 3 an instant, 4 text.
    "xl/styles.xml": f'<styleSheet xmlns="{_MAIN}"><numFmts><numFmt numFmtId="164" formatCode="dd/mm/yyyy"/>'
    '<numFmt numFmtId="165" formatCode="dd/mm/yyyy hh:mm:ss"/></numFmts>'
    '<fonts><font><sz val="11"/></font><font><b/><sz val="11"/></font></fonts>'
    '<fills><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>'
    "<borders><border/></borders><cellStyleXfs><xf/></cellStyleXfs>"
    '<cellXfs><xf/><xf numFmtId="49" fontId="1" applyFont="1" applyNumberFormat="1"/>'
    + "".join(f'<xf numFmtId="{one}" applyNumberFormat="1"/>' for one in (164, 165, 49))
    + '</cellXfs><cellStyles><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>',
}
_SHEET = (
    f'<worksheet xmlns="{_MAIN}"><sheetViews><sheetView workbookViewId="0">'
    '<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>'
    '<sheetFormatPr defaultColWidth="20" defaultRowHeight="15"/><sheetData>'
)


def write_csv(file: IO[bytes], names: Sequence[str], rows: Rows) -> None:
    """Write RFC 4180 in UTF-8, as kit/table.py does: an apostrophe stands before text that would be a formula."""
    text = io.TextIOWrapper(file, encoding="utf-8", newline="")
    writer = csv.writer(text)
    writer.writerow(map(cell, names))
    writer.writerows([_CSV.get(type(value), str)(value) for value in row] for row in rows)
    text.detach()


_CSV: dict[type, Any] = {
    str: cell,
    type(None): lambda _value: "",
    bool: lambda value: "true" if value else "false",
    Decimal: "{:f}".format,
    datetime: datetime.isoformat,
}


def encode_json(told: Any) -> bytes:
    """Write what holds cells: dates as ISO 8601; a decimal as a number, but as text where that would lose a digit."""
    try:
        return _JSON.encode(told).encode()
    except ValueError:
        raise Refused("no-answer") from None  # a sum beyond every number


def _simplify_cell(value: Any) -> Any:
    if isinstance(value, Decimal):
        real = float(text := str(value))
        is_short = len(text) <= _DIGITS and "E" not in text  # which is quicker to see
        return real if is_short or Decimal(repr(real)) == value else f"{value:f}"
    return value.isoformat() if isinstance(value, date) else str(value)


_JSON = json.JSONEncoder(
    ensure_ascii=False, check_circular=False, allow_nan=False, separators=(",", ":"), default=_simplify_cell
)


def write_json(file: IO[bytes], about: Mapping[str, Any], rows: Rows) -> None:
    """Write an object with what is told about some rows, and under `rows` a list for each, one to a line."""
    file.write(encode_json({**about, "rows": []}).removesuffix(b"]}"))
    for number, row in enumerate(rows):
        file.write((b",\n" if number else b"\n") + encode_json(row))
    file.write(b"\n]}\n")


def write_xlsx(file: IO[bytes], headings: Sequence[str], rows: Rows, source: Sequence[str] = ()) -> None:
    """Write up to MOST_SHEET_ROWS, and their `source` on a second sheet. What a spreadsheet would change is text.

    openpyxl makes an object of every cell, and takes too long for somebody who waits.
    """
    with ZipFile(file, "w", ZIP_DEFLATED, compresslevel=1) as book:
        lines = "".join(f"<row>{_text_cell(one)}</row>" for one in source)
        second = {"xl/worksheets/sheet2.xml": f'<worksheet xmlns="{_MAIN}"><sheetData>{lines}</sheetData></worksheet>'}
        for name, part in (_PARTS | second).items():
            with book.open(name, "w") as member:  # which writes no hour: the same rows are the same bytes
                member.write(part.encode())
        with book.open("xl/worksheets/sheet1.xml", "w") as sheet:
            sheet.write(f"{_SHEET}<row>{''.join(_text_cell(one, style=1) for one in headings)}</row>".encode())
            for row in rows:
                sheet.write(f"<row>{''.join(map(_sheet_cell, row))}</row>".encode())
            sheet.write(b"</sheetData></worksheet>")


def _sheet_cell(value: Any) -> str:
    if value is None:
        return "<c/>"
    if isinstance(value, str):
        return _text_cell(value)
    if isinstance(value, bool):
        return f'<c t="b"><v>{value:d}</v></c>'
    if isinstance(value, date):
        is_instant = isinstance(value, datetime)
        moment = value if isinstance(value, datetime) else datetime.combine(value, _EPOCH.time())
        if moment >= _FIRST_DAY:
            return f'<c s="{2 + is_instant}"><v>{(moment - _EPOCH) / timedelta(days=1)}</v></c>'
    is_exact = isinstance(value, int | Decimal) and len(Decimal(value).as_tuple().digits) <= _DIGITS
    if is_exact or (isinstance(value, float) and math.isfinite(value)):
        return f"<c><v>{value}</v></c>"
    return _text_cell(_CSV.get(type(value), str)(value))


def _text_cell(text: str, style: int = 4) -> str:
    if len(text) > _LONGEST // 2 and len(units := text.encode("utf-16-le")) > 2 * _LONGEST:
        text = units[: 2 * (_LONGEST - 1)].decode("utf-16-le", "ignore") + "…"
    safe = _ESCAPE.sub("_x005F_", _UNWRITABLE.sub(" ", escape(text, quote=False)))
    return f'<c s="{style}" t="inlineStr"><is><t xml:space="preserve">{safe}</t></is></c>'
