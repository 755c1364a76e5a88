"""Raised and lowered text stays so in every reader, and never joins the number beside it."""

from __future__ import annotations

import os
import re
import struct
from datetime import date
from io import BytesIO
from pathlib import Path

import pytest

from tequio.files.screening.texts import Look
from tequio.kit import number
from tequio.kit.superscripts import SHIFTED, Position, spell_runs
from tequio.kit.text import fold, matches_search
from tequio.kit.words import split_words
from tequio.paper import pdf, reading, typeset, workbook
from tequio.paper.manuscripts.reading import read_copy
from tequio.paper.tests.papers import OFFICE, WORD, raw_docx, raw_odt, zipped
from tequio.paper.writing import Heading, Paper, Paragraph
from tequio.planreader.dates import read_typed
from tequio.tables.dictionary import apply_dictionary
from tequio.tables.reading.grid import GridSeen
from tequio.tables.reading.tests import makers
from tequio.tables.reading.tests.test_xls import record, words, xls_of
from tequio.tables.reading.workbook import read_grids
from tests.chance import dice

pytestmark = pytest.mark.slow

# Bars part the runs; ^ raises one, and _ lowers it.
CASES = {
    "10|^3| habitantes": "10³ habitantes",
    "500|^1| pesos": "500¹ pesos",
    "CO|_2| y m|^2": "CO₂ y m²",
    "^1|500": "¹500",
    "2|^-|^12": "2⁻¹²",
    "2024|^p/": "2024ᵖ/",
    "500|^A|^1 |pesos": "500^(A1) pesos",
    "V|_máx": "V_(máx)",
    "5|^8112345678": "5^(8112345678)",
    "1.|^o|, 2|^a|, 1|^er|, 2|^do|, N.|^o| 5": "1.º, 2ª, 1er, 2do, N.º 5",
    "Marca|^®": "Marca®",
    "^Cifras previas de 2024": "Cifras previas de 2024",
}
RIGHT = list(CASES.values())
UP, DOWN = '<w:vertAlign w:val="superscript"/>', '<w:vertAlign w:val="subscript"/>'
FONTS = (
    '<fonts><font/><font><vertAlign val="superscript"/></font></fonts>'
    '<cellStyleXfs><xf fontId="1"/></cellStyleXfs><cellXfs><xf fontId="0"/><xf fontId="1"/></cellXfs>'
)


def split_runs(case: str) -> list[tuple[str, int]]:
    return [(one.lstrip("^_"), "^_".find(one[0]) + 1) for one in case.split("|")]


def run(text: str, properties: str = "") -> str:
    return f"<w:r><w:rPr>{properties}</w:rPr><w:t>{text}</w:t></w:r>"


def moved(by: int | str, size: int = 24) -> str:
    return f'<w:position w:val="{by}"/><w:sz w:val="{size}"/>'


def make_docx(*paragraphs: str) -> bytes:
    styles = (
        f'<w:styles {WORD}><w:style w:styleId="Base"><w:rPr>{UP}</w:rPr></w:style>'
        '<w:style w:styleId="Up"><w:basedOn w:val="Base"/></w:style></w:styles>'
    )
    links = f'<Relationships><Relationship Id="s" Type="{makers.OFFICE}/styles" Target="styles.xml"/></Relationships>'
    parts = {"word/styles.xml": styles, "word/_rels/document.xml.rels": links}
    return raw_docx("".join(f"<w:p>{one}</w:p>" for one in paragraphs), **parts)


def read_both(data: bytes) -> list[str]:
    found = [part.text for part in read_copy(data).after]
    assert [line.text for line in reading.read(data).lines][: len(found)] == found
    return found


def read_column(path: Path) -> list[str]:
    return [cells[0] for _, grid in read_grids(path, GridSeen) for _, cells in grid]


def rich(case: str) -> str:
    ways = ("baseline", "superscript", "subscript")
    return "".join(f'<r><rPr><vertAlign val="{ways[at]}"/></rPr><t>{text}</t></r>' for text, at in split_runs(case))


@pytest.mark.skipif("TEQUIO_REFERENCE" not in os.environ, reason="the reference documents are not here")
def test_the_guidelines_keep_their_exponents() -> None:
    data = Path(os.environ["TEQUIO_REFERENCE"], "inputs/documents/lineamientos_fracciones.docx").read_bytes()

    assert any("200 m² y a 10³ habitantes" in part.text for part in read_copy(data).after)


