"""A workbook of any length to read and to fill in, written row by row: the same memory however many rows it has.

openpyxl makes an object of every cell, and takes too long for somebody who waits. No sheet is protected, so that people
sort, filter and delete rows; a locked column is only shaded. What people wrote is text: nothing becomes a formula.
"""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from html import escape
from tempfile import SpooledTemporaryFile
from typing import IO
from zipfile import ZIP_DEFLATED, ZipFile

from tequio.kit.ordinal import name_column
from tequio.paper.notice import read_notice
from tequio.paper.spreadsheet import LONGEST, MOST_LINKS, SPARE, Column, Value

# What XML cannot hold, and the underscore by which a workbook would read _x0041_ as A.
_UNWRITABLE = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")
_ESCAPE = re.compile("_(?=x[0-9A-Fa-f]{4}_)")
_EPOCH = date(1899, 12, 30).toordinal()
_HELD = 1 << 20  # bytes of links that stay in memory
_LISTS = "listas"
_OPEN = "http://schemas.openxmlformats.org"
_RELATION = f"{_OPEN}/officeDocument/2006/relationships"
_SPACES = f'xmlns="{_OPEN}/spreadsheetml/2006/main" xmlns:r="{_RELATION}"'
_RELATIONS = f'<Relationships xmlns="{_OPEN}/package/2006/relationships">'
_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml"
_FORMATS = {"text": (49, 0), "number": (0, 0), "date": (164, 0), "link": (49, 2)}  # number format and font, by kind
_LOOKS = [(kind, is_locked) for kind in _FORMATS for is_locked in (False, True)]
_HEADING = 1  # the style; those of _LOOKS follow it


@dataclass(frozen=True)
class LongSheet:
    """A sheet whose rows are read once. Its first `frozen` columns stay in sight, as its headings do."""

    name: str
    columns: Sequence[Column]
    rows: Iterable[Sequence[Value]]
    frozen: int = 0


def write_workbook(file: IO[bytes], sheets: Sequence[LongSheet], *, notes: Sequence[str], notes_name: str) -> None:
    """Write some sheets, then one of notes. Raises ValueError for a text longer than a cell holds: nothing is cut."""
    said = [[one] for one in (read_notice(), *notes) if one]
    offers = list(dict.fromkeys(one.choices for sheet in sheets for one in sheet.columns if one.choices))
    words = ([one[at] if at < len(one) else None for one in offers] for at in range(max(map(len, offers), default=0)))
    every = [*sheets, LongSheet(notes_name, [Column(notes_name, width=120)], said)]
    every.append(LongSheet(_LISTS, [Column(str(at)) for at in range(len(offers) or 1)], words))
    with ZipFile(file, "w", ZIP_DEFLATED, compresslevel=3) as book:
        book.writestr("[Content_Types].xml", _list_types(len(every)))
        book.writestr("_rels/.rels", f"{_RELATIONS}{_relate('r', 'officeDocument', 'xl/workbook.xml')}</Relationships>")
        areas = [_write_long_sheet(book, number, sheet, offers) for number, sheet in enumerate(every, start=1)]
        parts = [_relate(f"r{n}", "worksheet", f"worksheets/sheet{n}.xml") for n in range(1, len(every) + 1)]
        parts.append(_relate("r", "styles", "styles.xml"))
        book.writestr("xl/_rels/workbook.xml.rels", f"{_RELATIONS}{''.join(parts)}</Relationships>")
        book.writestr("xl/workbook.xml", _list_sheets([one.name for one in every], areas))
        book.writestr("xl/styles.xml", _list_styles())


