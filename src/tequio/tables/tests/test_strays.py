"""What would falsify a table in silence is read rightly or told: codes for no value, slid numbers, odd heads."""

from __future__ import annotations

from pathlib import Path

import pytest

from tequio.kit.superscripts import LEVEL, RAISED, Position, spell_runs
from tequio.tables.assessment import assess
from tequio.tables.checked import load_file
from tequio.tables.finding import Finding
from tequio.tables.kinds.words import is_missing, meaning_of
from tequio.tables.reading.layout import find_header
from tequio.tables.reports.losses import select_doubts
from tequio.tables.tests.books import Rows, write_sheets


def tell(folder: Path, text: str) -> dict[str, Finding]:
    (folder / "x.csv").write_text(text, encoding="utf-8")
    with load_file(folder / "x.csv") as table:
        return {one.code: one for one in select_doubts(assess(table, is_personal=False).findings)}


@pytest.mark.slow
def test_codes_that_repeat_far_from_the_rest_are_told_once(tmp_path: Path) -> None:
    columns = {
        "pobreza": "21.5 -999.0 30.1 -999.0 -888.0 44.2",
        "edad": "34 999 99 999 71 20",
        "saldo": "-999 -999 -640 12 500 -3",
        "precio": "999 999 150 120 80 45",
        "puntos": "99 99 85 70 64 91",
        "una vez": "-99 1 2 3 4 5",
        "otra vez": "-999 1 2 3 4 5",
        "clave": "999 999 1 2 3 4",
        "sin medir": "-999 -999 -999 -999 -999 -999",
    }
    rows = zip(*([name, *cells.split()] for name, cells in columns.items()), strict=True)

    found = tell(tmp_path, "\n".join(map(",".join, rows)))["placeholder-numbers"]

    assert found.column == "pobreza, edad, otra vez, sin medir"
    assert (found.count, found.values["codes"]) == (12, "-999, -888, 999")


@pytest.mark.slow
def test_a_report_with_tables_among_its_lines_is_told(tmp_path: Path) -> None:
    lines = [
        "NORMALES",
        "ESTACIÓN: 1001",
        "ESTADO: COLIMA",
        "MÁXIMA",
        "MESES\t\tENE\tFEB\tMAR",
        "AÑO\t23\t25\t27\t30\t32",
    ]

    assert tell(tmp_path, "\n".join(lines))["unusual-separator"].values == {"mark": "Tab"}


@pytest.mark.slow
@pytest.mark.parametrize(("between", "is_told"), [("\n,,", True), ("", False)])
def test_a_form_that_was_read_as_one_table_is_told(tmp_path: Path, between: str, is_told: bool) -> None:
    text = f"módulo,tipo,días\nNorte,fijo,22\nSur,móvil,19{between}\nRed,2019-02-04,caída\nLuz,2019-02-06,corte"

    assert ("not-one-table" in tell(tmp_path, text)) == is_told


@pytest.mark.slow
def test_prices_that_stay_text_for_a_leading_zero_are_warned_of(tmp_path: Path) -> None:
    assert "codes-kept" in tell(tmp_path, "producto,precio\nsal,08.70\narroz,22.50\nfrijol,39.90")


@pytest.mark.slow
def test_numbers_that_go_on_in_the_next_column_are_told(tmp_path: Path) -> None:
    found = tell(tmp_path, "obra,lugar,importe,\na,x,15,\nb,x,27,\nc,x,31,\nd,x,,48\ne,x,,52\nf,x,,66")["column-slides"]

    assert (found.column, found.values) == ("importe", {"other": "columna_4", "row": 5})


@pytest.mark.slow
def test_rows_whose_cells_stand_in_other_columns_are_told(tmp_path: Path) -> None:
    rows = [f"Obra {n},{n * 37},2024-03-{n % 28 + 1:02},{('Terminada', 'Cancelada')[n % 2]},Sur" for n in range(40)]
    rows[5:8] = (
        "85,2024-03-09,Terminada,Sur,",
        "Obra,12,Cancelada,Cancelada,Sur",
        "Obra,1,Cancelada,,Sur",
    )

    found = tell(tmp_path, "\n".join(["obra,monto,fin,estado,zona", *rows]))["rows-shifted"]

    assert (found.count, [one.row for one in found.examples]) == (1, [7])


@pytest.mark.slow
def test_weeks_that_begin_again_below_the_header_are_no_data(tmp_path: Path) -> None:
    weeks = [*range(30, 53), 1, 2]
    rows = [["actividad", *(f"mes {n}" for n in weeks)], ["", *weeks], *([one, *["x"] * 25] for one in "abc")]

    assert "units-row" in tell(tmp_path, "\n".join(",".join(map(str, row)) for row in rows))


def test_abbreviations_are_known_whatever_their_dots_and_spaces() -> None:
    assert all(map(is_missing, ["N. D.", "N.D", "n / d", "S. D.", "N. A.", "N. E."]))
    assert not any(map(is_missing, ["S. A.", "N. L.", "NE", "Sí"]))
    assert meaning_of("N. A.") == meaning_of("No aplica")


def test_raised_words_that_follow_nothing_are_plain() -> None:
    assert spell_runs([("TOTAL DEL RAMO  ", Position(RAISED)), ("33.50", LEVEL)]) == ["TOTAL DEL RAMO  ", "33.50"]


def test_a_form_with_nothing_to_report_has_its_header_below_its_titles() -> None:
    rows = [["Bienes"], ["(Pesos)"], ["Ente:", "Instituto"], [], ["Código", "Descripción", "Valor neto"], ["", "Nada"]]

    assert find_header(rows).header_rows == (4,)


@pytest.mark.slow
def test_an_export_without_a_head_is_joined_by_the_key_of_its_records(tmp_path: Path) -> None:
    sheets: dict[str, Rows] = {
        "Informacion": [
            [None, "Trámite", "Pago", "Costo"],
            [71, "Acta", "Tabla_639", 5],
            [72, "Copia", "Tabla_639", 8],
        ],
        "TABLA639": [[None, "Lugar"], [72, "Banco"]],
    }

    with load_file(write_sheets(tmp_path / "x", sheets, "ods")) as table:
        assert list(table.read_rows(["Trámite", "Pago › ID", "Pago › Lugar"])) == [
            ("Acta", None, None),
            ("Copia", "72", "Banco"),
        ]
        assert {one.severity for one in table.findings} == {"note"}