@pytest.mark.parametrize(
    "ways",
    [
        ("", UP, DOWN),
        ("", moved(6), moved("-2pt")),
        ("", '<w:rStyle w:val="Up"/>', DOWN),
        (moved(2), moved(8, 14), moved(0, 14)),
    ],
    ids=["declared", "moved", "styled", "converted"],
)
def test_word_files_keep_it(ways: tuple[str, ...]) -> None:
    paragraphs = ("".join(run(text, ways[at]) for text, at in split_runs(case)) for case in CASES)

    assert read_both(make_docx(*paragraphs)) == RIGHT


def test_only_what_stands_apart_from_its_line_is_raised() -> None:
    power = "<w:sSup><w:e>{}</w:e><w:sup>{}</w:sup></w:sSup>".format
    cases = {
        run("Son ", moved(6)) + run("500", moved(6)): "Son 500",
        run("12", moved(-8)): "12",
        run("Son 5") + run("00", moved(1)): "Son 500",
        run("a) ") + run("Se pagan 500 pesos", moved(4)): "a) Se pagan 500 pesos",
        run("10") + run("3", f"<w:rPrChange><w:rPr>{UP}</w:rPr></w:rPrChange>"): "103",
        '<w:pPr><w:pStyle w:val="Up"/></w:pPr>' + run("10", '<w:vertAlign w:val="baseline"/>') + run("3"): "10³",
        run("5") + f"<w:del>{run('A', UP)}</w:del><w:ins>{run('B', UP)}</w:ins>": "5^(B)",
        run("5") + run("A", UP + "<w:vanish/>") + run("1", UP): "5¹",
        run("10") + f"<w:r><w:rPr>{UP}</w:rPr><w:noBreakHyphen/><w:t>3</w:t></w:r>": "10⁻³",
        power(run("10"), run("4")): "10⁴",
        power(run("2"), power(run("3"), run("2"))): "2^(3^2)",
    }

    assert read_both(make_docx(*cases)) == list(cases.values())


@pytest.mark.parametrize(("up", "down"), [("super 58%", "sub"), ("33% 58%", "-8% 58%"), ("27% 100%", "-20%")])
def test_opendocument_keeps_it(tmp_path: Path, up: str, down: str) -> None:
    styles = "".join(
        f'<style:style style:family="text" style:name="B{at}"><style:text-properties style:text-position="{one}"/>'
        f'</style:style><style:style style:family="text" style:name="T{at}" style:parent-style-name="B{at}"/>'
        for at, one in enumerate(["0% 100%", up, down])
    )
    span = '<text:span text:style-name="T{1}"><text:span>{0}</text:span></text:span>'.format
    lines = [f"<text:p>{''.join(span(*one) for one in split_runs(case))}</text:p>" for case in CASES]
    rows = "".join(f"<table:table-row><table:table-cell>{one}</table:table-cell></table:table-row>" for one in lines)
    content = (
        f"<office:document-content {OFFICE}><office:automatic-styles>{styles}</office:automatic-styles><office:body>"
        f"<office:spreadsheet><table:table>{rows}</table:table></office:spreadsheet></office:body></office:document-content>"
    )
    path = tmp_path / "a.ods"
    path.write_bytes(zipped({"mimetype": "application/vnd.oasis.opendocument.spreadsheet", "content.xml": content}))

    assert read_both(raw_odt("".join(lines), styles)) == RIGHT
    assert read_column(path) == RIGHT
    assert [line.text.strip() for line in reading.read(path.read_bytes()).lines if line.is_row] == RIGHT


