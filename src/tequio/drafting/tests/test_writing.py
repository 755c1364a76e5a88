"""Beginning a document, writing it with others, and issuing its drafts."""

from __future__ import annotations

import html
import json
from datetime import datetime
from hashlib import sha256
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.contributions import queries as contributed
from tequio.drafting import actions, policies, queries, slots
from tequio.drafting.marks import read_marks, write_marks
from tequio.drafting.models import Document, Paragraph
from tequio.drafting.tests import worlds
from tequio.drafting.vocab import LONGEST_PARAGRAPH, MOST_PARAGRAPHS, Line
from tequio.kit.policy import Denied, Refused
from tequio.people import actions as people
from tequio.people.tests import worlds as places
from tequio.record import queries as record

pytestmark = pytest.mark.django_db
FIRST = "Esta guía ayuda a publicar información útil antes de que alguien la pida."


@pytest.fixture
def world(at: datetime) -> SimpleNamespace:
    return places.nuevo_leon(at)


def copy_of(document: Document) -> list[Line]:
    return queries.lines_of(queries.working_copy(document))


def open_form(client: Client, url: str) -> dict[str, Any]:
    """Return what a browser would send of a form as it came."""
    return fields_of(client.get(url))


def fields_of(answer: Any) -> dict[str, Any]:
    return {one.name: one.value() for one in answer.context["form"] if one.value() is not None}


@pytest.mark.postgres
def test_a_document_is_begun_written_and_issued_by_its_pages(world: SimpleNamespace, client: Client) -> None:
    client.force_login(world.coordination.user)
    said = {"title": " Guía  de datos ", "kind": "guide", "authors": [world.institutions.culture.pk]}
    said |= {"aliases": "Cuaderno\r\n\r\ncuaderno\r\nGUIA DE DATOS", "isbn": "ISBN 978-0-306-40615-7"}
    bench = client.post("/nl/documentos/nuevo/", said | {"print_run": "1,500"})["Location"]
    document = Document.objects.get()
    assert (document.title, document.aliases) == ("Guía de datos", ["Cuaderno"])
    assert (document.isbn, document.print_run) == ("9780306406157", 1500)

    client.force_login(world.liaison.user)
    edit = client.get(bench).context["standing"].advice.button.url
    assert client.post(edit, open_form(client, edit) | {"text": worlds.TEXT})["Location"] == bench
    assert Client().get("/nl/documentos/").context["lines"] == []
    issue = client.get(bench).context["standing"].advice.button.url
    client.post(issue, open_form(client, issue))

    assert "Guía de datos" in Client().get("/nl/documentos/?text=cuaderno").text
    assert write_marks(queries.lines_of(queries.newest_draft(document))) == worlds.TEXT


@pytest.mark.parametrize(("isbn", "is_taken"), [("0-8044-2957-x", True), ("978-0-306-40615-8", False), ("12", False)])
def test_an_isbn_is_held_to_its_check_digit(world: SimpleNamespace, at: datetime, isbn: str, is_taken: bool) -> None:
    if is_taken:
        assert worlds.begun(world, at, isbn=isbn).isbn == "080442957X"
    else:
        with pytest.raises(Refused) as refusal:
            worlds.begun(world, at, isbn=isbn)
        assert refusal.value.field == "isbn"


@pytest.mark.postgres
def test_a_document_without_a_draft_is_private_and_can_be_deleted(world: SimpleNamespace, at: datetime) -> None:
    document = worlds.written(world, at)
    readers = (world.coordination, world.liaison, world.other_liaison, world.citizen, places.mexico(at).coordination)

    assert [queries.documents_for(one).exists() for one in readers] == [True, True, False, False, False]
    assert [policies.is_author(one, document) for one in readers] == [True, True, False, False, False]
    assert [one.url for one in slots.list_duties(world.liaison, at)] == [document.address("workbench")]
    assert not record.resolve([document.urn])
    assert not record.entries_of(document.urn)
    assert not list(queries.findable_documents().read([document.urn]))
    actions.WORKFLOW.delete(item=document, actor=world.coordination, at=at)
    assert not Paragraph.objects.exists()
    with pytest.raises(Denied):
        actions.WORKFLOW.delete(item=worlds.issued(world, at), actor=world.coordination, at=at)