def _write_long_sheet(book: ZipFile, number: int, sheet: LongSheet, offers: Sequence[tuple[str, ...]]) -> str:
    """Write a sheet and what its links lead to; return the area of its table."""
    letters = [name_column(at) for at in range(1, len(sheet.columns) + 1)]
    styles = [_HEADING + 1 + _LOOKS.index((one.kind, one.is_locked)) for one in sheet.columns]
    linking = [at for at, one in enumerate(sheet.columns) if one.kind == "link"]
    line, linked = 1, 0
    with SpooledTemporaryFile(_HELD) as links, SpooledTemporaryFile(_HELD) as targets:
        with book.open(f"xl/worksheets/sheet{number}.xml", "w") as part:
            part.write(_begin_sheet(sheet, styles).encode())
            part.write(_write_row(1, letters, [_HEADING] * len(styles), [one.label for one in sheet.columns]))
            for line, row in enumerate(sheet.rows, start=2):
                part.write(_write_row(line, letters, styles, row))
                for at in (at for at in linking if row[at] and linked < MOST_LINKS):
                    linked += 1
                    links.write(f'<hyperlink ref="{letters[at]}{line}" r:id="r{linked}"/>'.encode())
                    targets.write(_relate(f"r{linked}", "hyperlink", str(row[at]), ' TargetMode="External"').encode())
            drop_downs = _offer_choices(sheet.columns, offers, last=line + SPARE)
            part.write(f'</sheetData><autoFilter ref="A1:{letters[-1]}{line}"/>{drop_downs}'.encode())
            if linked:
                _copy_between(part, "<hyperlinks>", links, "</hyperlinks>")
            part.write(_end_sheet().encode())
        if linked:
            with book.open(f"xl/worksheets/_rels/sheet{number}.xml.rels", "w") as part:
                _copy_between(part, _RELATIONS, targets, "</Relationships>")
    return f"$A$1:${letters[-1]}${line}"


def _begin_sheet(sheet: LongSheet, styles: Sequence[int]) -> str:
    split, pane = (f'xSplit="{sheet.frozen}" ', "bottomRight") if sheet.frozen else ("", "bottomLeft")
    corner = f"{name_column(sheet.frozen + 1)}2"
    columns = "".join(
        f'<col min="{at}" max="{at}" width="{one.width}" customWidth="1" style="{style}"/>'
        for at, (one, style) in enumerate(zip(sheet.columns, styles, strict=True), start=1)
    )
    return (
        f'<worksheet {_SPACES}><sheetViews><sheetView workbookViewId="0">'
        f'<pane {split}ySplit="1" topLeftCell="{corner}" activePane="{pane}" state="frozen"/>'
        f"</sheetView></sheetViews><cols>{columns}</cols><sheetData>"
    )


def _end_sheet() -> str:
    notice = _escape_text(read_notice().replace("&", "&&"))
    header = f"<headerFooter><oddHeader>&amp;C{notice}</oddHeader></headerFooter>" if notice else ""
    return f'<pageSetup orientation="landscape"/>{header}</worksheet>'


def _write_row(line: int, letters: Sequence[str], styles: Sequence[int], row: Sequence[Value]) -> bytes:
    """Write the cells that hold something; the others look as their column says."""
    cells = []
    for letter, style, value in zip(letters, styles, row, strict=True):
        if value is None or value == "":
            continue
        if isinstance(value, str):
            held = f' t="inlineStr"><is><t xml:space="preserve">{_escape_text(value)}</t></is>'
        else:
            held = f"><v>{value.toordinal() - _EPOCH if isinstance(value, date) else value}</v>"
        cells.append(f'<c r="{letter}{line}" s="{style}"{held}</c>')
    return f'<row r="{line}">{"".join(cells)}</row>'.encode()


def _escape_text(text: str) -> str:
    if len(text) > LONGEST:
        raise ValueError(f"{len(text)} characters; a cell holds {LONGEST}")
    safe = escape(text if text.isprintable() else _UNWRITABLE.sub(" ", text), quote=False)
    return _ESCAPE.sub("_x005F_", safe) if "_x" in safe else safe


def _offer_choices(columns: Sequence[Column], offers: Sequence[tuple[str, ...]], *, last: int) -> str:
    """Offer the words of each column that has some: they stand on a hidden sheet, for a list in place is cut at 255."""
    lists = []
    for at, one in enumerate(columns, start=1):
        if one.choices:
            here, there = name_column(at), name_column(offers.index(one.choices) + 1)
            lists.append(
                '<dataValidation type="list" errorStyle="warning" allowBlank="1" showErrorMessage="1" '
                f'sqref="{here}2:{here}{last}"><formula1>{_LISTS}!${there}$2:${there}${len(one.choices) + 1}</formula1>'
                "</dataValidation>"
            )
    return f'<dataValidations count="{len(lists)}">{"".join(lists)}</dataValidations>' if lists else ""


