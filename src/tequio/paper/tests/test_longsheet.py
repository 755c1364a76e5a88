"""A workbook that is written row by row is one that others read."""

from __future__ import annotations

import tracemalloc
from datetime import date
from io import BytesIO
from tempfile import TemporaryFile
from typing import Any

import openpyxl
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.paper import longsheet, workbook
from tequio.paper.longsheet import LongSheet, write_workbook
from tequio.paper.spreadsheet import Column
from tests.chance import tries

COLUMNS = [
    Column("Texto", is_locked=True),
    Column("Decisión", choices=("Sí", "=No")),
    Column("Día", "date"),
    Column("Cuántos", "number"),
    Column("Página", "link"),
]
ROW = ["=1+1", "Sí", date(2024, 2, 29), 7, "https://example.org/?a=1&b=2"]


def write(rows: Any, columns: Any = COLUMNS) -> bytes:
    file = BytesIO()
    write_workbook(file, [LongSheet("Matriz: uno", columns, rows, frozen=1)], notes=["Léeme"], notes_name="Ayuda")
    return file.getvalue()


def test_another_reader_finds_values_lists_links_and_no_formula() -> None:
    book = openpyxl.load_workbook(BytesIO(write(iter([ROW, ["b", None, None, 0, ""]]))))
    sheet = book.worksheets[0]

    assert [(one.title, one.sheet_state) for one in book][1:] == [("Ayuda", "visible"), ("listas", "hidden")]
    assert (sheet["A2"].value, sheet["A2"].data_type) == ("=1+1", "s")
    assert (sheet["C2"].value.date(), sheet["D2"].value, sheet["D3"].value) == (date(2024, 2, 29), 7, 0)
    assert sheet["E2"].hyperlink.target == ROW[4]
    (offered,) = sheet.data_validations.dataValidation
    assert (str(offered.sqref), offered.formula1) == ("B2:B203", "listas!$A$2:$A$3")
    assert [one.value for one in book["listas"]["A"][1:]] == ["Sí", "=No"]
    assert (sheet.freeze_panes, sheet.auto_filter.ref, sheet.protection.sheet) == ("B2", "A1:E3", False)


def test_it_says_its_notice_on_paper_and_in_its_notes(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(longsheet, "read_notice", lambda: "Es una prueba <y nada más>")

    book = openpyxl.load_workbook(BytesIO(write([ROW])))

    assert book.worksheets[0].oddHeader.center.text == book["Ayuda"]["A2"].value == "Es una prueba <y nada más>"


@pytest.mark.slow
@tries(40)
@given(st.lists(st.sampled_from([*"=<>&'\" \n\tñ😀", "_x0041_", "_x005F_", "]]>"]), min_size=1).map("".join))
def test_a_text_comes_back_as_it_went(text: str) -> None:
    assert workbook.read(write([[text]], COLUMNS[:1])).sheets[0].rows[1].cells[0].value == text


def test_what_no_cell_holds_is_refused_or_blanked() -> None:
    assert workbook.read(write([["a\x00b\ud800c"]], COLUMNS[:1])).sheets[0].rows[1].cells[0].value == "a b c"
    with pytest.raises(ValueError, match="a cell holds"):
        write([["a" * 40_000]], COLUMNS[:1])


@pytest.mark.slow
def test_ten_times_the_rows_take_no_more_memory(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(longsheet, "_HELD", 1000)

    def measure(count: int) -> int:
        with TemporaryFile() as file:
            tracemalloc.start()
            write_workbook(file, [LongSheet("a", COLUMNS, (ROW for _ in range(count)))], notes=[], notes_name="b")
            _now, most = tracemalloc.get_traced_memory()
            tracemalloc.stop()
        return most

    assert measure(5000) < measure(500) + 200_000
