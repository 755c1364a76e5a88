"""What a sheet's formats say is kept, or told as a loss: zeros in front, currencies, percentages."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.tables.reading import workbook
from tequio.tables.reading.formats import read_format
from tequio.tables.reading.sheet import Sheet
from tequio.tables.reading.tests.makers import SPACES, ods_cell, package_of, said, whole, workbook_of
from tequio.tables.tests.brought import bring, reference_table
from tests.chance import tries


def formatted(path: Path, cells: Sequence[tuple[object, str]], last: str = "x") -> Path:
    """Write a table whose second column has these values and formats."""

    def dress(sheet: Any) -> None:
        for row, (_value, code) in enumerate(cells, start=2):
            sheet.cell(row, 2).number_format = code

    labels = [*(f"fila {n}" for n in range(len(cells) - 1)), last]
    return workbook_of(path, [["nombre", "dato"], *zip(labels, (value for value, _code in cells), strict=True)], dress)


def second(sheet: Sheet) -> list[str | None]:
    return [row[1] for _number, row in sheet.rows]


@pytest.mark.slow
def test_the_zeros_of_the_reference_workbook_are_kept() -> None:
    brought = bring(reference_table("ceros_por_formato.xlsx"))

    assert brought.cells("cve_ent") == ["01", "09", "19"]
    assert brought.cells("cve_mun") == ["001", "014", "039"]
    assert brought.cells("cp") == ["20000", "03100", "64000"]
    assert not brought.grave


@pytest.mark.slow
@pytest.mark.parametrize(
    ("code", "numbers", "shown"),
    [
        ("00000", [1001, 64000, 123456], ["01001", "64000", "123456"]),
        ("000\\-000", [1001, 120014], ["001-001", "120-014"]),
        ("00-000", [1001, 0], ["01-001", "00-000"]),
        ('"0"#', [1, 25], ["01", "025"]),
        ("0#", [1, 25], ["01", "25"]),
        ("00\\.0\\.0\\.00", [12304, 112304], ["01.2.3.04", "11.2.3.04"]),
        ('"EXP-"0000;@', [7, 12], ["EXP-0007", "EXP-0012"]),
    ],
)
def test_a_code_is_converted_as_its_format_shows_it(
    tmp_path: Path, code: str, numbers: list[int], shown: list[str]
) -> None:
    assert bring(formatted(tmp_path / "x.xlsx", [(one, code) for one in numbers])).cells("dato") == shown


@pytest.mark.slow
@pytest.mark.parametrize(
    "code", ["General", "0", "0.00", "#,##0", "#\\ ###\\ ##0", "00.0", '00" años"', "0.00E+00", "# ?/?", "0_)", "00%"]
)
def test_a_quantity_stays_a_number(tmp_path: Path, code: str) -> None:
    sheet = workbook.read(formatted(tmp_path / "x.xlsx", [(5, code), (1234, code)]))

    told = {'00" años"': {"unit-by-format": 2}, "00%": {"percent-as-fraction": 2}}.get(code, {})
    assert (second(sheet), said(sheet)) == (["5", "1234"], told)


def test_no_digit_is_lost_under_the_format_of_a_code(tmp_path: Path) -> None:
    assert second(workbook.read(formatted(tmp_path / "x.xlsx", [(1.5, "000"), (-2, "000")]))) == ["1.5", "-2"]


@pytest.mark.slow
@tries(200)
@given(st.text('0#-. "\\[]$;%_*E', max_size=10), st.integers(0, 10**12))
def test_any_format_keeps_every_digit_in_its_order(code: str, number: int) -> None:
    shown = iter(read_format(code).pad(str(number)))

    assert all(digit in shown for digit in str(number))


@pytest.mark.slow
def test_the_currencies_of_the_reference_workbook_are_a_loss() -> None:
    [mixed] = bring(reference_table("moneda_mixta.xlsx")).said("currencies-by-format")

    assert (mixed.column, mixed.values["units"], mixed.is_loss) == ("monto", "$, USD", True)


@pytest.mark.parametrize(
    ("usual", "odd", "code"),
    [
        ('"$"#,##0.00', "#,##0.00\\ [$€-C0A]", "currencies-by-format"),
        ('#,##0 "MXN"', '"US$"#,##0', "currencies-by-format"),
        ("[$$-80A]#,##0.00", "[$$-409]#,##0.00", "currencies-by-format"),
        ('"S/"\\ #,##0.00', '"$"#,##0.00', "currencies-by-format"),
        ("0%", "General", "percent-by-format"),
        ("0.00", "0.0%", "percent-by-format"),
    ],
)
def test_units_that_only_formats_tell_apart_are_a_loss(tmp_path: Path, usual: str, odd: str, code: str) -> None:
    sheet = workbook.read(formatted(tmp_path / "x.xlsx", [(1, usual), (30, odd), (2, usual)]))

    assert second(sheet) == ["1", "30", "2"]
    [found] = sheet.findings
    assert (found.code, found.is_loss, found.count, [one.row for one in found.examples]) == (code, True, 1, [3])


@pytest.mark.parametrize(
    ("cells", "last"),
    [
        ([(1, '"$"#,##0.00'), (2, '_-"$"* #,##0_-;\\-"$"* #,##0_-'), (3, "General"), (4, "[$$-80A]0")], "x"),
        ([(1, '"$"#,##0.00'), (2, "[$MXN] 0"), (3, '"$"0 "M.N."')], "x"),
        ([(1, "[$€-C0A]0"), (2, '0 "€"'), (3, "[$EUR] 0")], "x"),
        ([(0.5, "0%"), (0, "General"), (0.25, "0.00%")], "x"),
        ([(0.5, "0%"), (0.25, "0%"), (0.25, "0%"), (1, "General")], "Total"),
    ],
)
def test_one_unit_in_several_formats_is_no_alarm(tmp_path: Path, cells: list[tuple[object, str]], last: str) -> None:
    sheet = workbook.read(formatted(tmp_path / "x.xlsx", cells, last))

    whole(sheet)
    assert not {"currencies-by-format", "percent-by-format"} & set(said(sheet))


def test_errors_and_cells_beside_the_table_are_losses(tmp_path: Path) -> None:
    rows = [["a", "b"], [1, "#DIV/0!"], [2, 3], [4, 5, None, None, "nota"], [6, 7]]
    sheet = workbook.read(workbook_of(tmp_path / "x.xlsx", rows))

    whole(sheet)
    assert {one.code for one in sheet.findings if one.is_loss} == {"formula-error", "cells-outside"}


def test_the_styles_of_an_ods_say_the_same(tmp_path: Path) -> None:
    data = (
        '<n:number-style style:name="N1"><n:number n:decimal-places="0" n:min-integer-digits="5"/></n:number-style>'
        '<n:number-style style:name="N2"><n:number n:min-integer-digits="6">'
        '<n:embedded-text n:position="3">-</n:embedded-text></n:number></n:number-style>'
        '<style:style style:name="cp" style:family="table-cell" style:data-style-name="N1"/>'
        '<style:style style:name="own" style:family="table-cell" style:parent-style-name="cp"/>'
        '<style:style style:name="key" style:family="table-cell" style:data-style-name="N2"/>'
    )
    head = "".join(map(ods_cell, ["cp", "clave", "otra", "monto"]))
    rows = [
        ods_cell(cp) + ods_cell(key, style_name="key") + ods_cell(("float", "7", "007"))
        + f'<table:table-cell office:value-type="currency" office:currency="{currency}" office:value="5"/>'
        for cp, key, currency in [(3100, 1001, "MXN"), (64000, 120014, "USD")]
    ]  # fmt: skip
    content = (
        f'<office:document-content {SPACES} xmlns:n="urn:oasis:names:tc:opendocument:xmlns:datastyle:1.0">{data}'
        '<table:table table:name="a"><table:table-column table:default-cell-style-name="own"/>'
        + "".join(f"<table:table-row>{row}</table:table-row>" for row in [head, *rows])
        + "</table:table></office:document-content>"
    )

    sheet = workbook.read(package_of(tmp_path / "x.ods", {"content.xml": content}))

    assert whole(sheet) == [(2, ["03100", "001-001", "007", "5"]), (3, ["64000", "120-014", "007", "5"])]
    assert [(one.code, one.column) for one in sheet.findings if one.is_loss] == [("currencies-by-format", "monto")]
