"""Links are kept beside their text, and what a table has no room for is told with its place."""

from __future__ import annotations

import io
import struct
from pathlib import Path
from typing import Any

import pytest
from openpyxl.comments import Comment
from openpyxl.drawing.image import Image
from openpyxl.styles import Font, PatternFill
from openpyxl.worksheet.hyperlink import Hyperlink
from PIL import Image as Picture

from tequio.tables.reading import workbook
from tequio.tables.reading.formats import read_format
from tequio.tables.reading.links import parse_link
from tequio.tables.reading.sheet import Sheet
from tequio.tables.reading.tests.makers import raw_xlsx, said, whole, workbook_of
from tequio.tables.reading.tests.test_xls import cells, record, words, xls_of

ROWS = [["Obra", "Monto", "Acta"], ["Puente", 12, "Ver"], ["Pozo", 7, "Ver"], ["Aula", 30, "Ver"]]


def list_losses(sheet: Sheet) -> dict[str, list[str | int]]:
    whole(sheet)
    return {one.code: [at.text or at.row for at in one.examples] for one in sheet.findings if one.is_loss}


def add_picture(sheet: Any, place: str) -> None:
    Picture.new("RGB", (2, 2)).save(held := io.BytesIO(), "png")
    sheet.add_image(Image(held), place)


@pytest.mark.parametrize(
    ("formula", "address", "text"),
    [
        ('HYPERLINK("https://a.example/?a=1,2","Ver ""uno""")', ("https://a.example/?a=1,2",), 'Ver "uno"'),
        ('of:=HYPERLINK("a/"&[.A5]&".pdf";"Ver")', ("a/", 0, ".pdf"), "Ver"),
        ('+hyperlink(CONCATENATE("a/", $B5), A5)', ("a/", 1), ""),
        ('HYPERLINK("https://a.example/")', None, "https://a.example/"),
        ('HYPERLINK("#"&ADDRESS(1,1),"Ir")', None, "Ir"),
        ('HYPERLINK($Z$1&A5,"Ver")', (), "Ver"),
        ('HYPERLINK(Hoja2!A5,"Ver")', (), "Ver"),
        ('IF(A5="","No hay",HYPERLINK(A5,"Ver"))', (), ""),
        ("SUM(A1:A4)", None, ""),
    ],
)
def test_an_address_is_calculated_only_where_that_is_sure(formula: str, address: object, text: str) -> None:
    assert parse_link(formula, 5) == (address, text)


def test_cells_that_share_a_formula_have_each_their_address(tmp_path: Path) -> None:
    def row(n: int, first: str, formula: str, second: str) -> str:
        return (
            f'<row r="{n}"><c r="A{n}" t="str"><v>{first}</v></c><c r="B{n}" t="str">{formula}<v>{second}</v></c></row>'
        )

    master = '<f t="shared" ref="B2:B2999" si="0">HYPERLINK("a/"&amp;A2,"Ver")</f>'
    rows = [row(n, f"o{n}", '<f t="shared" si="0"/>' if n > 2 else master, "Ver") for n in range(2, 1200)]
    sheet = workbook.read(raw_xlsx(tmp_path / "x", row(1, "Obra", "", "Acta") + "".join(rows)))

    assert [cells[2] for _number, cells in sheet.rows] == [f"a/o{n}" for n in range(2, 1200)]


def test_the_tip_of_a_link_that_leads_nowhere_is_a_comment(tmp_path: Path) -> None:
    def change(sheet: Any) -> None:
        sheet["B2"].hyperlink = Hyperlink("B2", tooltip="CV%: 1.1; ERROR: 0.4")
        sheet["C3"].hyperlink = Hyperlink("C3", location="Actas!A1", tooltip="Ir")

    assert list_losses(workbook.read(workbook_of(tmp_path / "x", ROWS, change))) == {"cell-comments": ["B2"]}


def test_a_merged_link_holds_for_its_rows_and_that_of_a_footer_makes_no_column(tmp_path: Path) -> None:
    def change(sheet: Any) -> None:
        sheet.merge_cells("C2:C3")
        sheet["C2"].hyperlink = sheet["A6"].hyperlink = "https://a.example/"

    sheet = workbook.read(workbook_of(tmp_path / "x", [*ROWS, [], ["Fuente: Obras Públicas"]], change))

    assert sheet.header == ["Obra", "Monto", "Acta", "Acta (liga)"]
    assert [cells[3] for _number, cells in sheet.rows][:3] == ["https://a.example/", "https://a.example/", None]
    assert said(sheet)["around-table"] == 1


def test_what_any_form_has_above_its_header_is_no_warning(tmp_path: Path) -> None:
    def change(sheet: Any) -> None:
        add_picture(sheet, "A1")
        sheet["A1"].font, sheet["B2"].comment = Font(strike=True), Comment("En pesos", "")
        sheet.row_dimensions[1].hidden = sheet.row_dimensions[9].hidden = sheet.column_dimensions["F"].hidden = True

    sheet = workbook.read(workbook_of(tmp_path / "x", [["Obras del año"], *ROWS], change))

    assert (list_losses(sheet), said(sheet)["around-table"]) == ({}, 2)


