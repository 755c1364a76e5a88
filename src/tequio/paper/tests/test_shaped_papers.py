"""Shaped text is the same in a PDF, in Word and in OpenDocument; other text is never markup."""

from __future__ import annotations

from dataclasses import replace
from io import BytesIO
from typing import Any

import page
import pikepdf
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.paper import typeset
from tequio.paper.opendocument import write_odt
from tequio.paper.package import Package, attribute, relations
from tequio.paper.richtext import write_link, write_runs
from tequio.paper.tests.reports import LAW, SHAPED, open_part
from tequio.paper.tests.test_richtext import lines, runs
from tequio.paper.word import write_docx
from tequio.paper.writing import Heading, Items, Paper, Paragraph, Passage, table
from tests.archival import find_faults
from tests.chance import tries

PAPER = Paper(
    "Informe del agua",
    "es-MX",
    "2026-11-21",
    has_contents=True,
    blocks=(
        Heading("Agua *y* drenaje"),
        SHAPED,
        Paragraph("**Tal** cual^[sic]"),
        table(("Prueba",), [(write_link("Acta [1] *final*", f"{LAW}/acta"),)], is_rich=True),
        Heading("Anexo^[Del *año*]", is_rich=True),
        Items(("*Uno*",), is_rich=True),
    ),
)


def _texts(part: Any, path: str) -> list[str]:
    return ["".join(one.itertext()) for one in part.iterfind(path)]


@pytest.mark.slow
def test_a_pdf_tags_its_notes_and_links_and_is_still_accessible() -> None:
    made = typeset.pdf(PAPER)
    assert find_faults(made, page.ValidationProfile.PDF_UA_1) == []
    assert find_faults(made, page.ValidationProfile.PDF_A_2A) == []
    with pikepdf.open(BytesIO(made)) as document:
        found = [one for one in document.objects if isinstance(one, pikepdf.Dictionary)]
        tags = [str(one.get("/S")) for one in found]
        assert (tags.count("/Note"), tags.count("/Strong"), tags.count("/Figure")) == (2, 2, 1)
        followed = {str(one.A.URI) for one in found if "/Rect" in one and "/A" in one}
        assert followed == {LAW, f"{LAW}/art%C3%ADculo", f"{LAW}/acta", "mailto:agua@datos.example"}


@pytest.mark.slow
def test_word_has_real_runs_notes_links_and_headings() -> None:
    made = write_docx(PAPER)
    body, notes = open_part(made, "word/document.xml"), open_part(made, "word/footnotes.xml")
    assert _texts(notes, "{*}footnote")[2:] == [" Salvo en sequía: artículo 5.", " Según el censo.", " Del año"]
    called = [attribute(one, "id") for one in body.iter("{*}footnoteReference")]
    assert called == [attribute(one, "id") for one in notes][2:]
    assert [to for _, to, _ in relations(Package(made), "word/footnotes.xml").values()] == [f"{LAW}/art%C3%ADculo"]
    assert _texts(body, ".//{*}rPr/{*}vertAlign/../..") == ["3", "2"]
    assert _texts(body, ".//{*}rPr/{*}i/../..") == ["cada", "muy", "Pozos", "Uno"]
    assert {"la ley", "Acta [1] *final*"} <= set(_texts(body, ".//{*}hyperlink"))
    styles = [attribute(one, "val") or "" for one in body.iter("{*}pStyle")]
    assert [one[-1] for one in styles if one.startswith("Heading")] == list("12341")
    assert [one.get("descr") for one in body.iter("{*}docPr")] == ["Un pozo en la sierra"]
    assert {"Agua *y* drenaje", "**Tal** cual^[sic]"} <= set(_texts(body, ".//{*}p"))


@pytest.mark.slow
def test_a_letterhead_keeps_its_own_footnotes() -> None:
    head = write_docx(Paper("Membrete", "es", "2026-01-01", blocks=(Paragraph(f"A^[{LAW}/lema]", is_rich=True),)))
    made = write_docx(PAPER, head)
    notes = open_part(made, "word/footnotes.xml")
    assert [attribute(one, "id") for one in notes] == ["-1", "0", "1", "2", "3", "4"]
    links = relations(Package(made), "word/footnotes.xml")
    followed = [links[attribute(one, "id") or ""][1] for one in notes.iter("{*}hyperlink")]
    assert followed == [f"{LAW}/lema", f"{LAW}/art%C3%ADculo"]


@pytest.mark.slow
def test_opendocument_has_them_too() -> None:
    body = open_part(write_odt(PAPER), "content.xml")
    for blank in body.iter("{*}s"):
        blank.text = " "
    assert _texts(body, ".//{*}note-body") == ["Salvo en sequía: artículo 5.", "Según el censo.", "Del año"]
    assert {"la ley", "artículo 5", "Acta [1] *final*"} <= set(_texts(body, ".//{*}a"))
    assert [attribute(one, "outline-level") for one in body.iter("{*}h")] == list("12341")
    assert _texts(body, ".//{*}desc") == ["Un pozo en la sierra"]


def test_a_picture_that_is_gone_is_said_to_be() -> None:
    assert Paragraph("Ya no es pública.", "note") in replace(SHAPED, pictures={}, missing="Ya no es pública.").blocks
    assert {type(one) for one in replace(SHAPED, is_rich=False).blocks} == {Paragraph, Items}


@pytest.mark.slow
@tries(15)
@given(st.lists(st.tuples(st.sampled_from(["", "- ", "# ", "### "]), lines | runs.map(write_runs)), max_size=12))
def test_whatever_is_typed_makes_all_three_files(typed: list[tuple[str, str]]) -> None:
    passage = Passage("a", "\n".join(map("".join, typed)), is_rich=True)
    paper = replace(PAPER, blocks=(Heading("Uno"), passage, Heading("Dos", 2)))
    assert find_faults(typeset.pdf(paper), page.ValidationProfile.PDF_UA_1) == []
    notes = _texts(open_part(write_odt(paper), "content.xml"), ".//{*}note-body")
    assert len(list(open_part(write_docx(paper), "word/document.xml").iter("{*}footnoteReference"))) == len(notes)
