"""A sheet of Excel or LibreOffice is read as people see it."""

from __future__ import annotations

from datetime import date
from io import BytesIO

import openpyxl
import pytest

from tequio.paper.reading import Unreadable, read
from tequio.paper.tests import papers

STYLES = (
    '<style:style style:name="x" style:family="table-cell">'
    '<style:text-properties style:text-line-through-style="solid"/></style:style>'
    '<style:style style:name="h" style:family="table"><style:table-properties table:display="false"/></style:style>'
)


def write_ods(rows: str, more: str = "") -> bytes:
    content = (
        f"<office:document-content {papers.OFFICE}><office:automatic-styles>{STYLES}</office:automatic-styles>"
        f'<office:body><office:spreadsheet><table:table table:name="Ficha">{rows}</table:table>{more}'
        "</office:spreadsheet></office:body></office:document-content>"
    )
    return papers.zipped({"mimetype": "application/vnd.oasis.opendocument.spreadsheet", "content.xml": content})


def cell(words: str, said: str = "") -> str:
    return f"<table:table-cell {said}><text:p>{words}</text:p></table:table-cell>"


def row(cells: str, said: str = "") -> str:
    return f"<table:table-row {said}>{cells}</table:table-row>"


def list_seen(data: bytes) -> list[str]:
    return [word for line in read(data).visible.lines[1:] for word in line.text.split()]


@pytest.mark.parametrize(
    ("code", "shown", "said"),
    [
        ("mmm-yy", "jun-31", "2031-06"),
        ('mmmm" de "yyyy', "junio de 2031", "2031-06"),
        ("m/d/yy", "6/1/31", "2031-06-01"),
    ],
)
def test_a_month_is_not_its_first_day(code: str, shown: str, said: str) -> None:
    book, held = openpyxl.Workbook(), BytesIO()
    book.active.cell(1, 1, date(2031, 6, 1)).number_format = code
    book.save(held)

    assert list_seen(held.getvalue()) == [said]
    assert list_seen(write_ods(row(cell(shown, 'office:date-value="2031-06-01"')))) == [said]


def test_what_is_hidden_or_crossed_out_stays_out() -> None:
    rows = '<table:table-column table:visibility="collapse"/>' + row(
        cell("") + cell("fila"), 'table:visibility="collapse"'
    )
    rows += row(cell("columna") + cell("Agua") + cell("tachado", 'table:style-name="x"'))

    assert list_seen(write_ods(rows, f'<table:table table:style-name="h">{row(cell("hoja"))}</table:table>')) == [
        "Agua"
    ]


def test_repeated_cells_are_counted_unless_they_are_blank() -> None:
    wide, high = 'table:number-columns-repeated="16384"', 'table:number-rows-repeated="1048000"'
    twice = row(cell("2031", 'table:number-columns-repeated="2"'))

    assert list_seen(write_ods(twice + row(cell("", wide), high))) == ["2031", "2031"]
    with pytest.raises(Unreadable, match="more rows or cells"):
        read(write_ods(row(cell("x", wide), high)))
