"""A sheet of the national transparency formats gets its header however few its rows, and its people are found."""

from __future__ import annotations

from pathlib import Path

import pytest

from tequio.tables.reading import workbook
from tequio.tables.reading.sipot import find_header_row
from tequio.tables.reading.tests.makers import said, whole, workbook_of
from tequio.tables.tests.brought import Brought, bring, reference_table
from tequio.tables.tests.test_merged_cells import KINDS, write_book

NAMES = ["Nombre(s)", "Primer apellido", "Segundo apellido"]
HEAD = ",1,1,1\n,70101,70102,70103\nID," + ",".join(NAMES)


def split_rows(text: str) -> list[list[str | None]]:
    return [[cell or None for cell in line.split(",")] for line in text.split("\n")]


def list_personal(found: Brought) -> list[str]:
    return [one.column for one in found.said("personal-name")]


@pytest.mark.slow
def test_the_child_table_has_two_people() -> None:
    found = bring(reference_table("sipot_tabla_hija.xlsx"), part="Tabla_500004")

    assert (found.columns, len(found.rows), list_personal(found)) == (["ID", *NAMES, "Sexo (catálogo)"], 2, NAMES)


@pytest.mark.slow
@pytest.mark.parametrize("kind", [*KINDS, "csv"])
@pytest.mark.parametrize("count", [0, 1, 2, 70])
def test_any_number_of_rows_is_read_in_any_format(tmp_path: Path, kind: str, count: int) -> None:
    text = HEAD + "".join(f"\n{n + 1},María,Hernández,{'' if n % 2 else 'Olvera'}" for n in range(count))

    found = bring(text if kind == "csv" else write_book(tmp_path / "x", kind, split_rows(text)))

    assert (found.columns, len(found.rows), list_personal(found)) == (["ID", *NAMES], count, NAMES if count else [])


def test_two_columns_below_hidden_rows_have_their_names(tmp_path: Path) -> None:
    rows: list[list[object]] = [[None, 2], [None, 66157], ["Id", "Lugar de pago"], [1, "Caja"]]

    sheet = workbook.read(workbook_of(tmp_path / "x", rows, lambda one: one.row_dimensions.group(1, 2, hidden=True)))

    assert (sheet.header, whole(sheet)) == (["Id", "Lugar de pago"], [(4, ["1", "Caja"])])


@pytest.mark.parametrize("data", ["", "\n2025,,,Sin apoyos"])
def test_a_main_sheet_with_little_to_report_has_its_header_in_row_7(tmp_path: Path, data: str) -> None:
    text = (
        "40001\nTÍTULO,,NOMBRE CORTO\nPadrón,,F15\n1,4,2,14\n501,502,503,504\nTabla Campos\nEjercicio,Fecha,Área,Nota"
    )

    sheet = workbook.read(write_book(tmp_path / "x", "xlsx", split_rows(text + data), [(2, 2, 0, 1), (5, 5, 0, 3)]))

    assert (sheet.header, len(whole(sheet))) == (["Ejercicio", "Fecha", "Área", "Nota"], data.count("\n"))
    assert set(said(sheet)) == {"header-below-title"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("row", "personal"),
    [("Yatziri,Pech,Canché", NAMES), ("NICTÉ,HIDALGO,PLAZA", NAMES), ("ND,No dato,Ver nota", [])],
)
def test_rare_names_are_people_and_words_for_nobody_are_not(row: str, personal: list[str]) -> None:
    assert list_personal(bring(f"{HEAD}\n1,{row}\n")) == personal


@pytest.mark.parametrize("text", [",2019,2020\nID,3,4", "a,b\n1,2\n300,400\nID,x", "1,2\n300,400\nND,ND"])
def test_other_tables_are_not_taken_for_one(text: str) -> None:
    assert find_header_row(split_rows(text)) is None
