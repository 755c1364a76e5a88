"""Shapes of public tables: rows of spaces, totals of long tables, second headers, and separators that nobody names."""

from __future__ import annotations

import zipfile
from pathlib import Path
from typing import Any

import pytest

from tequio.tables.finding import Severity
from tequio.tables.limits import Unreadable
from tequio.tables.reading.dialect import find_unusual
from tequio.tables.reading.tests.makers import workbook_of
from tequio.tables.tests.reading_text import Read, read, read_file

COUNTS = [1_000 + 37 * n for n in range(250)]
TOWNS = "¶".join(f"{n + 1},Pueblo {n + 1},{count},{2 * count}" for n, count in enumerate(COUNTS))
WHOLE = sum(COUNTS)
CASES = "municipio,casos,altas¶Colima,1,2¶Comala,3,5¶Tecomán,8,6"


def table_of(text: str, encoding: str = "utf-8") -> Read:
    return read(text.replace("¶", "\n").encode(encoding) + b"\n")


def warned(table: Read) -> dict[str, list[int]]:
    return {one.code: [at.row for at in one.examples] for one in table.findings if one.severity is not Severity.NOTE}


@pytest.mark.slow
@pytest.mark.parametrize("encoding", ["utf-8", "cp1252"])
@pytest.mark.parametrize("spaces", [",  , ", " ", "\u00a0,,"])
def test_a_row_of_spaces_is_blank(spaces: str, encoding: str) -> None:
    table = table_of(f"{CASES}¶{spaces}¶ ,4, ", encoding)
    assert (table.numbers, warned(table)) == ([2, 3, 4, 6], {})
    assert [at.row for at in table.said("blank-rows")[0].examples] == [5]


def test_a_row_of_spaces_in_a_sheet_is_blank(tmp_path: Path) -> None:
    rows = [["año", "casos"], [2023, 4], [2024, 5], [None, " "], [None, " "]]
    assert read_file(workbook_of(tmp_path / "a.xlsx", rows)).numbers == [2, 3]


def test_rows_are_not_short_of_a_column_that_is_none() -> None:
    table = table_of("municipio,casos,altas,¶Colima,1,2¶Comala,3,5¶Tecomán,8")
    assert (table.columns, warned(table)) == (["municipio", "casos", "altas"], {"short-rows": [4]})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("top", "found"),
    [
        (f",Total,{WHOLE},{2 * WHOLE}", {"total-among-rows": [2]}),
        (f',Nacional,"{WHOLE:,}",7', {"total-among-rows": [2], "may-be-totals": [2]}),
        (f"0,Total,{WHOLE},7¶99,Colima,{WHOLE - 9},1¶98,Jalisco,9,1", {"total-among-rows": [2], "may-be-totals": [2]}),
        (f",Total,{WHOLE + 1},{2 * WHOLE + 1}", {"total-among-rows": [2]}),
        (f"0,Colima,{WHOLE},{2 * WHOLE}", {"total-among-rows": [2]}),
        ("0,Estatal,1500,3000", {}),
    ],
)
def test_the_total_on_top_of_a_long_table_is_told_and_stays(top: str, found: dict[str, list[int]]) -> None:
    table = table_of(f"clave,municipio,casos,pruebas¶{top}¶{TOWNS}")
    assert (warned(table), table.aside) == (found, [])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("last", "found", "rows"),
    [
        (f",,{WHOLE},{2 * WHOLE}", {"totals-row": [252]}, 250),
        (f",,{WHOLE},", {"total-among-rows": [252]}, 251),
        (f",,{WHOLE + 5},{2 * WHOLE + 5}", {"total-among-rows": [252]}, 251),
        ("¶,,,27¶,,,3", {"footer-row": [253, 254]}, 250),
        (",,,27", {}, 251),
    ],
)
def test_numbers_without_a_label_at_the_end(last: str, found: dict[str, list[int]], rows: int) -> None:
    table = table_of(f"clave,municipio,casos,pruebas¶{TOWNS}¶{last}")
    assert (warned(table), len(table.rows)) == (found, rows)
    assert [number for number, _cells in table.aside] == found.get("totals-row", found.get("footer-row", []))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("below", "found"),
    [
        ("NOM_MUN,POB_TOT,ANALF", {"units-row": [2]}),
        ("(texto),(personas),(%)", {"units-row": [2]}),
        ("(1),(2),(3)", {"units-row": [2]}),
        ("------,---,---", {"units-row": [2]}),
        (",-,-", {"units-row": [2]}),
        ("Armería,-,-", {}),
        ("Armería,2,3", {}),
        ("Armería,alto,bajo", {}),
        ("SIN_DATO,SIN_DATO,SIN_DATO", {}),
    ],
)
def test_short_names_below_the_header_are_no_data(below: str, found: dict[str, list[int]]) -> None:
    assert warned(table_of(CASES.replace("¶", f"¶{below}¶", 1))) == found