@pytest.mark.parametrize(
    ("painted", "losses"),
    [
        ("D3", {"colours-only": ["D3"]}),
        ("A3 B3 C3 D3", {}),
        ("A3 B3 C3 E3", {"colours-only": ["E3"]}),
        ("D2 D3 D4", {}),
        ("B3", {"coloured-cells": ["B3"]}),
        ("B2 B3 B4", {}),
        ("B4 C4", {}),
    ],
)
def test_colours_in_place_of_values_are_told(tmp_path: Path, painted: str, losses: object) -> None:
    def change(sheet: Any) -> None:
        sheet["D1"], sheet["E1"] = "Enero", "Febrero"
        for place in painted.split():
            sheet[place].fill = PatternFill("solid", "00B050")

    assert list_losses(workbook.read(workbook_of(tmp_path / "x", ROWS, change))) == losses


@pytest.mark.parametrize(("columns", "is_told"), [("AD", False), ("BCDE", True)])
def test_a_row_of_pictures_that_head_columns_is_told_and_logos_are_not(
    tmp_path: Path, columns: str, is_told: bool
) -> None:
    rows = [["Distrito", *["Votos"] * 4], ["Norte", 12, 7, 30, 4], ["Sur", 9, 14, 2, 8]]
    path = workbook_of(tmp_path / "x", rows, lambda sheet: [add_picture(sheet, f"{one}1") for one in columns])

    assert ("pictures" in list_losses(workbook.read(path))) is is_told


def test_a_picture_among_the_rows_is_told(tmp_path: Path) -> None:
    path = workbook_of(tmp_path / "x", ROWS, lambda sheet: add_picture(sheet, "C3"))

    assert list_losses(workbook.read(path)) == {"pictures": ["C3"]}


@pytest.mark.parametrize(
    ("code", "shows"),
    [
        ("#,##0,", "scaled/"),
        ('0.0,," M"', "scaled/"),
        (";;;", "hidden/hidden"),
        ("0;;", "/hidden"),
        ("0;0", "/signed"),
        ("(0)", "signed/"),
        ('"Sí";;"No"', "words/hidden"),
        ('[=1]"H";[=2]"M";General', "words/"),
        *[(one, "/") for one in ("General", "@", "#,##0.00;[Red]#,##0.00", "0_);(0)", "0;-0;;@", "0.00E+00", "0;@")],
        ('_-"$"* #,##0.00_-;\\-"$"* #,##0.00_-;_-"$"* "-"??_-;_-@_-', "/"),
        ("[<=9999999]###-####;(###) ###-####", "/"),
    ],
)
def test_a_format_tells_when_it_shows_something_else(code: str, shows: str) -> None:
    shown = read_format(code)

    assert f"{shown.shows}/{shown.negative}" == shows


def test_units_that_only_formats_tell_apart_are_not_added_in_silence(tmp_path: Path) -> None:
    def change(sheet: Any) -> None:
        for place, unit in [("B2", "kg"), ("B3", "t"), ("B4", "kg")]:
            sheet[place].number_format = f'0 "{unit}"'

    assert list_losses(workbook.read(workbook_of(tmp_path / "x", ROWS, change))) == {"units-by-format": [3]}


@pytest.mark.slow
def test_an_old_workbook_keeps_its_links_and_tells_its_marks(tmp_path: Path) -> None:
    address = "https://a.example/1\0".encode("utf-16-le")
    guids = bytes.fromhex("d0c9ea79f9bace118c8200aa004ba90b 02000000 03000000 e0c9ea79f9bace118c8200aa004ba90b")
    link = record(0x1B8, struct.pack("<4H", 1, 1, 2, 2) + guids + struct.pack("<I", len(address)) + address)
    tokens = b"\x17" + words("a/", "B") + b"\x44\x02\0\0\xc0\x08\x17" + words("Ver", "B") + b"\x42\x02\x67\x01"
    result = struct.pack("<3H6xHHIH", 2, 2, 0, 0xFFFF, 0, 0, len(tokens))
    formula = record(6, result + tokens) + record(0x207, words("Ver"))
    column = record(0x7D, struct.pack("<6H", 1, 1, 2000, 0, 1, 0))
    anchor = record(0xEC, b"\0\0\x10\xf0\x12\0\0\0" + struct.pack("<9H", 0, 1, 0, 3, 0, 2, 0, 4, 0))
    picture = anchor + record(0x5D, struct.pack("<5H12x4x", 0x15, 18, 8, 1, 0))
    sheet = workbook.read(xls_of(tmp_path / "x", {"a": column + cells(ROWS) + formula + link + picture}))

    assert [cells[3] for _number, cells in sheet.rows] == ["https://a.example/1", "a/Pozo", None]
    assert list_losses(sheet) == {"hidden-column": [], "pictures": ["B4"]}