@pytest.mark.postgres
def test_the_authors_answer_for_it_also_after_a_merger(world: SimpleNamespace, at: datetime) -> None:
    bodies, by = world.institutions, {"actor": world.coordination, "at": at}
    unit = people.add_institution(jurisdiction=world.jurisdiction, name="Unidad de Guías", sector="government", **by)
    document = worlds.issued(world, at, authors=[unit])
    assert not policies.can_write(world.other_liaison, document)

    people.merge_institutions(kept=bodies.participation, merged=unit, **by)

    assert policies.can_write(world.other_liaison, worlds.again(document))
    assert list(queries.authored_documents(world.other_liaison)) == [document]
    assert contributed.answering_institutions([document.urn]) == {document.urn: {bodies.participation.pk}}


@pytest.mark.postgres
def test_paragraphs_keep_their_anchors_also_when_cut_and_pasted_back(world: SimpleNamespace, at: datetime) -> None:
    document = worlds.issued(world, at)
    before = copy_of(document)

    worlds.rewrite(world, document, at, worlds.SECOND.replace(FIRST, "") + "\nUna idea pasajera.")
    worlds.rewrite(world, document, at, worlds.SECOND)

    assert [one.anchor for one in copy_of(document)] == [one.anchor for one in before]
    assert document.paragraphs.count() == len(before)
    assert queries.lines_of(queries.newest_draft(document)) == before
    assert worlds.rewrite(world, document, at, worlds.SECOND).revision == document.revision + 2


def test_the_anchor_of_another_document_is_not_taken(world: SimpleNamespace, at: datetime) -> None:
    foreign, document = copy_of(worlds.written(world, at)), worlds.begun(world, at)

    actions.save_text(document=document, lines=foreign, actor=world.liaison, at=at)

    assert not {one.anchor for one in copy_of(document)} & {one.anchor for one in foreign}


def test_two_who_save_at_once_lose_nothing(world: SimpleNamespace, at: datetime, client: Client) -> None:
    document = worlds.written(world, at)
    client.force_login(world.liaison.user)
    opened = open_form(client, url := document.address("edit"))
    worlds.rewrite(world, document, at, worlds.SECOND)

    assert client.post(url, opened | {"text": worlds.TEXT + "\n\nFin."}).status_code == 302
    assert write_marks(copy_of(document)) == worlds.SECOND + "\n\nFin."

    clash = client.post(url, opened | {"text": worlds.TEXT.replace("elige un tema", "escoge <b>un</b> tema")})
    both = fields_of(clash)
    assert clash.status_code == 422
    assert "<b>" not in clash.text
    assert all(words in html.unescape(clash.text) for words in ("escoge <b>un</b> tema", "un tema cada año", "Fin."))
    assert write_marks(copy_of(document)) == worlds.SECOND + "\n\nFin."
    assert client.post(url, both).status_code == 302
    assert write_marks(copy_of(document)) == both["text"]
    with pytest.raises(Refused):
        actions.save_text(document=document, lines=[], revision=document.revision, actor=world.liaison, at=at)


def test_one_paragraph_is_edited_while_another_changes(world: SimpleNamespace, at: datetime, client: Client) -> None:
    document = worlds.issued(world, at)
    anchor = copy_of(document)[1].anchor
    client.force_login(world.liaison.user)
    opened = open_form(client, url := document.address("edit_paragraph", anchor))
    worlds.rewrite(world, document, at, worlds.SECOND)

    back = client.post(url, opened | {"text": "Otras palabras.\n- Y más"})["Location"]

    assert copy_of(document)[1] == Line("text", "Otras palabras.", anchor)
    assert copy_of(document)[2].style == "item"
    assert "cada año" in copy_of(document)[3].text
    assert [is_changed for _line, _cells, is_changed in client.get(back).context["rows"]].count(True) == 3
    client.post(url, open_form(client, url) | {"text": ""})
    late = client.post(url, opened | {"text": "Llegué tarde."})
    assert (late.status_code, "Llegué tarde." in late.text, client.get(url).status_code) == (422, True, 404)


