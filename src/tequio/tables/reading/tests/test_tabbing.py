"""Of a workbook's sheets the table is read; a cover is passed over in a note, and another table is a loss."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import openpyxl
import pytest

from tequio.tables.reading import workbook
from tequio.tables.reading.sheet import Sheet
from tequio.tables.reading.tests.makers import ods_of, ods_rows, said, whole, workbook_of
from tequio.tables.tests.brought import bring, reference_table

Rows = list[list[object]]
Make = Callable[[dict[str, Rows]], Path]
DATA: Rows = [["folio", "municipio", "costo"], *([f"F{n}", f"Pueblo {n}", n * 1.5] for n in range(1, 71))]


@pytest.fixture(params=["xlsx", "ods"])
def make(request: pytest.FixtureRequest, tmp_path: Path) -> Make:
    def write(sheets: dict[str, Rows]) -> Path:
        if request.param == "ods":
            return ods_of(tmp_path / "x.ods", *((name, ods_rows(rows)) for name, rows in sheets.items()))
        book = openpyxl.Workbook(write_only=True)
        for name, rows in sheets.items():
            sheet = book.create_sheet(name)
            for row in rows:
                sheet.append(row)
        book.save(tmp_path / "x.xlsx")
        return tmp_path / "x.xlsx"

    return write


def lost(sheet: Sheet) -> dict[str, object]:
    return {one.code: one.values["names"] for one in sheet.findings if one.is_loss}


@pytest.mark.slow
def test_the_cover_of_the_reference_workbook_is_passed_over() -> None:
    brought = bring(reference_table("portada.xlsx"))

    assert (brought.columns, len(brought.rows)) == (["folio", "municipio", "fecha", "costo"], 12)
    assert [one.values["names"] for one in brought.said("cover-sheet")] == ["Portada"]
    assert not brought.grave


BEFORE: dict[str, Rows] = {
    "Hoja1": [["Gobierno del Estado"], [], ["Solicitudes de información de 2024"]],
    "Ficha": [["Título", "Costos"], ["Fuente", "Tesorería"], ["Año", 2024]],
    "Hoja2": [["Área:", "Obras"], ["Año:", 2024]],
    "Índice": [["Cuadro", "Tema"], [1, "Costos por municipio"], [2, "Costos por año"]],
    "Contenido": [[f"Cuadro {n}", "Costos por municipio"] for n in range(1, 70)],
    "Campos": [["campo", "qué es"], ["folio", "Su número"], ["municipio", "Dónde"], ["costo", "En pesos"]],
    "Diccionario de datos": [["nombre", "tipo", "largo"], ["a", "texto", 5], ["b", "número", 8]],
}


@pytest.mark.slow
@pytest.mark.parametrize("name", BEFORE)
def test_what_speaks_of_the_data_is_passed_over_in_a_note(make: Make, name: str) -> None:
    sheet = workbook.read(make({name: BEFORE[name], "Datos": DATA, "Vacía": []}))

    assert (sheet.name, len(whole(sheet)), lost(sheet)) == ("Datos", 70, {})
    assert said(sheet)["cover-sheet"] == 1


def test_a_wide_index_that_names_the_sheets_is_passed_over(make: Make) -> None:
    index: Rows = [["Tabulado", "Tema", "Desglose", "Título"], ["01", "a", "b", "c"], ["02", "d", "e", "f"]]

    assert workbook.read(make({"Índice": index, "01": DATA[:4], "02": DATA[:4]})).name == "01"


FIRST: dict[str, Rows] = {
    "Notas": [["alumno", "nota"], ["A1", 7], ["A2", 9]],
    "Índice": [["entidad", "índice"], ["Colima", 0.7], ["Sonora", 0.8]],
    "Fuentes": [["fuente", "colonia"], *([f"Fuente {n}", "Centro"] for n in range(40))],
    "Lista": [["municipio"], ["León"], ["Silao"], ["Celaya"]],
    "Áreas": [["área", "tema"], ["Obras", "Calles"], ["Salud", "Vacunas"]],
}


@pytest.mark.slow
@pytest.mark.parametrize("name", FIRST)
def test_a_small_table_is_no_cover_and_the_other_table_is_a_loss(make: Make, name: str) -> None:
    sheet = workbook.read(make({name: FIRST[name], "Datos": DATA}))

    assert (sheet.name, lost(sheet)) == (name, {"sheets-not-read": "Datos"})


def test_a_table_that_goes_on_is_a_loss_with_or_without_its_header(make: Make) -> None:
    path = make({"1": DATA, "2": [["Sigue"], *DATA], "3": DATA[5:], "4": DATA[9:10], "5": DATA[:1]})

    assert lost(workbook.read(path)) == {"table-goes-on": "2, 3, 4"}


def test_who_chose_a_sheet_loses_nothing(make: Make) -> None:
    sheet = workbook.read(make({"Uno": DATA, "Dos": DATA, "Áreas": FIRST["Áreas"]}), sheet="Uno")

    assert said(sheet) == {"other-sheets": 2}


def test_notes_behind_the_table_are_no_loss(make: Make) -> None:
    assert said(workbook.read(make({"Datos": DATA, **BEFORE}))) == {"other-sheets": len(BEFORE)}


@pytest.mark.parametrize(
    ("one", "other", "code"),
    [
        ([["Población por edad"]], [["Ingreso por edad"]], "sheets-not-read"),
        ([["Ingreso"]], [["Ingreso sin transferencias"]], "sheets-not-read"),
        ([["edad", "Personas"]], [["escolaridad", "Pesos"]], "sheets-not-read"),
        ([["Obras de enero de 2024, Colima"]], [["Obras del primer trimestre, Nuevo León"]], "table-goes-on"),
        ([["Municipio de León. Obras"]], [["Municipio de San Felipe. Obras (continuación)"]], "table-goes-on"),
        ([["Parques por año"]], [["Tesorería por año"]], "sheets-not-read"),
        ([["Nómina de Parques"]], [["Nómina de Tesorería"]], "table-goes-on"),
    ],
)
@pytest.mark.slow
def test_a_table_goes_on_only_under_the_same_subject(tmp_path: Path, one: Rows, other: Rows, code: str) -> None:
    rows: Rows = [[None, "Total", "Hombres", "Mujeres"], ["a", 30, 10, 20], ["b", 70, 30, 40]]
    path = ods_of(tmp_path / "x.ods", ("Parques", ods_rows(one + rows)), ("Tesorería", ods_rows(other + rows)))

    assert lost(workbook.read(path)) == {code: "Tesorería"}


@pytest.mark.parametrize(("part", "name"), [("2", "2"), ("2024", "2024"), ("4", "2024")])
def test_the_name_of_a_sheet_wins_over_a_position(make: Make, part: str, name: str) -> None:
    sheet = workbook.read(make(dict.fromkeys(("Indice", "1", "2", "2024"), DATA[:3])), sheet=part)

    assert (sheet.name, len(whole(sheet))) == (name, 2)


def test_a_child_sheet_without_rows_is_no_loss(make: Make) -> None:
    sheet = workbook.read(
        make({"Obras": DATA[:3], "Tabla_444": [[None, 1, 1], [None, 571, 572], ["ID", "Obra", "Lugar"]]})
    )

    assert (len(whole(sheet)), lost(sheet)) == (2, {})


def test_a_title_with_the_number_of_its_table_stays_out_of_a_stepped_header(tmp_path: Path) -> None:
    head: Rows = [
        ["Población", None, None, None, None, "Cuadro 14"],
        [],
        ["Municipio", "Nivel"],
        [None, "Ninguno", "Básica", None, "Media"],
        [None, None, "Primaria", "Secundaria"],
    ]

    def merge(sheet: Any) -> None:
        for cells in ("A3:A5", "B3:E3", "B4:B5", "C4:D4", "E4:E5"):
            sheet.merge_cells(cells)

    sheet = workbook.read(workbook_of(tmp_path / "x", [*head, *([f"M{n}", 5, n, 9, 7, 8] for n in range(4))], merge))

    assert (sheet.header[0], len(whole(sheet))) == ("Municipio", 4)
