"""A draft keeps its bold, footnotes, links and pictures: on its page, in its editor, in its files, and back."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from types import SimpleNamespace

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from tequio.drafting import actions, queries
from tequio.drafting.margins import queries as margins
from tequio.drafting.marks import read_marks, write_marks
from tequio.drafting.merging import merge_texts, take_fingerprints
from tequio.drafting.models import Document
from tequio.drafting.tests import worlds
from tequio.drafting.tests.test_exchange import agree, download, upload, working_lines
from tequio.drafting.tests.worlds_margins import browser_of, comment
from tequio.drafting.vocab import Line
from tequio.files.models import File
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.paper.tests.copies import read_printed, run
from tequio.paper.tests.shaped import LAW, PLAN, bold, call, draw, make_word, styled
from tequio.people.tests import worlds as people

SURE = {"consent": "nobody", "checked": "on"}
RAISED = '<w:vertAlign w:val="superscript"/>'
BODY = "".join(
    f"<w:p>{one}</w:p>"
    for one in (
        bold("Artículo 1.")
        + run(" Obliga a todas")
        + call()
        + f'<w:hyperlink r:id="ley">{run(" por ley")}</w:hyperlink>',
        run("De 200 m") + styled("2", RAISED) + run(" y a 10") + styled("3", RAISED) + run(" habitantes."),
        '<w:pPr><w:outlineLvl w:val="2"/></w:pPr>' + run("Plazos"),
        draw(),
        run("Figura 1. Ruta de la consulta."),
    )
)
RULE = "Obliga a todas^[Salvo las de seguridad.] por [ley](https://example.org/a)."


@pytest.fixture
def world(site: str, at: datetime) -> Iterator[SimpleNamespace]:
    with clock.frozen(at):
        yield people.nuevo_leon(at)


@pytest.fixture
def office(world: SimpleNamespace) -> Client:
    return browser_of(world.liaison)


@pytest.fixture
def document(world: SimpleNamespace, at: datetime) -> Document:
    return worlds.begun(world, at)


def ask_for(client: Client, address: str) -> int:
    answer = client.get(address)
    answer.getvalue()
    return answer.status_code


def read_sample(name: str) -> tuple[bytes, str]:
    if name == "invented":
        return make_word(BODY), "Salvo una. Y otra."
    if "TEQUIO_REFERENCE" not in os.environ:
        pytest.skip("the reference documents are not here")
    return Path(
        os.environ["TEQUIO_REFERENCE"], "inputs/documents", name
    ).read_bytes(), "Salvo las de seguridad pública."


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize("name", ["invented", "lineamientos_fracciones.docx"])
def test_a_word_file_keeps_its_shape_everywhere(
    world: SimpleNamespace, document: Document, office: Client, at: datetime, name: str
) -> None:
    data, note = read_sample(name)
    assert agree(office, upload(office, document, "bring_text", data), **SURE).status_code == 302
    file, lines = File.objects.get(owner=document.urn), working_lines(document)
    assert [ask_for(one, file.get_absolute_url()) for one in (office, Client())] == [200, 404]
    draft = actions.issue_draft(document=document, actor=world.coordination, at=at)

    page = Client().get(draft.get_absolute_url()).content.decode()
    editor = office.get(document.address("edit")).context["form"]
    printed = download(Client(), document, "pdf")

    for words in ("200 m²", "10³ habitantes", "Artículo 1.", "Figura 1. Ruta de la consulta."):
        assert all(words in shown for shown in (page, editor.initial["text"], read_printed(printed))), words
    for piece in ("<strong>Artículo 1.</strong>", "<h4", 'role="doc-noteref"', f'<img src="{file.get_absolute_url()}"'):
        assert piece in page
    assert note in read_printed(printed)
    assert any(note in one.text for one in lines)
    assert b"/DCTDecode" in printed
    assert ask_for(Client(), file.get_absolute_url()) == 200
    assert json.loads(Client().get(draft.text_url).content)["pictures"] == {file.public_id: file.public_copy_id}
    office.post(document.address("edit"), editor.initial)
    assert working_lines(document) == lines
    for again in (data, *(download(Client(), document, shape) for shape in ("docx", "odt"))):
        look = upload(office, document, "bring_text", again)
        assert (look.context["changes"], look.context["form"].lines) == ([], lines)


def test_a_picture_comes_in_only_once_somebody_answers_for_it(document: Document, office: Client) -> None:
    look = upload(office, document, "bring_text", make_word(f"<w:p>{run('Texto.')}</w:p><w:p>{draw()}</w:p>"))
    assert "data:image/jpeg;base64,/9j/" in look.content.decode()

    again = agree(office, look, credit_1="Obras")

    assert set(again.context["form"].errors) == {"text_1", "consent", "checked"}
    assert (again.context["form"]["credit_1"].value(), working_lines(document)) == ("Obras", [])
    agree(office, again, omit_1="on")
    assert ([one.text for one in working_lines(document)], File.objects.filter(owner=document.urn).count()) == (
        ["Texto."],
        0,
    )


def test_a_damaged_picture_leaves_its_words_and_a_warning(document: Document, office: Client) -> None:
    look = upload(office, document, "bring_text", make_word(f"<w:p>{draw('Un plano')}</w:p>", picture=PLAN[:60]))

    assert (look.context["form"].lines, len(look.context["warnings"])) == ([Line("text", "Un plano")], 1)


def add_picture(office: Client, document: Document) -> File:
    sent = {f"picture-{name}": value for name, value in (SURE | {"text": "Un plano", "credit": "Obras"}).items()}
    sent |= office.get(document.address("edit")).context["form"].initial
    office.post(document.address("edit"), sent | {"picture": SimpleUploadedFile("plano.png", PLAN)})
    return File.objects.get(owner=document.urn)


@pytest.mark.postgres
def test_a_picture_is_public_only_while_a_draft_shows_it(world: SimpleNamespace, office: Client, at: datetime) -> None:
    document, by = worlds.issued(world, at), {"actor": world.coordination, "at": at}
    address = add_picture(office, document).get_absolute_url()
    assert (working_lines(document)[-1].text, ask_for(Client(), address)) == ("Un plano (Obras)", 404)
    assert address in office.get(document.address("working_copy")).content.decode()

    draft = actions.issue_draft(document=document, changes="Un plano.", **by)
    assert address in Client().get(document.address("paragraph", working_lines(document)[-1].anchor)).content.decode()
    actions.DRAFT_WORKFLOW.withdraw(item=draft, reason="Se publicó por error.", **by)

    assert ask_for(Client(), address) == 404


def test_a_picture_is_of_its_own_document_and_goes_with_it(
    world: SimpleNamespace, document: Document, office: Client, at: datetime
) -> None:
    name = add_picture(office, document).public_id

    with pytest.raises(Refused):
        worlds.written(world, at, f"![Ajena]({name})")
    with pytest.raises(Refused):
        worlds.rewrite(world, document, at, f"![]({name})")
    actions.WORKFLOW.delete(item=document, actor=world.coordination, at=at)

    assert not File.objects.filter(public_id=name).exists()


def test_plain_words_stay_plain_and_their_json_has_nothing_new(
    world: SimpleNamespace, document: Document, at: datetime
) -> None:
    lines = [Line("text", "Con *estrellas*, 2^3^ y [esto](https://example.org).")]
    actions.save_text(document=document, lines=lines, actor=world.coordination, at=at)
    draft = actions.issue_draft(document=document, actor=world.coordination, at=at)

    told = json.loads(queries.write_draft(draft)[0])

    assert (set(told["paragraphs"][0]), "pictures" in told) == ({"id", "style", "text"}, False)
    assert lines[0].text in Client().get(draft.get_absolute_url()).content.decode()
    assert read_marks(write_marks(lines)) == lines


@pytest.mark.parametrize(
    ("second", "shown", "fates"),
    [
        (RULE.replace("a todas", "**a** *todas*"), "otro formato", ["carried", "carried"]),
        (RULE.replace("seguridad", "salud"), "salud", ["carried", "edited"]),
        (RULE.replace("org/a", "org/nueva"), "nueva", ["carried", "carried"]),
    ],
    ids=["bold", "footnote", "address"],
)
def test_comments_keep_their_anchors_and_the_difference_tells(
    world: SimpleNamespace, at: datetime, second: str, shown: str, fates: list[str]
) -> None:
    document = worlds.in_review(world, at, RULE)
    anchor = working_lines(document)[0].anchor
    for quote in ("a todas por ley", "las de seguridad"):
        comment(document, at, quote, quote=quote)

    draft = worlds.reissue(world, document, at, second)

    notes = margins.read_margins(draft, list(queries.issued_drafts(document))).notes
    assert [(one.anchor, one.fate) for one in notes] == [(anchor, fate) for fate in fates]
    rows = Client().get(document.address("compare")).context["stretches"][0].rows
    assert (rows[0].change.kind, shown in rows[0].words) == ("changed", True)


def test_a_shape_is_a_change_when_two_people_save() -> None:
    seen, theirs, mine = read_marks("Uno\nY\nDos"), read_marks("**Uno**\nY\nDos"), read_marks(f"Uno\nY\n[Dos]({LAW})")

    assert merge_texts(take_fingerprints(seen), theirs, mine) == ([theirs[0], seen[1], mine[2]], [])
