"""Plain language in pages: its own page, and every box of prose."""

from __future__ import annotations

from typing import Any

import pytest
from django import forms
from django.contrib.auth import get_user_model
from django.db import connection
from django.template.loader import render_to_string
from django.test import Client
from django.test.utils import CaptureQueriesContext
from lxml import html

from tequio.plain.ourselves import measure_messages
from tequio.plain.sentences import DATA
from tequio.web.clarity import Readability, offer_checks
from tequio.web.fields import list_box
from tequio.web.views import clarity
from tests.browser import LOOKS, Visit, axe, overflow

pytestmark = pytest.mark.urls("tequio.web.tests.urls")

PAGE, FIELD = "/lenguaje-claro/", "/lenguaje-claro/campo/"
HARD = "El plan fue aprobado <b>a fin</b> " + "para que la gente " * 7 + "pueda coadyuvar"


class Mixed(forms.Form):
    why = forms.CharField(label='¿Por "qué" & <cómo>?', widget=forms.Textarea)
    title = forms.CharField()
    names = forms.CharField(widget=list_box(3))
    shut = forms.CharField(widget=forms.Textarea, disabled=True)


def draw_form(more: str = "") -> Any:
    fields = render_to_string("components/form.html", {"form": Mixed(prefix="row")})
    return html.fromstring(offer_checks(f"<main><form></form><form>{fields}{more}<button>Go</button></form></main>"))


def test_marks_nest_and_what_was_written_stays_text() -> None:
    marked = html.fromstring(f"<div>{Readability(HARD).marked}</div>")

    assert [one.text for one in marked.xpath("span[@class='is-long']/mark")] == ["fue aprobado", "coadyuvar"]
    assert len(marked.xpath("//small")) == 3
    assert marked.xpath("span")[0].xpath("text()")[2].startswith(" <b>a fin</b> ")


@pytest.mark.slow
@pytest.mark.django_db
def test_anybody_has_a_text_marked_and_nothing_is_kept(client: Client, site: str) -> None:
    empty = html.fromstring(client.get(PAGE).text)
    sent = dict(empty.xpath("//main//form")[0].form_values()) | {"text": HARD}

    with CaptureQueriesContext(connection) as asked:
        answer = client.post(PAGE, sent, headers={"Sec-Fetch-Mode": "navigate"})

    found = html.fromstring(answer.text)
    assert f"{measure_messages()[1].inflesz.value} de 100" in empty.get_element_by_id("este-sitio").text_content()
    assert (answer.status_code, answer["Cache-Control"]) == (200, "private, no-store")
    assert "Más claro: ayudar, colaborar." in found.xpath("//small[@class='advice']/text()")
    assert found.xpath("//textarea")[0].value.strip() == HARD
    assert [one["sql"] for one in asked if not one["sql"].startswith("SELECT")] == []


@pytest.mark.slow
@pytest.mark.django_db
@pytest.mark.parametrize("sent", [{}, {"text": " \0"}, {"prose_fields": "a=A&%%&=", "a": ""}])
def test_no_text_is_asked_for(client: Client, site: str, sent: dict[str, str]) -> None:
    assert client.post(PAGE, sent).status_code == 422


@pytest.mark.django_db
def test_too_much_is_refused_and_stays_in_its_box(client: Client, site: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(clarity, "MOST_LONG", 1)
    huge, long = "a" * (clarity.MOST_CHARACTERS + 1), "a" * (clarity.LONG + 1)

    refused, first, second, short = (client.post(PAGE, {"text": one}) for one in (huge, long, long, HARD))

    assert [one.status_code for one in (refused, first, second, short)] == [422, 200, 422, 200]
    assert "Tiene 100,001 caracteres" in refused.text
    assert huge in refused.text
    assert "prose_fields" not in refused.text
    assert client.post(FIELD, {"text": huge}).json()["line"] == "Claridad: sin revisar"
    client.force_login(get_user_model().objects.create_user(email="ana@example.org"))
    assert client.post(FIELD, {"text": long}).json()["line"] == "Sin sugerencias"


@pytest.mark.django_db
def test_only_prose_is_checked_by_a_button_after_the_form_s_own(client: Client, site: str) -> None:
    own, check = draw_form().xpath("//button")
    sent = {check.get("name"): check.get("value"), "row-why": HARD, "row-names": "Secreto"}

    answer = client.post(check.get("formaction"), sent)

    assert own.text == "Go"
    assert draw_form().xpath("//@data-prose") == ["row-why"]
    assert html.fromstring(answer.text).xpath("//h3/text()")[0] == '¿Por "qué" & <cómo>?'
    assert "Secreto" not in answer.text
    assert not draw_form('<input type="password">').xpath("//noscript")


@pytest.mark.browser
def test_a_box_says_how_clear_it_is_with_and_without_javascript(visit: Visit, site: str) -> None:
    page = visit("/componentes/", look=LOOKS[0])
    place = page.locator("[data-prose=problem]")
    page.fill("#id_problem", "Muy corto.")
    assert place.inner_html() == ""

    page.fill("#id_problem", HARD)
    height = place.bounding_box()["height"]
    place.locator("[aria-live]", has_text="3 sugerencias").wait_for(state="attached")

    assert place.bounding_box()["height"] == height  # nothing moves under a finger
    assert page.evaluate("document.activeElement.id") == "id_problem"
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")
    place.locator("mark", has_text="coadyuvar").wait_for()
    assert overflow(page) <= 0

    page = visit("/componentes/", javascript=False)
    page.fill("#id_problem", HARD)
    with page.context.expect_page() as opened:
        page.click("form:has(#id_problem) [name=prose_fields]")

    opened.value.locator("mark", has_text="fue aprobado").wait_for()
    assert page.input_value("#id_problem") == HARD

    page = visit(PAGE)
    page.fill("#id_text", f"{HARD}. La cocreación.")
    page.click("main [type=submit]")
    assert page.locator("main mark").count() == 3
    assert axe(page) == []
    assert overflow(page) <= 0


def test_advice_stands_after_the_comma_of_its_word() -> None:
    assert '>coadyuvar</mark>, <small class="advice">' in Readability("Vamos a coadyuvar, y ya.").marked


@pytest.mark.django_db
def test_the_glossary_lists_all_that_the_check_marks_and_finds_a_word_without_its_accents(site: str) -> None:
    def read(asked: str = "") -> list[str]:
        return list(html.fromstring(Client().get(f"{PAGE}glosario/", {"q": asked}).text).xpath("//main//dt/text()"))

    listed = read()
    assert len(listed) == len((DATA / "jargon.csv").read_text(encoding="utf-8").splitlines()) - 1
    assert [words for words in listed if set(words) & set("*+~|") or not Readability(words).marks] == []
    assert (read("QUORUM"), read("erog"), read("\0<zzz>")) == (["quórum"], ["erogación", "erogar"], [])
