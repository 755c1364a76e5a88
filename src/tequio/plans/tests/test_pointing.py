"""A person shows how a document is written, by plain forms, and what she saw last is what is written."""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock

import pytest
from django.core.cache import caches
from django.test import Client
from django.urls import reverse

from tequio.kit.policy import Denied, Refused
from tequio.planreader import recognise
from tequio.planreader.prose.guide import Guide
from tequio.planreader.tests.test_official import write_plan
from tequio.plans import actions, queries
from tequio.plans.actions import documents
from tequio.plans.models import ImportedDocument
from tequio.plans.tests.published import LOOSE, STEPS, extract_plan, follow, mark, press, print_plan, read_page, upload

pytestmark = pytest.mark.slow
WATER, LIGHT, BUDGET = STEPS


@pytest.fixture(autouse=True)
def readings_kept(settings: Any) -> None:
    """Remember what was read, as a site does."""
    settings.CACHES = settings.CACHES | {"pages": {"BACKEND": "tequio.kit.cache.BoundedCache"}}


@pytest.fixture
def page(client: Client, new_place: SimpleNamespace, at: datetime) -> Any:
    """The page where the coordination points at a PDF that was read."""
    pdf = {"body": print_plan(), "name": "plan.pdf", "extracted": extract_plan()}
    kept = actions.keep_document(jurisdiction=new_place.jurisdiction, **pdf, actor=new_place.coordination, at=at)
    client.force_login(new_place.coordination.user)
    return client.get(reverse("plans:point", args=["nl", kept.public_id]))


def read_now() -> dict[str, list[str]]:
    drafts: Any = queries.read_document(ImportedDocument.objects.get()).drafts
    return {one.title.text: [step.text.text for step in one.milestones] for one in drafts}


def turn(client: Client, page: Any, words: str) -> Any:
    return press(client, page, "Ir", buscar=words)


@pytest.mark.postgres
def test_where_nothing_is_found_one_example_finds_the_rest(client: Client, new_place: SimpleNamespace) -> None:
    page = upload(client, new_place, LOOSE.encode(), "acuerdos.txt")
    assert "No se reconoció ningún compromiso" in read_page(page)

    page = mark(client, page, "AGUA CLARA", "Es el título de un compromiso")
    assert "Se reconocieron 2 compromisos." in read_page(page)
    press(client, follow(client, page, "Listo"), "Crear los borradores", plan=new_place.plan.pk)

    assert [one.title.capitalize() for one in new_place.plan.commitments.order_by("order")] == [WATER, LIGHT]


def test_she_shows_a_step_its_date_and_who_answers(client: Client, new_place: SimpleNamespace) -> None:
    text = "".join(
        f"# {title}\n\n*{office}*\n\n"
        + "".join(
            f"**{step}**\n\nQueda en {month} de 2031.\n\n"
            for step, month in zip(STEPS[title], ("marzo", "junio"), strict=True)
        )
        for title, office in ((WATER, "Dirección de Agua Potable"), (BUDGET, "Tesorería Municipal"))
    )
    upload(client, new_place, text.encode(), "plan.markdown")
    page = client.get(reverse("plans:point", args=["nl", ImportedDocument.objects.get().public_id]))

    page = mark(client, mark(client, page, WATER, "Es el título de un compromiso"), "Medir los pozos", "Es un paso")
    assert read_now() == {one: STEPS[one] for one in (WATER, BUDGET)}
    page = mark(client, mark(client, page, "Queda en marzo", "Es una fecha"), "Agua Potable", "Es quién responde")

    budget: Any = queries.read_document(ImportedDocument.objects.get()).drafts[1]
    assert [one.end.on.month for one in budget.milestones] == [3, 6]
    assert [one.institution.text for one in budget.parties] == ["Tesorería Municipal"]


def test_each_paragraph_says_what_it_became(page: Any) -> None:
    roles = {one.text: one.role for one in page.context["paragraphs"]}

    assert roles == {
        f"Compromiso 1. {WATER}": "title",
        "Responsable: Tesorería Municipal": "party",
        "Las vecinas lo pidieron en el taller número 1.": "",
        **dict.fromkeys(("Actividad", "Fecha de inicio", "Fecha de término"), ""),
        **dict.fromkeys(STEPS[WATER], "step"),
        **dict.fromkeys(("enero 2031", "marzo 2031", "junio 2031"), "date"),
    }


