"""What stands around a table: its mean, a citation, another table, a header in steps, and the buttons of a sheet."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from tequio.tables.limits import Unreadable
from tequio.tables.reading.tests.makers import raw_xlsx, workbook_of
from tequio.tables.tests.reading_text import Read, read_file
from tequio.tables.tests.test_shapes_brought import CASES, COUNTS, TOWNS, table_of, warned

WORDS = "compromiso,responsable¶Datos abiertos,Contraloría¶Agua limpia,Obras¶Archivo,Cultura"
YEARS = "país,2021,2022,2023¶México,1,2,3¶Chile,4,5,6¶Perú,7,9,8"
CELLS = '<row r="1"><c t="str"><v>casos</v></c></row><row r="2"><c><v>7</v></c></row>'


def aside(table: Read) -> list[int]:
    return [number for number, _cells in table.aside]


def merged_sheet(path: Path, rows: list[list[Any]], *spans: str) -> Read:
    return read_file(workbook_of(path / "a.xlsx", rows, lambda sheet: [sheet.merge_cells(one) for one in spans]))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "found"),
    [
        (f"{CASES}¶Promedio,4,4.33", {"mean-row": [5]}),
        (f"{CASES}¶Media estatal,4.0,-", {"mean-row": [5]}),
        (f"{CASES}¶PROMEDIO:,4,4¶Total,12,13¶Fuente: Salud,,", {"mean-row": [5], "totals-row": [6], "footer-row": [7]}),
        (f"{CASES}¶Total,12,13¶Promedio general,4,4.3", {"mean-row": [5, 6]}),
        (f"{CASES}¶Mínimo,1,2¶Promedio,4,4.3¶Máximo,8,6", {"mean-row": [5, 6, 7]}),
        ("mes;gasto¶enero;1.000,50¶febrero;n/d¶marzo;2.000,00¶Promedio;1.500,25", {"mean-row": [5]}),
        (f"clave,municipio,casos,pruebas¶{TOWNS}¶,Promedio,{sum(COUNTS) / len(COUNTS)},", {"mean-row": [252]}),
        (f"{CASES}¶Promedio,4,9", {}),
        (f"{CASES}¶Promedio,4.1,4.4", {}),
        (f"{CASES}¶Mediana,3,5", {}),
        (f"{CASES}¶Armería,4,4.33", {}),
        ("localidad,escuelas¶Suchitlán,1¶Cofradía,1¶Media Luna,1", {}),
        (f"medida,valor¶Uno,{'9' * 308}¶Dos,{'9' * 308}¶Tres,{'9' * 400}¶Promedio,1", {}),
        ("prioridad,casos¶Alta,10¶Baja,20¶Media,15", {}),
        ("nivel,escuelas¶Básica,30¶Superior,10¶Media superior,20", {}),
        ("medida,valor¶Media,2¶Moda,1¶Rango,3¶Media,2", {}),
        ("medida,valor¶Rango,4¶Media,4", {}),
    ],
)
def test_the_mean_at_the_end_is_no_data(text: str, found: dict[str, list[int]]) -> None:
    table = table_of(text)
    assert (warned(table), aside(table)) == (found, sorted(row for rows in found.values() for row in rows))
    assert all(one.is_loss for one in table.said("mean-row"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("below", "rows"),
    [
        ("municipio,monto¶Colima,100¶Comala,200", [5, 6, 7]),
        ("Gasto del año,¶Obra,Presupuesto¶Puente,100¶Pozo,200", [5, 6, 7, 8]),
        ("municipio,casos,altas¶Colima,1,2¶Comala,3,4", [5, 6, 7]),
        ("dependencia,responsable¶Salud,Jefatura¶Turismo,Dirección", [5, 6, 7]),
        ("nombre,cargo,correo¶Uno,Titular,a@example.org¶Dos,Suplente,b@example.org", [5, 6, 7]),
        ("Enlace,Municipio¶Parques,Ecología¶Calles,Vialidad", []),
        ("Presupuesto,Tesorería¶Parques,Ecología¶Calles,Vialidad", []),
        ("Responsable,Vialidad¶Metas,3¶Reuniones,40", []),
        ("municipio,nombre¶monto,100¶cantidad,3", []),
    ],
)
def test_a_second_table_right_below_one_of_words(below: str, rows: list[int]) -> None:
    table = table_of(f"{WORDS}¶{below}")
    assert (aside(table), warned(table).get("second-table", [])) == (rows, rows)


def test_a_second_table_below_a_long_one_of_words() -> None:
    more = "¶".join(f"Tarea {n},Área {n}" for n in range(400))
    assert aside(table_of(f"{WORDS}¶{more}¶municipio,monto¶Colima,100¶Comala,200")) == [405, 406, 407]


def test_a_dictionary_is_one_table() -> None:
    text = "campo,tipo¶zona,texto¶calle,texto¶folio,clave¶x,real¶y,real¶mes,fecha¶z,real¶w,real¶id,entero¶año,entero"
    assert warned(table_of(text)) == {}


@pytest.mark.parametrize(
    ("above", "found"),
    [
        (WORDS, {"table-above": [1, 2, 3, 4]}),
        ("Entidad,Colima¶Dependencia,Salud¶Periodo,Anual", {}),
        ("Tipo,Indicador¶Dependencia,Salud¶Periodo,Anual", {}),
    ],
)
def test_a_narrow_table_of_words_above_is_no_title(above: str, found: dict[str, list[int]]) -> None:
    assert warned(table_of(f"{above}¶{YEARS}")) == found


@pytest.mark.parametrize(
    ("row", "rows"),
    [(",Hombres,Mujeres,Ambos", [5, 6, 7]), ("Cuba,alto,medio,bajo", []), (",sin dato,pendiente,n/d", [])],
)
def test_a_second_header_with_an_empty_corner(row: str, rows: list[int]) -> None:
    assert aside(table_of(f"{YEARS}¶{row}¶México,10,20,30¶Chile,40,50,90")) == rows


@pytest.mark.slow
@pytest.mark.parametrize(
    ("last", "rows"),
    [
        ('"Banco Regional, Panorama Económico del Continente, abril de 2024"', [5]),
        ("Tomado del portal de la oficina en https://example.org/datos", [5]),
        ("Reino Unido de Gran Bretaña e Irlanda del Norte", []),
        ("Elaboración del programa anual de obras públicas 2025", []),
        ('"Bolivia, 2020"', []),
    ],
)
def test_a_citation_right_below_numbers_is_a_footer(last: str, rows: list[int]) -> None:
    table = table_of(f"{YEARS}¶{last},,,")
    assert (aside(table), warned(table)) == (rows, {"footer-row": rows} if rows else {})


def test_empty_columns_between_others_hide_no_heading() -> None:
    text = "rubro,,2022,,2023¶Bienes,,1,,2¶Servicios,,3,,5¶PRO MEMORIA,,,,¶Fletes,,8,,6"
    assert warned(table_of(text))["lone-rows"] == [4]


def test_a_header_in_steps_is_found(tmp_path: Path) -> None:
    rows: list[list[Any]] = [
        ["Ingresos del municipio"],
        ["Año", "Propios"],
        [None, "Impuestos", None, "Derechos", None, "Otros"],
        [None, "Predial", "Nómina", "Agua", "Luz"],
        [],
        *([2020 + n, 11, 22, 33, 44, 55, 66] for n in range(3)),
    ]
    rows[1] += [None] * 4 + ["Federales"]
    table = merged_sheet(tmp_path, rows, "A2:A4", "B2:F2", "G2:G4", "B3:C3", "D3:E3", "F3:F4")
    assert table.columns == [
        "Año",
        "Propios / Impuestos / Predial",
        "Propios / Impuestos / Nómina",
        "Propios / Derechos / Agua",
        "Propios / Derechos / Luz",
        "Propios / Otros",
        "Federales",
    ]
    assert (table.numbers, warned(table)) == ([6, 7, 8], {})


def test_merged_titles_are_no_header(tmp_path: Path) -> None:
    rows: list[list[Any]] = [["Ingresos", None, "Anexo"], [], ["Pesos", None, None, None, "Colima"]]
    rows += ([2020 + n, 11, 22, 33, 44] for n in range(3))
    assert "no-header" in warned(merged_sheet(tmp_path, [*rows[:3], ["Cuadro uno"], *rows[3:]], "A1:B2"))


def test_a_header_merged_down_into_blank_rows_takes_no_data(tmp_path: Path) -> None:
    rows: list[list[Any]] = [["Compromiso", "Responsable"], [], [], ["Agua", "Obras"], ["Archivo", "Cultura"]]
    table = merged_sheet(tmp_path, [*rows, ["Parques", "Ecología"]], "A1:A2", "B1:B2")
    assert (table.columns, table.numbers) == (["Compromiso", "Responsable"], [4, 5, 6])


def test_a_sheet_with_a_button_is_read(tmp_path: Path) -> None:
    button = (
        '<controls xmlns:xdr="urn:x"><control><anchor><from><xdr:row>13</xdr:row></from></anchor></control></controls>'
    )
    assert read_file(raw_xlsx(tmp_path / "a.xlsx", CELLS, after=button)).rows == [("7",)]


def test_a_row_under_another_prefix_is_refused(tmp_path: Path) -> None:
    with pytest.raises(Unreadable):
        read_file(raw_xlsx(tmp_path / "a.xlsx", f'{CELLS}<x:row xmlns:x="urn:x"><c><v>8</v></c></x:row>'))
