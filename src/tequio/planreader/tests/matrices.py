"""Invented matrices, as files of each kind."""

from __future__ import annotations

import csv
from collections.abc import Mapping, Sequence
from datetime import date
from html import escape
from io import BytesIO, StringIO
from typing import Any

import openpyxl

from tequio.paper.tests import papers
from tequio.planreader.matrix.layout import Layout
from tequio.planreader.recognise import Reading, read

Rows = Sequence[Sequence[Any]]
Merged = Sequence[tuple[int, int, int, int]]  # first row and column, last row and column, from 1


def as_csv(rows: Rows, delimiter: str = ",", encoding: str = "utf-8") -> bytes:
    held = StringIO()
    csv.writer(held, delimiter=delimiter).writerows(rows)
    return held.getvalue().encode(encoding)


def as_xlsx(sheets: Mapping[str, Rows], merged: Merged = ()) -> bytes:
    """Return a workbook; what is merged is so in its last sheet."""
    book, held = openpyxl.Workbook(), BytesIO()
    book.remove(book.worksheets[0])
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(list(row))
    for area in merged:
        sheet.merge_cells(None, *area)
    book.save(held)
    return held.getvalue()


def as_ods(rows: Rows, merged: Merged = ()) -> bytes:
    spans = {
        (top, left): f' t:number-rows-spanned="{bottom - top + 1}" t:number-columns-spanned="{right - left + 1}"'
        for top, left, bottom, right in merged
    }
    body = ""
    for line, row in enumerate(rows, 1):
        body += "<t:table-row>"
        for at, said in enumerate(row, 1):
            more = spans.get((line, at), "") + (f' o:date-value="{said}"' if isinstance(said, date) else "")
            body += f"<t:table-cell{more}><x:p>{escape('' if said is None else str(said))}</x:p></t:table-cell>"
        body += "</t:table-row>"
    spaces = {"o": "office", "t": "table", "x": "text"}
    names = " ".join(f'xmlns:{key}="urn:oasis:names:tc:opendocument:xmlns:{one}:1.0"' for key, one in spaces.items())
    sheet = f'<o:body><o:spreadsheet><t:table t:name="Plan">{body}</t:table></o:spreadsheet></o:body>'
    content = f"<o:document-content {names}>{sheet}</o:document-content>"
    return papers.zipped({"mimetype": "application/vnd.oasis.opendocument.spreadsheet", "content.xml": content})


def read_rows(*rows: str, layout: Layout | None = None) -> Reading:
    """Read a CSV whose cells are given with bars between them."""
    return read(as_csv([row.split("|") for row in rows]), "plan.csv", layout)


def read_doubtful() -> list[Reading]:
    """Return readings that raise every doubt about a matrix."""
    head, water = "Compromiso|Responsable|Fin", "Agua|Juana Pérez López|03/04/2031"
    return [
        read_rows(head, "|Catastro|", water, water, "|Catastro|", "Escribir a a@b.example|Catastro|", "Total||"),
        read_rows(head, water, layout=Layout(0, is_month_first=True)),
        read_rows("Actividad|Responsable", "Medir|Catastro"),
        read_rows("Compromiso|Fin", *(f"Pozo {n}|2031" for n in range(601))),
        read(
            as_xlsx({"Plan": [["Compromiso", "Fin", "Costo"], ["Agua", 2031, 9], ["Luz", 2031]]}, [(2, 3, 3, 3)]),
            "p.xlsx",
        ),
        read_rows("Pozo|Cloro", "Norte|3"),
        read(as_xlsx({"Portada": [["Plan"]], "Plan": [head.split("|"), water.split("|")]}), "plan.xlsx"),
    ]
