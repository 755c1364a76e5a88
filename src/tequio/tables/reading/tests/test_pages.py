"""A web page that is called .xls gives its table, and never rows of markup."""

from __future__ import annotations

import base64
import quopri
from pathlib import Path

import pytest

from tequio.tables.limits import Limits, Unreadable
from tequio.tables.reading import workbook
from tequio.tables.reading.opening import open_table
from tequio.tables.reading.sheet import Sheet
from tequio.tables.reading.sniffing import Kind, kind_of
from tequio.tables.reading.tests.makers import said, whole
from tests.chance import dice

HEAD, FIRST, SECOND = (
    "<tr><th>Obra</th><th>Año</th></tr>",
    "<tr><td>Peña</td><td>12</td></tr>",
    "<tr><td>Río</td><td>7</td></tr>",
)
TABLE = f"<table>{HEAD}{FIRST}{SECOND}</table>"
ROWS = [["Peña", "12"], ["Río", "7"]]
MENU = "<table><tr><td><a href=/>Inicio</a><td>Trámites</table>"
FRAME = (
    '<html><head><!--[if gte mso 9]><xml><x:Name>Obras</x:Name><x:WorksheetSource HRef="a_files/sheet001.htm"/></xml>'
    '<![endif]--><script>write("<table><tr><td>a<td>b<tr><td>c<td>d")</script></head><frameset></frameset></html>'
)


def mail(way: str, *parts: tuple[str, str]) -> bytes:
    encode = {"base64": base64.encodebytes, "quoted-printable": quopri.encodestring}[way]
    each = (
        f"--b\nContent-Location: file:///C:/{name}\nContent-Transfer-Encoding: {way}\n"
        f'Content-Type: text/html; charset="windows-1252"\n\n{encode(page.encode("cp1252")).decode()}\n'
        for name, page in parts
    )
    head = 'From: <Saved>\nMIME-Version: 1.0\nContent-Type: multipart/related;\n\tboundary="b"\n\n'
    return f"{head}{''.join(each)}--b--\n".replace("\n", "\r\n").encode()


def read(folder: Path, page: str | bytes, limits: Limits | None = None) -> tuple[Sheet, list[list[str | None]]]:
    (folder / "x.xls").write_bytes(page.encode() if isinstance(page, str) else page)
    sheet = open_table(folder / "x.xls", scratch=folder, limits=limits or Limits())
    assert isinstance(sheet, Sheet)
    return sheet, [cells for _number, cells in whole(sheet)]


PAGES = {
    "bare": TABLE,
    "marked": f"\ufeff\r\n\r\n<!-- <table> -->\n<?xml version='1.0'?><!DOCTYPE html>{TABLE}",
    "utf-16": TABLE.encode("utf-16"),
    "lying": f"<meta charset=utf-8>{TABLE}".encode("cp1252"),
    "lying-again": f"<meta charset=iso-8859-1>{TABLE}",
    "mixed": f"<table>{HEAD}".encode() + f"{FIRST}{SECOND}".encode("cp1252"),
    "careless": "<TABLE><TD> Obra <TD>A&ntilde;o<TR><TD><B>Pe&#241;a&nbsp;<TD>\n12<TR><TD>Río<script>x</script><TD>7",
    "titled": f"Reporte de obras, 2024<br>{TABLE}<p>Portal de obras",
    "styled": f"<style>td {{mso-number-format:'\\@'}}</style><div><h1>Obras</h1>{TABLE}</div>",
    "nested": f"<table><tr><td colspan=2>{MENU}<tr><td>Menú<td><table><tr><td>{TABLE}</table></table>",
    "below-menu": MENU + TABLE.replace("th>", "td>"),
    "header-apart": f"<div><table>{HEAD}</table></div><div><table>{FIRST}{SECOND}</table></div>",
    "row-by-row": "".join(f"<table>{row}</table>" for row in (HEAD, FIRST, SECOND)),
    "cell-in-table": TABLE.replace("Río", "<table><tr><td>Río</td></tr></table>"),
    "stored": TABLE.replace("<td>12", '<td x:num="12">####').replace("<td>7", "<td><input value=7>"),
    "chosen": TABLE.replace("Río", "<select><option>Mar<option selected>Río<option>Sol</select>"),
    "quoted": mail("quoted-printable", ("a.htm", TABLE)),
    "base64": mail("base64", ("a.htm", FRAME), ("a_files/sheet001.htm", TABLE), ("a_files/tabstrip.htm", MENU)),
}


@pytest.mark.parametrize("name", PAGES)
def test_its_table_is_read_however_it_is_written(tmp_path: Path, name: str) -> None:
    sheet, rows = read(tmp_path, PAGES[name])

    assert (sheet.header, rows) == (["Obra", "Año"], ROWS)
    assert not [one.code for one in sheet.findings if one.is_loss]
    assert sheet.name == ("Obras" if name == "base64" else "Tabla 1")


