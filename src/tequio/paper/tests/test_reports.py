"""A report says the same as PDF, as Word and as OpenDocument."""

from __future__ import annotations

import time
import zipfile
from collections.abc import Callable
from dataclasses import replace
from io import BytesIO

import docx
import page
import pikepdf
import pytest
from PIL import Image

from tequio.paper import reading, typeset
from tequio.paper.links import split_links
from tequio.paper.opendocument import write_odt
from tequio.paper.package import Package
from tequio.paper.photos import scale_photo
from tequio.paper.tests.copies import read_printed
from tequio.paper.tests.reports import ADDRESS, BARS, REPORT, open_part, take_photo
from tequio.paper.word import write_docx
from tequio.paper.writing import Figures, Heading, Items, Paper, Paragraph, Passage, Photo, Picture, Table, table
from tests.archival import find_faults

FOLLOWED = ADDRESS.replace("ó", "%C3%B3")
ALTS = ["Ocho hitos cumplidos y dos con retraso", "Personas en una mesa", "Un cartel", "La sesión de cierre"]
LONG = replace(
    REPORT,
    is_landscape=True,
    language="en",
    blocks=(
        *(Heading(f"Part {n}", 1 + n % 2) for n in range(14)),
        Figures((("$12,345,678,901.00 MXN", "spent"), ("", "unknown"))),
        Picture(BARS.replace("500 60", "500 2000"), "A tall one"),
        Photo(take_photo((20, 400)), "A pole", "", ""),
        Photo(take_photo((400, 20)), "A fence", "🙂", f"Source: {ADDRESS}"),
        table((ADDRESS,), [(ADDRESS,)] * 40),
        Table((), ()),
        Figures(()),
    ),
)


def test_a_passage_is_paragraphs_and_lists_and_nothing_else() -> None:
    said = Passage("a", " *Uno*  #dos\r\n\n- a\n- b\n1. c\n2. d\n1. e\n7. f\n2024. g\n-h")

    assert said.blocks == (
        Paragraph("*Uno* #dos"),
        Items(("a", "b")),
        Items(("c", "d"), is_numbered=True),
        Items(("e",), is_numbered=True),
        Paragraph("7. f"),
        Paragraph("2024. g"),
        Paragraph("-h"),
    )


@pytest.mark.parametrize(
    ("text", "links"),
    [
        ("(en https://a.mx/b), o http://c.mx/d_(e).", ["https://a.mx/b", "http://c.mx/d_(e)"]),
        ("«https://a.mx/año%20al-100%»", ["https://a.mx/a%C3%B1o%20al-100%25"]),
        ("https://, javascript:x, file:///a, https://[", []),
        ("https://a.mx/" + "b" * 3000, []),
    ],
)
def test_an_address_ends_before_the_stops_of_its_sentence(text: str, links: list[str]) -> None:
    pieces = split_links(text)

    assert [address for _, address in pieces if address] == links
    assert "".join(words for words, _ in pieces) == text


@pytest.mark.slow
@pytest.mark.parametrize("paper", [REPORT, LONG, replace(REPORT, blocks=()), replace(REPORT, has_contents=False)])
def test_an_independent_checker_finds_its_pdf_accessible_and_lasting(paper: Paper) -> None:
    made = typeset.pdf(paper)

    assert find_faults(made, page.ValidationProfile.PDF_UA_1) == []
    assert find_faults(made, page.ValidationProfile.PDF_A_2A) == []


def test_the_pdf_has_contents_with_pages_and_links_but_no_prompt() -> None:
    made = typeset.pdf(REPORT)
    said = read_printed(made)

    assert "Contenido Presentación 2 Ruta de trabajo 2" in " ".join(said.replace(".", " ").split())
    assert all(words in said for words in (REPORT.subtitle, "1,204", "Dos talleres", "Fuente: Secretaría de Cultura"))
    assert "Cuenta qué" not in said
    assert "--" not in said.replace(" ", ""), "an address that breaks at a hyphen gets no other"
    with pikepdf.open(BytesIO(made)) as opened:
        assert FOLLOWED in {str(one.A.get("/URI")) for one in opened.pages[1].Annots}
        assert set(ALTS) <= {str(one.get("/Alt")) for one in opened.objects if isinstance(one, pikepdf.Dictionary)}


@pytest.mark.parametrize(("tag", "told"), [("es", "es-MX"), ("es-mx", "es-MX"), ("en", "en"), ("en-GB", "en-GB")])
def test_only_spanish_is_taken_for_mexican(tag: str, told: str) -> None:
    with pikepdf.open(BytesIO(typeset.pdf(Paper("x", tag, "2026-01-01")))) as opened:
        assert opened.Root.Lang == told


def test_a_photograph_is_turned_upright_scaled_down_and_tells_nothing_of_its_camera() -> None:
    camera, held = Image.Exif(), BytesIO()
    camera[0x0112], camera[0x010F] = 6, "Una marca"
    Image.new("RGB", (3000, 1500)).save(held, "JPEG", exif=camera)

    scaled = scale_photo(Photo(held.getvalue(), "a", "", ""))

    assert Image.open(BytesIO(scaled)).size == (640, 1280)
    assert b"Una marca" not in scaled