@pytest.mark.parametrize("is_shared", [True, False])
def test_excel_keeps_it_also_far_down_a_long_sheet(tmp_path: Path, is_shared: bool) -> None:
    filler = [("<t>Lo mismo en cada fila</t>", 0, "Lo mismo en cada fila")] * 4000
    cells = [*filler, ("<t>2</t>", 1, "²"), *filler, *((rich(case), 0, right) for case, right in CASES.items())]
    cells += [("<r><t>1</t></r><r><rPr><b/></rPr><t>500</t></r>", 1, "¹500"), (rich("12"), 1, "12")]
    value = 't="s"><v>{0}</v>' if is_shared else 't="inlineStr"><is>{1}</is>'
    rows = "".join(
        f'<row r="{at + 1}"><c r="A{at + 1}" s="{style}" {value.format(at, text)}</c></row>'
        for at, (text, style, _) in enumerate(cells)
    )
    shared = "".join(f"<si>{text}</si>" for text, _, _ in cells)
    path = makers.raw_xlsx(
        tmp_path / "a.xlsx", rows, shared=f"<sst>{shared}</sst>", styles=f"<styleSheet>{FONTS}</styleSheet>"
    )

    assert read_column(path) == [right for _, _, right in cells]
    assert [row.cells[0].text for row in workbook.read(path.read_bytes()).sheets[0].rows] == read_column(path)


def test_old_excel_keeps_it(tmp_path: Path) -> None:
    fonts = b"".join(record(0x31, struct.pack("<5H4x", 200, 0, 8, 400, at) + words("Arial", "B")) for at in range(3))
    body = b""
    for row, case in enumerate([*CASES, "😀10|^3"]):
        text, runs = b"", b""
        for piece, font in split_runs(case):
            text, runs = text + piece.encode("utf-16-le"), runs + struct.pack("<HH", len(text) // 2, font)
        head = struct.pack("<4HB", row, 0, 0, len(text) // 2, 1)
        body += record(0xD6, head + text + struct.pack("<H", len(runs) // 4) + runs)

    assert read_column(xls_of(tmp_path / "a.xls", {"Hoja": body}, fonts)) == [*RIGHT, "😀10³"]


def test_a_dictionary_keeps_it(tmp_path: Path) -> None:
    cell = '<c t="inlineStr"><is>{}</is></c>'.format
    rows = "".join(f"<row>{cell(rich(a))}{cell(rich(b))}</row>" for a, b in [("name", "unit"), ("agua", "10|^3| m|^3")])
    schema = {"fields": [{"name": "agua", "type": "integer"}]}

    assert apply_dictionary(schema, makers.raw_xlsx(tmp_path / "a.xlsx", rows))["fields"][0]["unit"] == "10³ m³"


def test_no_raised_or_lowered_digit_joins_a_number() -> None:
    chance = dice(55)
    for _ in range(2000):
        pieces = ["".join(chance.choices("777aoQñ-(). ", k=chance.randint(0, 4))) for _ in range(3)]
        runs = [(one, Position(chance.choice([1, -1]))) for one in pieces]
        spelled = "".join(spell_runs([("1", Position()), *runs, ("1", Position())]))

        assert not re.search("17|71", fold(spelled))
        assert sum(map(spelled.count, "7⁷₇")) == "".join(pieces).count("7")


@pytest.mark.parametrize("text", ["10³ habitantes", "500¹", "1,500¹ pesos", "2 × 10⁶", "10^(N)", "101₂", "²"])
def test_it_is_no_number(text: str) -> None:
    for read in (number.read, number.read_leading):
        with pytest.raises(ValueError, match=re.escape(text)):
            read(text)


def test_units_are_still_read_and_found() -> None:
    assert number.read_leading("200 m²") == (200, 3)
    assert matches_search("m2 co2", "200 m² de CO₂")
    assert split_words("10³ m²") == ["10", "m2"]


@pytest.mark.parametrize("text", ["1.º de enero de 2026¹", "1.er trimestre de 2026", "01/01/26²", "eneroᵃ 2026"])
def test_dates_are_still_read(text: str) -> None:
    found = read_typed(text)

    assert found is not None
    assert found[0] is not None
    assert found[0].on == date(2026, 1, 1)


def test_the_mark_of_a_note_hides_no_telephone() -> None:
    look = Look()
    look.read(["Tel. 8112345678¹"], 1)

    assert look.contacts == {"8112345678"}


def test_a_pdf_prints_every_letter_also_beside_one_that_it_lacks() -> None:
    made = typeset.pdf(Paper("Guía", "es-MX", "2026-01-01", blocks=(Heading(SHIFTED), Paragraph(f"{SHIFTED} 😀"))))

    assert "".join("".join(pdf.read_pages(BytesIO(made))).split()).count(SHIFTED) == 2