def test_cells_keep_their_lines_marks_and_addresses(tmp_path: Path) -> None:
    rows = "<tr><td>a<br>b<td>1,200<sup>1</sup><td><a href=/a.pdf><img src=p></a><tr><td>c<td x:num=4.25>$4<td>"
    _sheet, cells = read(tmp_path, f"<table><tr><th>Obra<th>Monto<th>Acta{rows}<a href='javascript:go()'>Ver</a>")

    assert cells == [["a\nb", "1,200¹", "/a.pdf"], ["c", "4.25", "Ver"]]


def test_what_else_a_page_has_is_told(tmp_path: Path) -> None:
    other = "<table><tr><th>Mes<th>Gasto<tr><td>Enero<td>4</table>"
    sheet, rows = read(tmp_path, f"{other}{TABLE}<table><tr><td>Faltan<td>dos<td>obras</table>")

    assert rows == ROWS
    assert {one.code for one in sheet.findings if one.is_loss} == {"sheets-not-read", "page-cells"}
    assert workbook.read(tmp_path / "x.xls", sheet=2).header == ["Mes", "Gasto"]


def test_notes_in_a_table_of_their_own_are_a_footer(tmp_path: Path) -> None:
    notes = "<tr><td><table><tr><td>Nota:<td>Cifras preliminares.<tr><td>Fuente:<td>Obras Públicas.</table></table>"
    sheet, rows = read(tmp_path, TABLE.replace("</table>", notes))

    assert (rows, said(sheet)) == (ROWS, {"footer-row": 1})


@pytest.mark.parametrize(
    ("page", "advice"),
    [
        ("<!-- x --><div>Tu sesión terminó, vuelve a entrar</div>", "No table"),
        (f"<html>{MENU}<h1>Error</h1><p>No existe.<p>Vuelve.<table><tr><td>a<tr><td>b<tr><td>c</table>", "No table"),
        (mail("base64", ("a.htm", "<p>Nada")), "No table"),
        (FRAME, "only the frame"),
    ],
    ids=["words", "layout", "mail", "frame"],
)
def test_a_page_without_a_table_is_refused(tmp_path: Path, page: str | bytes, advice: str) -> None:
    with pytest.raises(Unreadable, match=advice) as refused:
        read(tmp_path, page)

    assert refused.value.code == "web-page"


@pytest.mark.parametrize("text", [f"id,texto\n1,{TABLE}\n", f'texto\n"{TABLE}"\n', f"id\ttexto\n1\t{TABLE}\n"])
def test_markup_in_a_cell_makes_no_page_of_a_csv(tmp_path: Path, text: str) -> None:
    (tmp_path / "x").write_text(text)

    assert kind_of(tmp_path / "x") is Kind.DELIMITED


@pytest.mark.parametrize(
    ("page", "code"),
    [
        ("<table>" + "<tr><td colspan=1000 rowspan=60000>a<td>b" * 9, "too-big"),
        ("<table><tr><td>" * 60, "too-big"),
        (TABLE.replace("Río", "a" * 3000), "cell-too-long"),
        (
            '<!DOCTYPE a [<!ENTITY b "c">]><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet"/>',
            "xml-entities",
        ),
    ],
    ids=["spans", "depth", "cell", "entities"],
)
def test_a_page_stays_within_the_limits(tmp_path: Path, page: str, code: str) -> None:
    with pytest.raises(Unreadable) as refused:
        read(tmp_path, page, Limits(most_cells=20_000, most_cell=2000))

    assert refused.value.code == code


@pytest.mark.parametrize("times", [60, pytest.param(5000, marks=pytest.mark.soak)])
def test_any_tags_give_a_table_without_markup_or_a_refusal(tmp_path: Path, times: int) -> None:
    chance = dice(66)
    tags = [
        "table",
        "tr",
        "tr",
        "td",
        "td",
        "td",
        "th",
        "tbody",
        "col",
        "sup",
        "a",
        "s",
        "p",
        "caption",
        "img",
        "option",
    ]
    more = [
        "",
        "",
        "",
        " colspan=2",
        " rowspan=3",
        " colspan=x",
        " href=h",
        " hidden",
        " x:num=1E999999999999999999999",
        "/",
    ]
    for _each in range(times):
        page = "".join(
            f"<{chance.choice(['', '', '', '/'])}{chance.choice(tags)}{chance.choice(more)}>"
            + chance.choice(["", "a", "1"])
            for _tag in range(chance.randrange(60))
        )
        try:
            sheet, rows = read(tmp_path, f"<table>{page}")
        except Unreadable as refusal:
            assert refusal.code in {"web-page", "empty"}  # noqa: PT017
        else:
            assert {len(row) for row in rows} <= {len(sheet.header)}
            assert "<" not in repr([sheet.header, rows])