def test_what_is_transparent_is_printed_white() -> None:
    Image.new("RGBA", (8, 8)).save(held := BytesIO(), "PNG")

    assert Image.open(BytesIO(scale_photo(Photo(held.getvalue(), "a", "", "")))).getpixel((4, 4)) == (255, 255, 255)


@pytest.mark.slow
@pytest.mark.parametrize("write", [write_docx, write_odt])
def test_a_file_to_edit_has_the_same_bytes_on_another_day(
    write: Callable[[Paper], bytes], monkeypatch: pytest.MonkeyPatch
) -> None:
    first, tomorrow = write(REPORT), time.time() + 90_000
    monkeypatch.setattr(time, "time", lambda: tomorrow)

    assert write(REPORT) == first


def test_the_word_file_has_captions_pictures_links_and_contents() -> None:
    data = write_docx(REPORT)
    made, body = docx.Document(BytesIO(data)), open_part(data, "word/document.xml")
    entries = body.findall(".//{*}sdtContent//{*}hyperlink")
    marked = {one.get(f"{{{body.nsmap['w']}}}name"): one.getparent() for one in body.iter("{*}bookmarkStart")}

    assert ("Caption", "Primer taller") in [(one.style.name, one.text) for one in made.paragraphs]
    assert [one.get("descr") for one in body.iter("{*}docPr")][2:] == ALTS
    assert FOLLOWED in [link.url for one in made.paragraphs for link in one.hyperlinks]
    assert "TOC" in body.findtext(".//{*}instrText", "")
    assert [list(map("".join, (one.itertext(), marked[one.values()[0]].itertext()))) for one in entries] == [
        [one.text] * 2 for one in REPORT.blocks if isinstance(one, Heading)
    ]


def test_each_list_of_steps_begins_with_one() -> None:
    said = [line.text for line in reading.read(write_docx(REPORT)).lines]

    assert {"1. Escuchar", "1. Medir", "2. Contar", "1. Publicar la guía"} <= set(said)


def test_a_letterhead_without_lists_or_our_styles_gets_them() -> None:
    own, held = docx.Document(), BytesIO()
    own.styles["List Bullet"].delete()
    own.styles["Heading 1"].style_id = "Ttulo1"
    del own.part.rels[next(name for name, one in own.part.rels.items() if one.reltype.endswith("numbering"))]
    own.save(held)

    data = write_docx(Paper("x", "es", "2026-01-01", blocks=(Heading("Uno"), Items(("a",)))), held.getvalue())

    assert [one.style.name for one in docx.Document(BytesIO(data)).paragraphs] == ["Title", "Heading 1", "List Bullet"]
    assert "• a" in [line.text for line in reading.read(data).lines]


def test_the_open_text_is_a_whole_package_with_language_page_numbers_and_alternatives() -> None:
    data = write_odt(REPORT)
    body, styles = open_part(data, "content.xml"), Package(data).read("styles.xml").decode()
    listed = {one.values()[0] for one in open_part(data, "META-INF/manifest.xml")}

    assert data[30:77] == b"mimetypeapplication/vnd.oasis.opendocument.text"
    assert listed - {"/"} == set(zipfile.ZipFile(BytesIO(data)).namelist()) - {"mimetype", "META-INF/manifest.xml"}
    assert [one.text for one in body.iter("{*}desc")][2:] == ALTS
    assert "".join(body.find(".//{*}table-header-rows").itertext()) == "HitoFechaEvidencia"
    assert len(body.findall(".//{*}index-body//{*}bookmark-ref")) == 6
    assert all(told in styles for told in ('fo:language="es" fo:country="MX"', "<text:page-number", REPORT.header))


@pytest.mark.slow
@pytest.mark.parametrize("write", [write_docx, write_odt])
def test_the_contents_are_called_in_the_language_of_the_paper(write: Callable[[Paper], bytes]) -> None:
    assert "Contents" in [line.text for line in reading.read(write(LONG)).lines]
    assert "Contenido" in [line.text for line in reading.read(write(REPORT)).lines]


@pytest.mark.slow
def test_its_cover_stands_on_the_title_page_of_each_file() -> None:
    paper = replace(REPORT, cover=Photo(take_photo((900, 600)), "Una asamblea", "La apertura", "Fuente: Archivo"))
    made = typeset.pdf(paper)
    assert find_faults(made, page.ValidationProfile.PDF_UA_1) == []
    with pikepdf.open(BytesIO(made)) as document:
        assert "Una asamblea" in [one.get("/Alt") for one in document.objects if isinstance(one, pikepdf.Dictionary)]
    for data, part in ((write_docx(paper), "word/document.xml"), (write_odt(paper), "content.xml")):
        held = zipfile.ZipFile(BytesIO(data)).read(part).decode()
        assert held.index("Una asamblea") < held.index("Fuente: Archivo") < held.index(paper.title)


@pytest.mark.slow
def test_a_brief_one_with_a_cover_has_no_page_of_contents() -> None:
    cover, chapter = Photo(take_photo((900, 600)), "Una asamblea", "", ""), (Heading("Uno"), Paragraph("Dato. " * 300))
    papers = (replace(REPORT, cover=cover, blocks=chapter * count) for count in (2, 8))

    assert ["Contenido" in read_printed(typeset.pdf(one)) for one in papers] == [False, True]