def _copy_between(part: IO[bytes], before: str, held: IO[bytes], after: str) -> None:
    part.write(before.encode())
    held.seek(0)
    shutil.copyfileobj(held, part)
    part.write(after.encode())


def _relate(name: str, kind: str, target: str, more: str = "") -> str:
    return f'<Relationship Id="{name}" Type="{_RELATION}/{kind}" Target="{escape(target)}"{more}/>'


def _list_types(sheets: int) -> str:
    kinds = {"workbook": "sheet.main", "styles": "styles"}
    kinds |= {f"worksheets/sheet{number}": "worksheet" for number in range(1, sheets + 1)}
    parts = (f'<Override PartName="/xl/{one}.xml" ContentType="{_TYPE}.{kind}+xml"/>' for one, kind in kinds.items())
    return (
        f'<Types xmlns="{_OPEN}/package/2006/content-types"><Default Extension="xml" ContentType="application/xml"/>'
        '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
        f"{''.join(parts)}</Types>"
    )


def _list_sheets(names: Sequence[str], areas: Sequence[str]) -> str:
    """Name the sheets, of which the last is hidden, and the area that the filter of each sorts."""
    tabs, filters = [], []
    for at, (name, area) in enumerate(zip(names, areas, strict=True)):
        safe = escape(re.sub(r"[\[\]:*?/\\']", " ", name)[:31])
        state = "hidden" if at + 1 == len(names) else "visible"
        tabs.append(f'<sheet name="{safe}" sheetId="{at + 1}" state="{state}" r:id="r{at + 1}"/>')
        named = f'name="_xlnm._FilterDatabase" localSheetId="{at}" hidden="1"'
        filters.append(f"<definedName {named}>'{safe}'!{area}</definedName>")
    return (
        f"<workbook {_SPACES}><bookViews><workbookView/></bookViews><sheets>{''.join(tabs)}</sheets>"
        f"<definedNames>{''.join(filters)}</definedNames></workbook>"
    )


def _list_styles() -> str:
    looks = [(49, 1, 2), *((*_FORMATS[kind], 3 if is_locked else 0) for kind, is_locked in _LOOKS)]
    cells = "".join(
        f'<xf numFmtId="{shown}" fontId="{font}" fillId="{fill}" borderId="1" xfId="0" applyNumberFormat="1" '
        'applyFont="1" applyFill="1" applyBorder="1" applyAlignment="1"><alignment vertical="top" wrapText="1"/></xf>'
        for shown, font, fill in looks
    )
    fonts = "".join(
        f'<font>{before}<sz val="11"/>{after}<name val="Calibri"/></font>'
        for before, after in (("", ""), ("<b/>", ""), ("<u/>", '<color rgb="FF1F3F6E"/>'))
    )
    fills = "".join(
        f'<fill><patternFill patternType="solid"><fgColor rgb="FF{one}"/></patternFill></fill>'
        for one in ("E9E1D6", "F4F1EC")
    )
    lines = "".join(
        f'<{one} style="thin"><color rgb="FFD9D2C7"/></{one}>' for one in ("left", "right", "top", "bottom")
    )
    plain = '<xf numFmtId="0" fontId="0" fillId="0" borderId="0"/>'
    return (
        f'<styleSheet {_SPACES}><numFmts><numFmt numFmtId="164" formatCode="dd/mm/yyyy"/></numFmts>'
        f'<fonts>{fonts}</fonts><fills><fill><patternFill patternType="none"/></fill>'
        f'<fill><patternFill patternType="gray125"/></fill>{fills}</fills>'
        f"<borders><border/><border>{lines}</border></borders><cellStyleXfs>{plain}</cellStyleXfs>"
        f'<cellXfs>{plain}{cells}</cellXfs><cellStyles><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles>'
        "</styleSheet>"
    )
