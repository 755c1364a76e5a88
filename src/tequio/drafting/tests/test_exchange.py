"""Drafts that leave as files, and files that come back as the working copy or as contributions."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock

import pytest
import typst
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.contributions import actions as contributions
from tequio.contributions.models import Contribution
from tequio.drafting import actions as drafting
from tequio.drafting import queries
from tequio.drafting.exchange import actions, imports
from tequio.drafting.exchange.vocab import Said
from tequio.drafting.models import Document
from tequio.drafting.tests import worlds
from tequio.drafting.tests.worlds_margins import ANSWER, SAID, anchor_of, browser_of, comment, take_in
from tequio.drafting.vocab import Line, Phase, Style
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.paper.manuscripts.parts import Manuscript, Note, Part
from tequio.paper.manuscripts.reading import read_copy
from tequio.paper.manuscripts.to_docx import write_word_copy
from tequio.paper.manuscripts.to_odt import write_open_copy
from tequio.paper.package import Unreadable
from tequio.paper.tests.copies import REVIEWER, WHEN, read_printed, retype, run, tracked
from tequio.paper.tests.papers import as_docx, raw_docx
from tequio.people.tests import worlds as people
from tests.chance import dice

FIRST = "Esta guía ayuda a publicar información útil antes de que alguien la pida."
both = pytest.mark.parametrize("shape", ["docx", "odt"])


@pytest.fixture
def world(site: str, at: datetime) -> Iterator[SimpleNamespace]:
    with clock.frozen(at):
        yield people.nuevo_leon(at)


@pytest.fixture
def document(world: SimpleNamespace, at: datetime) -> Document:
    return worlds.in_review(world, at)


@pytest.fixture
def office(world: SimpleNamespace) -> Client:
    return browser_of(world.liaison)


def download(client: Client, document: Document, shape: str, number: int = 1, query: str = "") -> bytes:
    answer = client.get(document.address("draft_file", number, shape) + query)
    assert answer.status_code == 200
    return answer.content


def upload(client: Client, document: Document, name: str, data: bytes) -> Any:
    return client.post(document.address(name), {"file": SimpleUploadedFile(f"{REVIEWER}.docx", data)})


def agree(client: Client, look: Any, **changed: str) -> Any:
    """Send the form of a look at a file as it stands, but for some fields."""
    sent = {field.name: field.value() or "" for field in look.context["form"]} | changed
    return client.post(look.request["PATH_INFO"], {name: value for name, value in sent.items() if value})


def working_lines(document: Document) -> list[Line]:
    return queries.lines_of(queries.working_copy(document))


def with_notes(document: Document, *notes: Note, shape: str = "docx") -> bytes:
    parts = tuple(Part(one.style, one.text, one.anchor) for one in queries.lines_of(queries.newest_draft(document)))
    write = write_word_copy if shape == "docx" else write_open_copy
    return write(Manuscript(document.title, "es-MX", parts, notes=notes))


@pytest.mark.slow
@both
def test_importing_what_was_exported_changes_nothing(
    world: SimpleNamespace, document: Document, office: Client, at: datetime, shape: str
) -> None:
    chance, words = dice(19), ["Sí", "1.", "- a", "<b>&amp;", "|", "año\xa0más", "😀", "_", '"']
    for _round in range(4):
        styles = chance.choices(Style.values, k=50)
        cells = [chance.choices([*words, ""], k=chance.randint(1, 3)) for _style in styles]
        lines = [Line(style, "\t".join(texts)) for style, texts in zip(styles, cells, strict=True)]
        drafting.save_text(document=document, lines=lines, actor=world.coordination, at=at)

        found = imports.read_text(worlds.again(document), read_copy(download(office, document, shape, 2), is_rich=True))

        assert (found.lines, found.changes, found.warnings) == (working_lines(document), [], [])


@pytest.mark.postgres
def test_a_file_becomes_the_working_copy_after_a_look_that_tells_what_is_lost(
    document: Document, office: Client
) -> None:
    before = working_lines(document)
    picture = run("Nada de lo anterior queda.") + "<w:r><w:drawing/></w:r>"

    look = upload(office, document, "bring_text", retype(download(office, document, "docx", 2), (run(FIRST), picture)))

    assert look.context["warnings"] == ["Imágenes y dibujos, que se quedan fuera: 1"]
    assert working_lines(document) == before
    assert agree(office, look).url == document.address("workbench")
    assert working_lines(document) == [before[0], replace(before[1], text="Nada de lo anterior queda."), *before[2:]]


@pytest.mark.slow
def test_a_pdf_becomes_the_working_copy_and_paragraphs_that_stay_keep_their_anchors(
    document: Document, office: Client
) -> None:
    first = next(one for one in working_lines(document) if one.text == FIRST)

    agree(office, upload(office, document, "bring_text", typst.compile(f"{FIRST}\n\n= Plazos\nUn mes.".encode())))

    assert working_lines(document)[0] == first
    assert [(one.style, one.text) for one in working_lines(document)[1:]] == [
        ("heading", "Plazos"),
        ("text", "Un mes."),
    ]


@pytest.mark.slow
def test_a_pdf_that_takes_too_long_is_asked_for_in_another_form_and_not_in_part(
    document: Document, office: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("tequio.paper.pdfs.reader.extract", Mock(side_effect=Unreadable("pdf-too-heavy")))

    (said,) = upload(office, document, "bring_text", b"%PDF-1.7").context["form"].errors["file"]

    assert "Sube el archivo de Word" in said


@pytest.mark.slow
def test_bringing_a_file_again_puts_its_superscripts_right(document: Document, office: Client) -> None:
    agree(office, upload(office, document, "bring_text", as_docx(["Aplica a 103 habitantes."])))
    (before,) = working_lines(document)
    raised = '<w:r><w:rPr><w:vertAlign w:val="superscript"/></w:rPr><w:t>3</w:t></w:r>'
    again = raw_docx(f"<w:p>{run('Aplica a 10')}{raised}{run(' habitantes.')}</w:p>")

    agree(office, upload(office, document, "bring_text", again))

    assert working_lines(document) == [replace(before, text="Aplica a 10³ habitantes.")]
    assert read_copy(download(office, document, "odt", 2)).after[-1].text == "Aplica a 10³ habitantes."


@pytest.mark.slow
def test_a_file_without_bookmarks_or_with_one_that_slipped_keeps_the_anchors(
    document: Document, office: Client
) -> None:
    old = working_lines(document)
    plain = as_docx(["Algo nuevo.", FIRST.replace("útil", "muy útil"), old[2].text])
    slipped = retype(download(office, document, "docx"), (run(FIRST), f"{run('Algo nuevo.')}</w:p><w:p>{run(FIRST)}"))

    assert [one.anchor for one in imports.read_text(document, read_copy(plain)).lines[1:]] == [
        old[1].anchor,
        old[2].anchor,
    ]
    assert imports.read_text(document, read_copy(slipped)).lines[1:3] == [Line("text", "Algo nuevo."), old[1]]


def test_nobody_undoes_a_change_without_being_told(
    world: SimpleNamespace, document: Document, office: Client, at: datetime
) -> None:
    taken = download(office, document, "odt", 2)
    worlds.rewrite(world, document, at)

    look = upload(office, document, "bring_text", taken)
    worlds.rewrite(world, document, at, "Otro texto.")
    agree(office, look)

    assert "cambió después" in look.context["warnings"][0]
    assert [one.text for one in working_lines(document)] == ["Otro texto."]
    assert office.post(document.address("bring_text"), {"found": "x"}).status_code == 400


@pytest.mark.slow
@both
def test_a_reviewers_comments_come_in_once_after_a_look_and_without_names(
    document: Document, office: Client, shape: str
) -> None:
    anchor = anchor_of(document, "información útil")
    reply = Note("Mengano Ejemplo", WHEN, f"Como dice {REVIEWER}.")
    asked = Note(REVIEWER, WHEN, "¿Útil para quién?", anchor, "información útil", True, (reply,))
    notes = (asked, Note(REVIEWER, WHEN, "Llámame al 555."), Note(REVIEWER, WHEN, "Interno.", anchor))

    look = upload(office, document, "bring_comments", with_notes(document, *notes, shape=shape))

    assert "Fulana" not in look.text
    assert "Marcado como resuelto" in look.text
    assert not Contribution.objects.exists()
    inner = next(box.name for one, _words, box in look.context["form"].rows if one.text == "Interno.")
    agree(office, look, **{inner: ""}, text_1="Falta un índice.", source="Grupo de enfoque 1")
    made = list(Contribution.objects.order_by("pk"))
    assert [(one.text, one.passage[-10:], one.quote) for one in made] == [
        ("Falta un índice.", "", ""),
        ("¿Útil para quién?", anchor, "información útil"),
        ("En respuesta a otro comentario de este pasaje: Como dice […].", anchor, "información útil"),
    ]
    assert {(one.name, one.channel, one.source) for one in made} == {("", "letter", "Grupo de enfoque 1")}
    assert made[0].voice == made[1].voice != made[2].voice
    agree(office, look, **{inner: ""})
    other = with_notes(document, *notes, shape="odt" if shape == "docx" else "docx")
    assert [one.text for one in upload(office, document, "bring_comments", other).context["form"].said] == ["Interno."]
    assert Contribution.objects.count() == 3


@pytest.mark.postgres
def test_tracked_changes_become_proposals_on_the_draft_that_was_read(
    world: SimpleNamespace, document: Document, office: Client, at: datetime
) -> None:
    start, end = FIRST.split("útil")
    changed = run(start) + tracked("del", "útil") + tracked("ins", "clara") + run(end) + tracked("ins", " Ya.")
    gone = "Elige un problema."
    data = retype(download(office, document, "docx"), (run(FIRST), changed), (run(gone), tracked("del", gone)))
    data = retype(data, ("Dos meses", "Tres meses"))
    worlds.reissue(world, document, at, "Todo cambió.")

    look = upload(office, document, "bring_comments", data)
    agree(office, look)

    assert look.context["warnings"][0].endswith("no se importan: 1")
    assert list(Contribution.objects.order_by("pk").values_list("kind", "text", "quote", "remark__draft__number")) == [
        ("proposal", "Cambiar «útil» por «clara».", "útil", 1),
        ("proposal", "Agregar «Ya.» después de «de que alguien la pida.».", "de que alguien la pida.", 1),
        ("proposal", "Quitar este párrafo.", gone, 1),
    ]


@pytest.mark.slow
@pytest.mark.postgres
@both
def test_our_own_comments_and_answers_stand_in_the_margin_and_never_come_back(
    world: SimpleNamespace, document: Document, office: Client, at: datetime, shape: str
) -> None:
    said = comment(document, at, quote="elige un tema", name="Vecina")
    take_in(world, said, at)

    data = download(Client(), document, shape, query="?comentarios=1")
    contributions.hide_contribution(contribution=said, reason="insults", actor=world.coordination, at=at)

    first, answer = read_copy(data).comments
    assert (first.text.splitlines()[0], first.quote) == (SAID, "elige un tema")
    assert (answer.text.splitlines()[0], answer.parent) == (f"{said.points.get().ruling_words}. {ANSWER}", 0)
    assert not read_copy(download(Client(), document, shape, query="?comentarios=1")).comments
    assert "no trae nada nuevo" in upload(office, document, "bring_comments", data).text
    part = "word/comments.xml" if shape == "docx" else "content.xml"
    more = retype(data, (f"{said.public_id}]", f"{said.public_id}] Yo también."), part=part)
    assert [one.text[-13:] for one in imports.read_review(document, read_copy(more)).said] == [": Yo también."]


@pytest.mark.slow
@pytest.mark.postgres
def test_a_long_comment_is_cut_without_losing_a_word_and_many_come_in_turns(
    document: Document, office: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(imports, "MOST_AT_ONCE", 2)
    long = " ".join(f"palabra{n}" for n in range(700))
    data = with_notes(document, Note(REVIEWER, WHEN, long))

    for _turn in range(2):
        agree(office, upload(office, document, "bring_comments", data))

    assert " ".join(one.text.split(" ", 1)[1] for one in Contribution.objects.order_by("pk")) == long


@pytest.mark.postgres
def test_a_refusal_keeps_what_was_typed_and_publishes_nothing(
    world: SimpleNamespace, document: Document, office: Client, at: datetime
) -> None:
    data = with_notes(document, Note(REVIEWER, WHEN, "Uno."), Note(REVIEWER, WHEN, "Dos."))
    said, draft = (
        [Said("a", "comment", "Bien.", 1), Said("b", "comment", "Mal.", 1, "NINGUNO")],
        document.drafts.first(),
    )
    assert draft

    again = agree(office, upload(office, document, "bring_comments", data), text_1="Corregido.", text_2=" ")
    with pytest.raises(Refused):
        actions.bring_copy(draft=draft, said=said, channel="letter", actor=world.liaison, at=at)
    with pytest.raises(Denied):
        actions.bring_copy(draft=draft, said=said[:1], channel="letter", actor=world.other_liaison, at=at)

    assert list(again.context["form"].errors) == ["text_2"]
    assert "Corregido." in again.text
    assert not Contribution.objects.exists()


def test_a_file_that_cannot_be_brought_says_why(
    world: SimpleNamespace, document: Document, office: Client, at: datetime
) -> None:
    foreign = download(office, worlds.issued(world, at, title="Otra guía"), "docx")
    cases = (
        ("bring_text", b"%PDF-1.7", "PDF está dañado"),
        ("bring_text", b"{\\rtf1 Texto}", "Word (.docx)"),
        ("bring_comments", b"%PDF-1.7", "Word (.docx)"),
        ("bring_text", as_docx([" "]), "no tiene texto"),
        ("bring_text", as_docx(["larga " * 1200]), "6,000"),
        ("bring_comments", foreign, "otro documento"),
        ("bring_comments", download(office, document, "odt"), "no tiene comentarios"),
    )

    for name, data, why in cases:
        assert why in upload(office, document, name, data).context["form"].errors["file"][0]


def test_the_final_pdf_carries_comments_and_answers_and_the_working_copy_is_private(
    world: SimpleNamespace, at: datetime
) -> None:
    document = worlds.in_focus(world, at, "## Sin título mayor\n" + worlds.TEXT)
    said = [Said("a", "comment", "Muy bien 👍", 1, anchor_of(document, "útil")), Said("b", "comment", "Grosería", 1)]
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    shown, hidden = actions.bring_copy(draft=document.drafts.get(number=1), said=said, channel="table", **by)
    take_in(world, shown, at)
    contributions.hide_contribution(contribution=hidden, reason="insults", **by)
    assert Client().get(document.address("draft_file", 2, "pdf")).status_code == 404
    drafting.change_phase(document=document, phase=Phase.CLOSED, **by)
    final = drafting.issue_final(document=document, changes="Se aprobó.", **by)

    printed = read_printed(download(Client(), document, "pdf", final.number))

    for words in ("Versión final", FIRST, "Diagnóstico", "Ejercicio. Escribe", "Muy bien", ANSWER):
        assert words in printed
    assert "Grosería" not in printed
    assert "Párrafo3:Estaguía" in (bare := printed.replace(" ", ""))
    assert all(numbered in bare for numbered in ("3Estaguía", "7Hablacon")), "the text has the numbers that are cited"


@pytest.mark.slow
def test_a_file_costs_the_same_queries_however_many_comments(
    world: SimpleNamespace, document: Document, at: datetime
) -> None:
    counts = []
    for _more in range(3):
        take_in(world, comment(document, at), at)
        with CaptureQueriesContext(connection) as asked:
            download(Client(), document, "docx", query="?comentarios=1")
        counts.append(len(asked))

    assert counts[1] == counts[2]