@pytest.mark.parametrize(
    ("below", "found"),
    [
        ("T O T A L,12,13", {"totals-row": [5]}),
        ("Total 1/,12,13", {"totals-row": [5]}),
        ("Total,12,13¶Promedio,4,4.3", {"totals-row": [5], "footer-row": [6]}),
        ("Media,7,7", {}),
    ],
)
def test_totals_as_offices_write_them(below: str, found: dict[str, list[int]]) -> None:
    assert warned(table_of(f"{CASES}¶{below}")) == found


def test_names_that_are_merged_down_into_the_header_belong_to_it(tmp_path: Path) -> None:
    def merge(sheet: Any) -> None:
        for cells in ("A2:A5", "B2:B5", "C2:G3"):
            sheet.merge_cells(cells)

    rows = [
        ["Ingresos"],
        ["Año", "Total", "Propios"],
        [],
        [None, None, "Tributa-", "Agua", "Luz", "Multas", "Rentas"],
        [None, None, "rios"],
        *([2020 + n, 15, 1, 2, 3, 4, 5] for n in range(3)),
    ]
    table = read_file(workbook_of(tmp_path / "a.xlsx", rows, merge))
    assert table.columns[:4] == ["Año", "Total", "Propios / Tributarios", "Propios / Agua"]
    assert table.numbers == [6, 7, 8]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("below", "aside"),
    [
        ("dependencia,monto,obras¶Salud,100,3¶Cultura,200,4", [5, 6, 7]),
        ("Presupuesto,,¶municipio,gasto,¶Colima,100,¶Comala,200,", [5, 6, 7, 8]),
        ("Armería,quince,veinte¶Minatitlán,1,2¶Coquimatlán,3,4", []),
        ("Municipio,pendiente,sin dato¶Minatitlán,1,2¶Coquimatlán,3,4", []),
        ("Meta,variable,7¶Minatitlán,1,2¶Coquimatlán,3,4", []),
    ],
)
def test_a_second_table_needs_no_blank_row_above_it(below: str, aside: list[int]) -> None:
    table = table_of(f"{CASES}¶{below}")
    assert [number for number, _cells in table.aside] == aside
    assert warned(table) == ({"second-table": aside} if aside else {})


@pytest.mark.parametrize(
    ("text", "mark"),
    [
        ("municipio casos¶Colima 1¶Comala 22¶Tecomán 3", " "),
        ("municipio casos altas¶Villa de Álvarez 1 2.5¶Comala   22 3¶Tecomán 3  4", " "),
        ('"municipio" "casos"¶"Villa de Álvarez" 1¶"Comala" 2', " "),
        ("municipio^región¶Colima^Norte¶Comala^Sur", "^"),
        ("Número de teléfono¶55 1234 5678¶33 1234 5678", ""),
        ("Nombre corto¶Meta 1¶Meta 2¶Meta 3", ""),
        ("domicilio¶Hidalgo 12¶Morelos 3", ""),
        ("fecha hora¶2024-01-01 10:00¶2024-01-02 11:00", ""),
        ("Obra pública¶Puente nuevo¶Escuela rural", ""),
    ],
)
def test_what_parts_the_lines_of_one_column(text: str, mark: str) -> None:
    assert find_unusual(text.replace("¶", "\n")) == mark


def test_a_table_parted_by_spaces_is_warned_of() -> None:
    table = table_of(CASES.replace(",", " "))
    assert (len(table.rows), list(warned(table))) == (3, ["unusual-separator"])
    assert "unusual-separator" in warned(table_of("municipio tasa¶Colima 1,5¶Comala 2,5¶Tecomán 3,25"))


@pytest.mark.parametrize("method", [zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA])
@pytest.mark.parametrize("names", [["mimetype", "content.xml"], ["[Content_Types].xml", "xl/workbook.xml"]])
def test_a_workbook_of_a_method_that_no_spreadsheet_opens_is_refused(
    tmp_path: Path, method: int, names: list[str]
) -> None:
    with zipfile.ZipFile(tmp_path / "a.zip", "w", method) as package:
        for name in names:
            package.writestr(name, "a,b\n1,2\n")
    with pytest.raises(Unreadable) as refusal:
        read_file(tmp_path / "a.zip")
    assert refusal.value.code == "zip-method"
