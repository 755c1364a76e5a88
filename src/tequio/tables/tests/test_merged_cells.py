"""A merged label holds for all its rows; a merged quantity counts once, and is warned of."""

from __future__ import annotations

import struct
from collections.abc import Sequence
from pathlib import Path

import pytest
from openpyxl.worksheet.cell_range import CellRange

from tequio.tables.reading import workbook
from tequio.tables.reading.tests.makers import ods_cell, ods_of, said, whole, workbook_of
from tequio.tables.reading.tests.test_xls import cells, record, xls_of
from tequio.tables.tests.brought import bring, reference_table
from tests.chance import dice

KINDS = ("xlsx", "xls", "ods")
Area = tuple[int, int, int, int]  # first and last row, first and last column, from 0


def write_book(path: Path, kind: str, rows: Sequence[Sequence[object]], areas: Sequence[Area] = ()) -> Path:
    """Write a workbook whose covered cells keep what they hold."""
    if kind == "xls":
        return xls_of(path, {"a": cells(rows) + b"".join(record(0xE5, struct.pack("<5H", 1, *one)) for one in areas)})
    if kind == "xlsx":
        ranges = [CellRange(None, left + 1, top + 1, right + 1, end + 1) for top, end, left, right in areas]
        return workbook_of(path, rows, lambda sheet: [sheet.merged_cells.add(one) for one in ranges])
    spans = {
        (top, left): {"number_rows_spanned": str(end - top + 1), "number_columns_spanned": str(right - left + 1)}
        for top, end, left, right in areas
    }
    lines = ("".join(ods_cell(one, **spans.get((r, c), {})) for c, one in enumerate(row)) for r, row in enumerate(rows))
    return ods_of(path, ("a", "".join(f"<table:table-row>{line}</table:table-row>" for line in lines)))


def read_covered(folder: Path, case: str) -> tuple[str | None, set[str]]:
    heading, value = case.split("=")
    rows = [["Concepto", heading, "Piezas"], ["Cal", value, "3"], ["Arena", None, "7"], ["Tubo", value, "5"]]
    sheet = workbook.read(write_book(folder / "x", "ods", rows, [(1, 2, 1, 1)]))
    return whole(sheet)[1][1][1], set(said(sheet))


@pytest.mark.slow
def test_the_contracts_add_up_to_1300() -> None:
    found = bring(reference_table("monto_combinado.xlsx"))

    assert found.cells("Monto del contrato") == ["900", "", "", "400", ""]
    [warned] = found.said("merged-quantity")
    assert (warned.is_loss, warned.column, warned.count) == (True, "Monto del contrato", 3)
    assert found.grave == {"merged-quantity"}


QUANTITIES = (
    "Monto=2000|Apoyo=2000|Apoyo=$1,300.00|Apoyo=1,300 pesos|Avance=45 %|Apoyo=(1,300)|Apoyo=1.300,50|Apoyo=1 300|"
    "Apoyo=1.3 MDP|Apoyo=S/ 1,300|Apoyo=Hasta $900|Meta=12 talleres|Meta=12 TALLERES|Ejercicio 2024=2000|"
    "Ejercicio=1300|Teléfono=900|Estado=25|Avance / Trimestre=45|Meta / Año=2000|Obra=12.5|"
    "Año anterior=2000|Capítulo 1000=900|Número de contratos=4|No. de beneficiarios=30|Número=4|No=4|Municipio=900|"
    "Monto por año=2000|Longitud=12.5|Días=3|Contrato=$900|Apoyo=1.300.000|Apoyo=0.45|Superficie=12 Ha|Apoyo=-900|"
    "Partida presupuestal=1250000|Partida=50000|Dotación=500 Kg|Alcance=300 Personas|Pavimentación=850 M2"
)
LABELS = (
    "Ejercicio (anterior en curso)=2015|"
    "Año=2000|Ejercicio fiscal=2024|Año de pago=2024|Periodo=2024-2025|Clave=19039|Municipio=039|Partida=2111|No.=1|"
    "Folio=881|ID=7|No. de contrato=4512|Fecha=2024-03-01|Fecha de pago=15 de enero de 2024|Corte=15/01/2024|Mes=3|"
    "Trimestre=1er trimestre|Eje=1. Gobierno abierto|Hito=1.2|Contrato=OP-1|Colonia=5 de Mayo|Grupo de edad=18 años|"
    "Capítulo=1000 Servicios personales|Programa=100% Digital|C.P.=64000|Longitud=-100.31|Trimestre=Q1|Hora=10:30"
)


