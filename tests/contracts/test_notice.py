"""Whatever leaves a demonstration says that some of it is invented, as its pages do; elsewhere nothing says so."""

from __future__ import annotations

import ast
import re
from io import BytesIO
from pathlib import Path
from typing import Any

import docx
import openpyxl
import page
import pikepdf
import pytest
from django.test import Client

import tequio
from tequio.paper import opendocument, spreadsheet, typeset, word
from tequio.paper.package import Package
from tequio.paper.writing import Heading, Paper, Paragraph
from tequio.web import letters
from tequio.web.page import demo_notice
from tests.house.sources import modules

PAPER = Paper("Ficha", "es-mx", "2026-01-01", header="Compromiso 13", blocks=(Heading("Uno"), Paragraph("Dos\n" * 200)))
SHEETS = [spreadsheet.Sheet("Datos", [spreadsheet.Column("Hito")], [["Uno"]])]
# Who may write such files: the writers that say it, the report and the dictionary of a table that its owner checks at a
# command line, and the copy of a workbook that somebody handed in.
WRITERS = {
    "paper/typeset.py",
    "paper/editable/word_file.py",
    "paper/pdfpage.py",  # only a picture of an upload, for its reviewer
    "paper/spreadsheet.py",
    "tables/reports/marked.py",
    "tables/dictionary.py",
    "files/publiccopy/table.py",
}


@pytest.fixture(params=[True, False])
def is_demo(request: pytest.FixtureRequest, settings: Any) -> bool:
    settings.IS_DEMO = request.param
    return bool(request.param)


def test_each_page_of_a_pdf_says_it(settings: Any) -> None:
    def drawn(is_demo: bool) -> list[int]:
        settings.IS_DEMO = is_demo
        made = typeset.pdf(PAPER)
        assert page.validate_pdf_bytes(made, profile=page.ValidationProfile.PDF_UA_1).is_compliant
        with pikepdf.open(BytesIO(made)) as pdf:
            return [len(one.Contents.read_bytes()) for one in pdf.pages]

    with_notice, without = drawn(True), drawn(False)

    assert len(with_notice) == len(without) > 2
    assert all(more > less + 80 for more, less in zip(with_notice, without, strict=True))


def test_the_head_of_a_word_file_says_it(is_demo: bool) -> None:
    made = word.write_docx(PAPER)

    head = [one.text for one in docx.Document(BytesIO(made)).sections[0].header.paragraphs]
    assert head == ([demo_notice()] if is_demo else []) + ["Compromiso 13"]


def test_the_head_of_an_open_text_says_it(is_demo: bool) -> None:
    said = Package(opendocument.write_odt(PAPER)).read("styles.xml").decode()

    assert ("inventado" in said) is is_demo


def test_a_workbook_says_it_on_paper_and_in_its_notes(is_demo: bool) -> None:
    book = openpyxl.load_workbook(BytesIO(spreadsheet.xlsx(SHEETS, title="Datos")))

    assert book.sheetnames == ["Datos", *(["Ayuda"] if is_demo else []), "listas"]
    assert book["Datos"].oddHeader.center.text == (demo_notice() if is_demo else None)
    assert list(book["Datos"].values) == [("Hito",), ("Uno",)]
    if is_demo:
        assert book["Ayuda"]["A1"].value == demo_notice()


@pytest.mark.django_db
def test_a_mail_says_it(is_demo: bool) -> None:
    letter = letters.frame_letter(to="ana@example.org", subject="Hola", text="Hay algo nuevo.")

    assert ("parte de lo que dice es inventado" in letter.text) is is_demo
    assert ("parte de lo que dice es inventado" in letter.html) is is_demo


@pytest.mark.django_db
def test_a_page_says_it(client: Client, is_demo: bool) -> None:
    assert ("demo-mark" in client.get("/instalar/").content.decode()) is is_demo


def test_nobody_else_writes_such_files() -> None:
    house = Path(tequio.__file__).parent
    found = {
        str(one.path.relative_to(house))
        for one in modules()
        if not one.is_test and re.search("typst|docx|openpyxl", one.text) and writes_papers(one.tree)
    }

    assert found == WRITERS


def writes_papers(tree: ast.Module) -> bool:
    """Tell whether a module imports what makes a PDF, a Word file or a workbook."""
    names = {one.name for node in ast.walk(tree) if isinstance(node, ast.Import) for one in node.names}
    froms = {
        (node.module, one.name) for node in ast.walk(tree) if isinstance(node, ast.ImportFrom) for one in node.names
    }
    return bool(names & {"typst", "docx"}) or ("openpyxl", "Workbook") in froms