def test_turning_pages_reads_nothing_again_and_a_change_reads_once(
    client: Client, page: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    caches["pages"].clear()
    monkeypatch.setattr(recognise, "read", read := Mock(wraps=recognise.read))

    page = mark(client, turn(client, turn(client, page, "4"), "3"), LIGHT, "Quitar")

    assert "Se reconocieron 2 compromisos y 4 pasos. Antes: 3 y 7." in read_page(page)
    assert read.call_count == 2


def test_it_opens_at_the_first_commitment_and_leads_to_any_page_or_word(client: Client, page: Any) -> None:
    assert "Página 2 de 4" in read_page(page)
    assert "Página 3 de 4" in read_page(follow(client, page, "Página siguiente"))
    assert "Página 4 de 4" in read_page(follow(client, page, BUDGET))
    assert "Presentación" in read_page(turn(client, page, "1"))
    assert "0 párrafos dicen «2099»" in read_page(turn(client, page, "2099"))

    found = follow(client, turn(client, page, "BUZON abrir"), "página 3: Abrir el buzón")

    assert "checked" in found.text
    assert "Página 3 de 4" in read_page(found)


@pytest.mark.parametrize("query", ["pagina=0", "pagina=999", "pagina=²", "parrafo=9999999", "parrafo=-1", "buscar=0"])
def test_an_address_that_names_no_page_opens_one(client: Client, page: Any, query: str) -> None:
    assert " de 4" in read_page(client.get(f"{page.wsgi_request.path}?{query}"))


def test_she_joins_splits_and_drops_and_takes_each_back(client: Client, page: Any) -> None:
    page = mark(client, turn(client, page, "3"), "Abrir el buzón", "Unir al anterior")
    assert "3 compromisos y 6 pasos" in read_page(page)
    page = mark(client, page, "Reparar las apagadas", "Quitar")
    assert read_now()[LIGHT] == ["Contar las luminarias Abrir el buzón de reportes"]
    page = mark(client, turn(client, page, "4"), BUDGET, "Quitar")
    page = mark(client, turn(client, page, "2"), "Las vecinas lo pidieron", "Aquí empieza otro compromiso")
    assert list(read_now()) == [WATER, "Las vecinas lo pidieron en el taller número 1", LIGHT]

    page = press(client, page, "Deshacer")
    assert list(read_now()) == [WATER, LIGHT]
    assert "autofocus>" not in page.text.partition('id="told"')[2]
    page = press(client, page, "Deshacer todos y empezar de nuevo")

    assert 'id="told" role="status" tabindex="-1" autofocus>' in page.text
    assert read_now() == STEPS
    assert "guide" not in ImportedDocument.objects.get().account


def test_she_chooses_the_pages(client: Client, page: Any) -> None:
    assert "no puede ir antes" in read_page(press(client, page, "Leer estas páginas", first=4, last=3))

    page = press(client, page, "Leer estas páginas", first=3, last=4)
    assert list(read_now()) == [LIGHT, BUDGET]
    press(client, page, "Deshacer")

    assert read_now() == STEPS


def test_she_chooses_which_level_is_the_commitment(client: Client, new_place: SimpleNamespace) -> None:
    text = "".join(
        f"# Eje {n}. {axis}\n\n"
        + "".join(
            f"## Compromiso {n}.{m} {axis} {word}\n\nResponsable: Tesorería\n\n"
            for m, word in ((1, "hoy"), (2, "mañana"))
        )
        for n, axis in enumerate(("Agua", "Luz", "Parques"), start=1)
    )
    page = follow(client, upload(client, new_place, text.encode(), "plan.markdown"), "Corregir junto al documento")
    assert len(read_now()) == 6
    assert "3 títulos" in read_page(page)

    press(client, page, "Estos son los compromisos")

    assert [title.split()[-1] for title in read_now()] == ["Agua", "Luz", "Parques"]


@pytest.mark.postgres
def test_what_she_retypes_is_written(client: Client, page: Any, new_place: SimpleNamespace) -> None:
    page = press(client, mark(client, page, WATER, "Corregir"), "Guardar la corrección", text="Agua para todas")
    form = mark(client, page, "Medir los pozos", "Corregir")
    assert "Escribe una fecha" in read_page(press(client, form, "Guardar la corrección", end="pronto"))
    assert "anterior al inicio" in read_page(press(client, form, "Guardar la corrección", end="2030"))

    typed = {"text": "Aforar los pozos", "end": "15/05/2031", "party": "Dirección de Agua Potable"}
    page = press(client, form, "Guardar la corrección", **typed)
    press(client, follow(client, page, "Listo"), "Crear los borradores", plan=new_place.plan.pk)

    water = new_place.plan.commitments.get(title="Agua para todas")
    step = water.milestones.get(title="Aforar los pozos")
    assert (step.start, step.end) == (date(2031, 1, 1), date(2031, 5, 15))
    assert water.parties.filter(name="Dirección de Agua Potable").exists()


def test_an_official_form_is_corrected_too_and_keeps_its_fields(client: Client, new_place: SimpleNamespace) -> None:
    page = follow(client, upload(client, new_place, write_plan("form-21").encode(), "plan.txt"), "Corregir junto")
    title = queries.read_document(ImportedDocument.objects.get()).outline.entries[0].title
    page = press(client, press(client, page, "Corregir", paragraph=title), "Guardar la corrección", text="Agua clara")

    preview = follow(client, page, "Listo")
    press(client, preview, "Crear los borradores", plan=new_place.plan.pk)

    water = new_place.plan.commitments.get(title="Agua clara")
    assert (new_place.plan.commitments.count(), water.template.code) == (3, "form-21")
    assert "Villa Encina" in water.problem
    assert "Villa Encina" in read_page(preview)


def test_forms_show_their_fields_beside_a_block_that_is_none(client: Client, new_place: SimpleNamespace) -> None:
    page = follow(client, upload(client, new_place, write_plan("form-21").encode(), "plan.txt"), "Corregir junto")
    page = follow(client, turn(client, page, "Objetivo a largo plazo"), "Objetivo a largo plazo")

    page = mark(client, page, "Objetivo a largo plazo", "Aquí empieza otro compromiso")

    assert "4 compromisos" in read_page(page)
    assert "Villa Encina" in read_page(follow(client, page, "Listo"))


def test_a_national_sheet_counts_key_actions_and_offers_no_step(client: Client, new_place: SimpleNamespace) -> None:
    preview = upload(client, new_place, write_plan("national-sheet").encode(), "plan.txt")

    said = read_page(follow(client, preview, "Corregir junto"))

    assert "Acciones clave: 4" in said
    assert not [words for words in ("Pasos: 0", "Es un paso", "otro paso") if words in said]


def test_what_cannot_be_done_is_said_and_changes_nothing(client: Client, page: Any) -> None:
    assert "Primero elige un párrafo" in read_page(press(client, page, "Es un paso"))
    assert "Primero elige un párrafo" in read_page(press(client, page, "Es un paso", paragraph=9999))
    assert "Es el primero" in read_page(mark(client, page, WATER, "Unir al anterior"))
    assert "marcado como compromiso" in read_page(mark(client, page, "Las vecinas", "Quitar"))
    assert client.post(page.wsgi_request.path, {"undo": "__class__ 1"}).status_code == 422

    assert "guide" not in ImportedDocument.objects.get().account


@pytest.mark.parametrize(
    ("limit", "most", "words"),
    [("MOST_COMMITMENTS", 3, "Aquí empieza otro compromiso"), ("MOST_ROWS", 7, "Aquí empieza otro paso")],
)
def test_a_change_that_finds_too_much_is_refused_and_the_reading_stays(
    client: Client, page: Any, monkeypatch: pytest.MonkeyPatch, limit: str, most: int, words: str
) -> None:
    monkeypatch.setattr(documents, limit, most)

    assert "Lo leído se queda como estaba" in read_page(mark(client, page, "Las vecinas", words))
    assert read_now() == STEPS


def test_a_document_that_is_past_the_limit_by_itself_can_be_corrected(
    client: Client, page: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(documents, "MOST_COMMITMENTS", 1)

    page = mark(client, page, WATER, "Quitar")
    assert list(read_now()) == [LIGHT, BUDGET]
    press(client, page, "Deshacer")

    assert read_now() == STEPS


@pytest.mark.postgres
def test_a_page_that_shows_another_reading_confirms_nothing(
    client: Client, page: Any, new_place: SimpleNamespace, at: datetime
) -> None:
    preview, shown, by = (
        follow(client, page, "Listo"),
        ImportedDocument.objects.get(),
        {"actor": new_place.coordination, "at": at},
    )
    mark(client, page, WATER, "Quitar")

    with pytest.raises(Refused):
        actions.confirm_document(document=shown, plan=new_place.plan, **by)
    with pytest.raises(Refused):
        actions.change_guide(document=shown, guide=Guide(pages=(1, 2)), **by)
    again = press(client, preview, "Crear los borradores", plan=new_place.plan.pk)
    assert "cambió mientras tanto" in read_page(again)
    assert not new_place.plan.commitments.exists()

    press(client, again, "Crear los borradores")
    assert new_place.plan.commitments.count() == 2
    with pytest.raises(Denied):
        actions.change_guide(document=ImportedDocument.objects.get(), guide=Guide(), **by)


def test_the_picture_of_a_page_is_private(client: Client, page: Any, new_place: SimpleNamespace) -> None:
    picture = follow(client, page, "Abrir la imagen")
    assert picture.content.startswith(b"\x89PNG")
    assert picture.headers["Cache-Control"].startswith("private, max-age=")
    assert client.get(picture.wsgi_request.path.replace("pagina-2", "pagina-5")).status_code == 404

    client.force_login(new_place.liaison.user)

    assert client.get(picture.wsgi_request.path).status_code == 404