@pytest.mark.parametrize("text", ["a\n" * (MOST_PARAGRAPHS + 1), "a" * (LONGEST_PARAGRAPH + 1)], ids=["many", "long"])
def test_too_much_is_refused_and_stays_typed(world: SimpleNamespace, at: datetime, client: Client, text: str) -> None:
    document = worlds.begun(world, at)
    client.force_login(world.liaison.user)

    answer = client.post(document.address("edit"), {"text": text})

    assert (answer.status_code, text in answer.text, copy_of(document)) == (422, True, [])


def test_changes_are_discarded_only_once_they_were_seen(world: SimpleNamespace, at: datetime, client: Client) -> None:
    document = worlds.issued(world, at)
    before = copy_of(document)
    client.force_login(world.liaison.user)
    opened = open_form(client, url := document.address("discard"))
    worlds.rewrite(world, document, at, "Otro texto.")

    told = client.post(url, opened)
    assert (told.status_code, len(copy_of(document))) == (422, 1)
    client.post(url, fields_of(told))
    assert copy_of(document) == before


@pytest.mark.postgres
def test_a_draft_is_frozen_and_cited_by_its_hash(world: SimpleNamespace, at: datetime, client: Client) -> None:
    document = worlds.issued(world, at)
    first = queries.newest_draft(document)
    worlds.reissue(world, document, at)
    worlds.rewrite(world, document, at, "Todavía secreto.")
    values = {"title": "Otro título"}
    actions.change_details(document=document, values=values, reason="Errata.", actor=world.coordination, at=at)

    issued, _second, corrected = (
        json.loads(bytes(one.entry))["data"] for one in record.entries_of(document.urn).order_by("seq")
    )
    assert first
    assert sha256(client.get(first.text_url).content).hexdigest() == issued["text"] == first.sha256
    assert sha256(client.get(document.details_url).content).hexdigest() == corrected["details"]
    assert client.get(document.address("draft_json", 3)).status_code == 404
    assert [
        one["number"] for one in sorted(client.get("/api/v1/drafts").json()["items"], key=lambda one: one["number"])
    ] == [1, 2]
    [found] = queries.findable_documents().read([document.urn])
    assert "cada año" in found.text
    assert "secreto" not in found.text


def test_a_draft_needs_a_text_a_change_and_its_change_log(world: SimpleNamespace, at: datetime) -> None:
    changed = worlds.rewrite(world, worlds.issued(world, at), at)

    for document, field in ((worlds.begun(world, at), None), (worlds.issued(world, at), None), (changed, "changes")):
        with pytest.raises(Refused) as refusal:
            actions.issue_draft(document=document, changes=" ", actor=world.liaison, at=at)
        assert refusal.value.field == field


def test_the_drafts_are_listed_with_change_log_and_ease(world: SimpleNamespace, at: datetime, client: Client) -> None:
    document = worlds.issued(world, at)
    client.get(url := document.address("drafts"))
    with CaptureQueriesContext(connection) as one:
        client.get(url)
    cost = len(one)
    worlds.reissue(world, document, at, "La implementación interinstitucional requiere sistematización " * 8)

    with CaptureQueriesContext(connection) as two:
        page = client.get(url)

    assert len(two) == cost
    assert [row["score"].grade for row in page.context["rows"]] == ["very hard", "fairly easy"]
    assert "Se atendió lo dicho." in page.text
    assert f"{document.address('compare')}?desde=1&amp;a=2" in page.text


def test_public_details_are_corrected_with_a_reason(world: SimpleNamespace, at: datetime, client: Client) -> None:
    document = worlds.issued(world, at)
    client.force_login(world.coordination.user)
    opened = open_form(client, url := document.address("details"))

    assert client.post(url, opened | {"title": "Otra"}).status_code == 422
    assert client.post(url, opened | {"title": "Otra", "reason": "Errata."}).status_code == 302
    assert client.post(url, opened | {"summary": "Sin ver lo nuevo.", "reason": "Más."}).status_code == 422
    assert (worlds.again(document).title, worlds.again(document).reason) == ("Otra", "Errata.")


def test_the_same_text_with_other_spaces_changes_nothing(world: SimpleNamespace, at: datetime) -> None:
    document = worlds.written(world, at)
    lines = read_marks(worlds.TEXT.replace(" ", "  ").replace("\n", "\r\n\r\n"))

    assert actions.save_text(document=document, lines=lines, actor=world.liaison, at=at).revision == document.revision
