"""A table over many sheets is joined on request, each sheet judged by itself."""

from __future__ import annotations

from pathlib import Path

import pytest

from tequio.tables.checked import load_file
from tequio.tables.reading.sheet import ALL_SHEETS
from tequio.tables.tests.books import Rows, write_sheets

pytestmark = pytest.mark.slow

HEADER = ["Obra", "Fecha", "Monto"]
JANUARY: Rows = [HEADER, ["Pozo", "2025-01-13", 100], ["Puente", "2025-01-20", 250]]
FEBRUARY: Rows = [HEADER, ["Banqueta", "2025-02-14", 30], ["Parque", "2025-02-21", 45]]
ROWS = [
    ("Enero", "Pozo", "100"),
    ("Enero", "Puente", "250"),
    ("Febrero", "Banqueta", "30"),
    ("Febrero", "Parque", "45"),
]
BOTH: Rows = [HEADER, ["Enero", "2025-01-31", 350], ["Febrero", "2025-02-28", 75]]


def join(folder: Path, sheets: dict[str, Rows]) -> tuple[list[tuple[str | None, ...]], dict[str, list[str]]]:
    with load_file(write_sheets(folder / "x", sheets, "ods"), part=ALL_SHEETS) as table:
        grave = [one for one in table.findings if one.severity != "note"]
        return list(table.read_rows(["Hoja", "Obra", "Monto"])), {
            x.code: [at.place for at in x.examples] for x in grave
        }


@pytest.mark.parametrize(
    "second",
    [
        [["Obras de febrero"], [], ["MONTO", "obra ", "Fecha"], *([row[2], row[0], row[1]] for row in FEBRUARY[1:])],
        FEBRUARY[1:],
    ],
    ids=["another order below a title", "no header"],
)
def test_the_rows_of_every_sheet_follow_each_other(tmp_path: Path, second: Rows) -> None:
    assert join(tmp_path, {"Enero": JANUARY, "Febrero": second, "Marzo": [HEADER]}) == (ROWS, {})


def test_each_sheets_total_is_no_data_and_is_told_with_its_sheet(tmp_path: Path) -> None:
    sheets = {"Enero": [*JANUARY, ["Total", None, 350]], "Febrero": [*FEBRUARY, ["TOTAL", None, 75]]}

    assert join(tmp_path, sheets) == (ROWS, {"totals-row": ["Enero!4", "Febrero!4"]})


@pytest.mark.parametrize("first", [{"Resumen": BOTH}, {"Metas": [["Mes", "Meta"], ["Enero", 1], ["Febrero", 2]]}])
@pytest.mark.soak
def test_a_summary_or_another_table_is_left_out_and_told(tmp_path: Path, first: dict[str, Rows]) -> None:
    assert join(tmp_path, first | {"Enero": JANUARY, "Febrero": FEBRUARY}) == (ROWS, {"sheets-not-read": []})


@pytest.mark.soak
def test_a_sheet_that_adds_up_the_others_under_any_name_is_warned_of(tmp_path: Path) -> None:
    assert set(join(tmp_path, {"Enero": JANUARY, "Febrero": FEBRUARY, "Bimestre": BOTH})[1]) == {"sheet-of-totals"}


@pytest.mark.parametrize(
    ("names", "told"), [("Lista Copia", {"sheets-repeat-rows": ["Copia!2", "Copia!3"]}), ("Enero Febrero", {})]
)
def test_rows_that_come_again_are_warned_of_unless_in_another_period(tmp_path: Path, names: str, told: object) -> None:
    assert join(tmp_path, dict.fromkeys(names.split(), JANUARY))[1] == told


def test_lists_under_one_title_do_not_replace_the_first_table(tmp_path: Path) -> None:
    lists = {name: [["MUNICIPIO"], [f"Salud {name}"], ["Agua"], ["Obra"]] for name in "AB"}

    with load_file(write_sheets(tmp_path / "x", {"Gasto": JANUARY, **lists}, "ods"), part=ALL_SHEETS) as table:
        assert table.columns == HEADER