@pytest.mark.slow
@pytest.mark.parametrize("case", QUANTITIES.split("|"))
def test_a_quantity_is_not_repeated(tmp_path: Path, case: str) -> None:
    assert read_covered(tmp_path, case) == (None, {"merged-quantity"})


@pytest.mark.parametrize("case", LABELS.split("|"))
def test_a_label_is_filled_down(tmp_path: Path, case: str) -> None:
    assert read_covered(tmp_path, case) == (case.partition("=")[2], {"merged-cells"})


@pytest.mark.slow
def test_a_key_that_reaches_into_the_amounts_is_none_of_them(tmp_path: Path) -> None:
    rows: list[list[object]] = [["Obra", "Clave", "Monto"], ["Pozo", 77, 900], ["Puente", 78], ["Vado", 79, 400]]

    assert bring(write_book(tmp_path / "x", "xlsx", rows, [(2, 2, 1, 2)])).cells("Monto") == ["900", "", "400"]


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
def test_however_cells_are_merged_the_sums_are_those_that_the_sheet_shows(tmp_path: Path, kind: str) -> None:
    luck = dice(6)
    for turn in range(25):
        rows: list[list[object]] = [["Año", "Concepto", *luck.sample(["Monto", "Federal", "Enero", "Año 2024"], 2)]]
        areas: list[Area] = []
        sums, years, is_merged = [0, 0], [], False
        shape = luck.choice(["", "${:,}", "{:,} pesos", "{} %"])
        for group in range(luck.randint(1, 5) if turn else 150):
            top, high, wide = len(rows), luck.randint(1, 4), luck.randint(1, 2)
            rows += [[None if at else 1900 + group, f"Obra {top + at}", None, None] for at in range(high)]
            years += [str(1900 + group)] * high
            areas.append((top, top + high - 1, 0, 0))
            is_merged |= high * wide > 1
            for left in range(2, 4, wide):
                amount = luck.choice([2000, 2024, luck.randint(1, 99_999)])
                sums[left - 2] += amount
                areas.append((top, top + high - 1, left, left + wide - 1))
                for row in rows[top : top + luck.choice([1, high])]:  # some programs keep copies under a merged cell
                    row[left] = shape.format(amount) or amount

        sheet = workbook.read(write_book(tmp_path / "x", kind, rows, areas))

        read = [row for _number, row in whole(sheet)]
        assert [sum(int("".join(filter(str.isdecimal, row[at] or "0"))) for row in read) for at in (2, 3)] == sums, rows
        assert [row[0] for row in read] == years
        assert ("merged-quantity" in said(sheet)) == is_merged


@pytest.mark.parametrize("amount", [2000, 2111])
def test_what_is_shown_as_money_is_a_quantity_under_any_heading(tmp_path: Path, amount: int) -> None:
    def dress(sheet) -> None:
        sheet.merge_cells("B2:B3")
        sheet["B2"].number_format = '"$"#,##0.00'

    rows = [["Obra", "Partida"], ["Pozo", amount], ["Aula", None], ["Cancha", 300]]
    sheet = workbook.read(workbook_of(tmp_path / "x.xlsx", rows, dress))

    assert [row[1] for _number, row in whole(sheet)] == [str(amount), None, "300"]


@pytest.mark.parametrize("covered", ["Catálogo", None])
def test_titles_stay_titles_with_their_text_in_every_cell_and_above_sparse_rows(
    tmp_path: Path, covered: str | None
) -> None:
    header = ["Código", "Título", "Incluye", "Índice"]
    rows: list[Sequence[object]] = [*[["Catálogo", covered, covered]] * 2, [], header, [11, "Cultivo", "Riego"]]
    rows += [[None, None, None, "maíz"]] * 5

    sheet = workbook.read(write_book(tmp_path / "x", "xls", rows, [(0, 0, 0, 2), (1, 1, 0, 2)]))

    assert (sheet.header, len(list(sheet.rows))) == (header, 6)
