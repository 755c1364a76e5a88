"""Invented workbooks of several sheets, for tests: any rows, and transparency formats in their three layouts."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

import openpyxl

from tequio.tables.reading.tests.makers import ods_of, ods_rows
from tequio.tables.reading.tests.test_xls import cells, xls_of

Rows = Sequence[Sequence[object]]
TITLE, DESCRIPTION = "Gastos_Viáticos", "Lo que se gastó en cada comisión."
MAIN = {
    "Ejercicio": 1, "Fecha de inicio del periodo que se informa": 4, "Fecha de término del periodo que se informa": 4,
    "Cargo": 2, "Tipo de viaje (catálogo)": 9, "Gastos, por partida \nTabla_7005": 10, "Importe total": 6,
    "Responsables y su cargo \nTabla_7007": 10, "Área(s) responsable(s) que genera(n) la información": 2, "Nota": 14,
}  # fmt: skip
COSTS = {"Concepto": 2, "Importe": 6}
PEOPLE = {"Nombre(s)": 1, "Primer apellido": 1, "Sexo (catálogo)": 9}


def write_sheets(
    path: Path, sheets: Mapping[str, Rows], kind: str = "xlsx", change: Callable[[Any], object] | None = None
) -> Path:
    """Write a workbook; `change` gets the one of openpyxl."""
    if kind == "xls":
        return xls_of(path, {name: cells(rows) for name, rows in sheets.items()})
    if kind == "ods":
        return ods_of(path, *((name, ods_rows(rows)) for name, rows in sheets.items()))
    book = openpyxl.Workbook()
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(list(row))
    if change:
        change(book)
    book.save(path)
    return path


def make_trip(costs: object, total: object, people: object = None, kind: str = "Nacional") -> list[object]:
    """Return a record of the main sheet."""
    return [2025, "01/04/2025", "30/06/2025", "Analista", kind, costs, total, people, "Tesorería", None]


def make_format(trips: Rows, costs: Rows, people: Rows = (), layout: str = "office") -> dict[str, Rows]:
    """Return the sheets of a format as an `office` fills it in, as the platform `export`s it, or in the `old` way."""
    key: list[object] = [None] if layout == "export" else []
    names = [name.partition("\n")[0] if layout == "old" else name for name in MAIN]
    main = [
        [48955], ["TÍTULO", None, "NOMBRE CORTO", "DESCRIPCIÓN"], [TITLE, None, "F09", DESCRIPTION],
        [*key, *MAIN.values()], [*key, *range(7000, 7000 + len(MAIN))], ["Tabla Campos"], [*key, *names],
        *([*(f"k{n}=" for _one in key), *row] for n, row in enumerate(trips)),
    ]  # fmt: skip

    def make_child(fields: Mapping[str, int], rows: Rows) -> Rows:
        head = [[None, *key, *fields.values()], [None, *key, *range(501, 501 + len(fields))], ["ID", *key, *fields]]
        return [*head, *([row[0], *(f"c{n}==" for _one in key), *row[1:]] for n, row in enumerate(rows))]

    child, hidden = ("Tabla {}", "hidden1") if layout == "old" else ("Tabla_{}", "Hidden_1")
    return {
        "Informacion" if key else "Reporte de Formatos": main,
        hidden: [["Nacional"], ["Internacional"]],
        child.format(7005): make_child(COSTS, costs),
        child.format(7007): make_child(PEOPLE, people),
        f"{hidden}_Tabla_7007": [["Hombre"], ["Mujer"]],
    }
