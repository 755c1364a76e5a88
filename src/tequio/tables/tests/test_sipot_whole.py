"""A workbook of the transparency formats is one table, in which no sum changes and its catalogues are rules."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from openpyxl.workbook.defined_name import DefinedName
from openpyxl.worksheet.datavalidation import DataValidation

from tequio.tables.checked import check_file
from tequio.tables.reading.opening import open_table
from tequio.tables.reading.sheet import Sheet
from tequio.tables.store.preparing import list_sheets
from tequio.tables.tests.books import DESCRIPTION, TITLE, Rows, make_format, make_trip, write_sheets
from tests.chance import dice

TRIPS = [make_trip(7, 900, 1), make_trip(8, 150)]
COSTS: Rows = [[7, "Hotel", 600], [8, "Taxi", 150], [7, "Comida", 300]]
PEOPLE: Rows = [[1, "Yatziri", "Pech", "Mujer"]]


def read(folder: Path, sheets: dict[str, Rows], part: str = "", **how: Any) -> tuple[dict[str, list[Any]], Sheet]:
    sheet = open_table(write_sheets(folder / "x", sheets, **how), scratch=folder, part=part)
    assert isinstance(sheet, Sheet)
    rows = [cells for _number, cells in sheet.rows]
    return {name: [row[at] for row in rows] for at, name in enumerate(sheet.header)}, sheet


def list_grave(sheet: Sheet) -> dict[str, list[str]]:
    return {one.code: [at.place for at in one.examples] for one in sheet.findings if one.severity != "note"}


@pytest.mark.parametrize(("layout", "kind"), [("office", "xlsx"), ("export", "ods"), ("old", "xls")])
def test_children_stand_beside_their_record_whose_amount_stands_once(tmp_path: Path, layout: str, kind: str) -> None:
    table, sheet = read(tmp_path, make_format(TRIPS, COSTS, PEOPLE, layout), kind=kind)

    assert (table["Número de registro"], table["Número de renglón"]) == (["1", "1", "2"], ["1", "2", "1"])
    assert (table["Ejercicio"], table["Cargo"]) == (["2025"] * 3, ["Analista"] * 3)
    assert (table["Importe total"], table["Gastos › Importe"]) == (["900", None, "150"], ["600", "300", "150"])
    assert table["Responsables y su cargo › Nombre(s)"] == ["Yatziri", None, None]
    assert ("Clave en la plataforma" in table, "" in table, list_grave(sheet)) == (layout == "export", False, {})
    assert sheet.declared
    assert sheet.declared.about == {"title": TITLE, "short_name": "F09", "description": DESCRIPTION}
    assert not any("idden" in one.say() for one in sheet.findings)


def test_children_of_one_row_are_only_more_columns_and_empty_ones_none(tmp_path: Path) -> None:
    table, sheet = read(tmp_path, make_format([make_trip("8.0", 150, 1)], COSTS[1:2]))

    assert not list_grave(sheet)
    assert next(iter(table)) == "Ejercicio"
    assert [one for one in table if "›" in one] == [
        "Gastos › ID", "Gastos › Concepto", "Gastos › Importe", "Responsables y su cargo › ID",
    ]  # fmt: skip


def test_a_row_with_only_an_id_goes_on_with_the_record_above(tmp_path: Path) -> None:
    trip = make_trip(7, 1050)
    more = [8 if cell == 7 else None for cell in trip]

    table, _sheet = read(tmp_path, make_format([trip, more], COSTS))

    assert (table["Número de registro"], table["Número de renglón"]) == (["1"] * 3, ["1", "2", "3"])
    assert (table["Ejercicio"], table["Importe total"]) == (["2025"] * 3, ["1050", None, None])
    assert table["Gastos › Importe"] == ["600", "300", "150"]


def test_shared_ids_and_orphans_of_either_side_are_told(tmp_path: Path) -> None:
    trips = [make_trip(8, 1), make_trip(8, 2), make_trip(9, 3)]

    table, sheet = read(tmp_path, make_format(trips, [[8, "Taxi", 150], [5, "Peaje", 40]]))

    assert table["Gastos › Concepto"] == ["Taxi", "Taxi", None, "Peaje"]
    assert (table["Gastos › Importe"], table["Importe total"]) == (["150", None, None, "40"], ["1", "2", "3", None])
    assert list_grave(sheet) == {
        "child-figures-shared": ["Reporte de Formatos!9"],
        "child-lacking": ["Reporte de Formatos!10"],
        "child-orphan": ["Tabla_7005!5"],
    }


def test_whatever_the_ids_no_sum_changes_and_no_cell_is_lost(tmp_path: Path) -> None:
    chance = dice(64)
    for _case in range(8):
        ids = [chance.choice([None, 1, 2, 3, 4]) for _one in range(30)]
        trips = [make_trip(ids.pop(), chance.randrange(9999), ids.pop()) for _one in range(chance.randint(1, 5))]
        costs = [[ids.pop(), f"Gasto {chr(65 + n)}", chance.randrange(9999)] for n in range(chance.randint(1, 9))]
        people = [[ids.pop(), f"Ana {chr(65 + n)}", "Pech", "Mujer"] for n in range(chance.randint(1, 9))]

        table, _sheet = read(
            tmp_path, make_format(trips, costs, people, chance.choice(["office", "export"])), kind="ods"
        )

        for name, rows, at in (("Importe total", trips, 6), ("Gastos › Importe", costs, 2)):
            assert sum(map(int, filter(None, table[name]))) == sum(int(str(row[at])) for row in rows)
        assert set(table["Gastos › Concepto"]) - {None} == {row[1] for row in costs}
        assert set(table["Responsables y su cargo › Nombre(s)"]) - {None} == {row[1] for row in people}
        assert len(table["Cargo"]) <= len(trips) + len(costs) + len(people)


def test_a_value_outside_its_catalogue_is_told_also_of_one_sheet(tmp_path: Path) -> None:
    sheets = make_format([make_trip(8, 1, 1, "Local"), make_trip(7, 1, kind="nacional ")], COSTS, [[1, "A", "B", "M"]])

    found = [one for one in read(tmp_path, sheets)[1].findings if one.code == "outside-catalogue"]
    table, child = read(tmp_path, sheets, part="Tabla_7007")

    assert [(one.column, at.place, at.text) for one in found for at in one.examples] == [
        ("Tipo de viaje (catálogo)", "Reporte de Formatos!8", "Local"),
        ("Responsables y su cargo › Sexo (catálogo)", "Tabla_7007!4", "M"),
    ]
    assert (table["ID"], list_grave(child)) == (["1"], {"outside-catalogue": ["4"]})
    assert list(list_sheets(tmp_path / "x")) == ["Reporte de Formatos", "Tabla_7005", "Tabla_7007"]


def test_a_validation_says_which_catalogue_is_a_columns(tmp_path: Path) -> None:
    def validate(book: Any) -> None:
        book.defined_names["Hidden_24"] = DefinedName("Hidden_24", attr_text="Hidden_2!$A$1:$A$1")
        book.worksheets[0].add_data_validation(DataValidation("list", "Hidden_24", sqref="E8:E201"))

    sheets = make_format([make_trip(8, 1, kind="Local"), make_trip(7, 1)], COSTS) | {"Hidden_2": [["Local"]]}

    assert list_grave(read(tmp_path, sheets, change=validate)[1]) == {"outside-catalogue": ["Reporte de Formatos!9"]}


def test_a_child_that_is_gone_and_a_table_of_the_offices_own_are_told(tmp_path: Path) -> None:
    sheets = make_format(TRIPS, COSTS) | {"Hoja1": [["Mes", "Monto"], ["Abril", 5], ["Mayo", 6]]}
    del sheets["Tabla_7007"]

    assert list_grave(read(tmp_path, sheets)[1]) == {"child-missing": [], "sheets-not-read": []}


def test_an_export_without_its_first_column_is_still_known(tmp_path: Path) -> None:
    sheets = make_format(TRIPS, COSTS, PEOPLE, "export")
    sheets["Informacion"] = [row[1:] for row in sheets["Informacion"]]

    assert read(tmp_path, sheets)[0]["Gastos › Importe"] == ["600", "300", "150"]


def test_a_public_download_has_no_codes_and_is_joined_too(tmp_path: Path) -> None:
    main: Rows = [
        ["Nombre del Sujeto Obligado:", "Tesorería"], ["Normativa:", "Ley"], ["Formato:", "Viáticos"],
        [], ["Ejercicio", "Gastos (Tabla_7005)", "Importe total", "Viaje (catálogo)"], [2025, 7, 900, "Local"],
    ]  # fmt: skip
    sheets = {
        "Informacion": main,
        "hidden1": [["Nacional"]],
        "Tabla_7005": [["ID", "Concepto", "Importe"], *COSTS[::2]],
    }

    table, sheet = read(tmp_path, sheets)

    assert (table["Importe total"], table["Gastos › Importe"]) == (["900", None], ["600", "300"])
    assert (sheet.declared and sheet.declared.about, *list_grave(sheet)) == ({"title": "Viáticos"}, "outside-catalogue")


@pytest.mark.slow
def test_types_are_the_heads_and_people_are_found_in_their_own_sheet_and_row(tmp_path: Path) -> None:
    trips = [[2025, "01/04/2025", "06/05/2025", *one[3:]] for one in TRIPS]

    found = check_file(write_sheets(tmp_path / "x", make_format(trips, COSTS, PEOPLE)))

    kinds = {one.name: str(one.reading.kind) for one in found.columns}
    assert [kinds[f"Gastos › {one}"] for one in ("ID", "Importe")] == ["string", "integer"]
    assert [(one.column, one.examples[0].place) for one in found.findings if one.severity != "note"] == [
        (f"Responsables y su cargo › {one}", "Tabla_7007!4") for one in ("Nombre(s)", "Primer apellido")
    ]
