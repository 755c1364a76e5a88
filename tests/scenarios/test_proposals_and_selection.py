"""R061, R062, C18 · From a neighbour's proposal to a committee's ruling and a public answer.

On a narrow telephone without JavaScript, a neighbour sees that somebody proposed something like her idea and supports
it, then proposes her own and documents it from her private link. The coordination merges a paper that says the same, a
seat scores the dossier, and the ruling and the answer are public.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any
from urllib.parse import urljoin

import pytest
from django.conf import settings
from django.test import Client
from playwright.sync_api import Page

from tequio.consultations.tests import worlds_proposals as proposals
from tequio.kit import clock
from tequio.tracking.tests import worlds
from tests.browser import LOOKS, Visit, axe, overflow

pytestmark = pytest.mark.browser

MONDAY = datetime(2023, 6, 12, 15, 0, tzinfo=UTC)
IDEA = "Bancas con sombra en los parques"


@pytest.fixture
def world(live_server: Any) -> Iterator[SimpleNamespace]:
    """An open consultation with a committee, a proposal that four support, and one typed in from paper."""
    made = worlds.nuevo_leon(MONDAY)
    made.call = proposals.open_call(made, MONDAY)
    made.committee = proposals.seat(made, made.call, MONDAY)
    proposals.support(proposals.propose(made.call, MONDAY, "Sombra en los parques")[0], range(4), MONDAY)
    made.paper = proposals.type_in(made, made.call, MONDAY, title="Dónde sentarse")
    with clock.frozen(MONDAY):
        yield made


def test_a_neighbour_proposes_and_reads_what_came_of_it(world: SimpleNamespace, visit: Visit, live_server: Any) -> None:
    page = visit(world.call.get_absolute_url(), look=LOOKS[0], javascript=False)
    page.get_by_role("link", name="Proponer algo").click()
    page.fill("[name=que]", IDEA)
    page.press("[name=que]", "Enter")
    page.click("#alike a")
    assert "1 a 4" in page.inner_text("#support")
    press(page, "Apoyar esta propuesta")
    assert (page.inner_text("#support .figure-value"), overflow(page)) == ("5 a 9", 0)
    page.goto(f"{live_server.url}{world.call.address('propose')}?que={IDEA}")
    press(page, "Publicar la propuesta")
    link = page.url
    page.get_by_role("link", name="Documentarla para el comité").click()
    for name, words in proposals.STATEMENTS.items():
        page.get_by_label(name).fill(words)
    press(page, "Guardar")
    dossier = page.url

    work_on_it(world, visit("/nl/"), live_server.url, dossier)

    page.goto(link)
    assert "Se ponen en agosto." in page.inner_text("main")
    page.get_by_role("link", name="Ver tu propuesta y compartirla").click()
    assert world.lab.title in page.inner_text("main")
    assert "Dónde sentarse" in page.inner_text("main")
    page.get_by_role("link", name="El comité la seleccionó.").click()
    assert ("85.00" in page.inner_text("main"), overflow(page)) == (True, 0)


def work_on_it(world: SimpleNamespace, page: Page, site: str, dossier: str) -> None:
    """A seat scores; the coordination merges, answers and publishes the ruling."""
    sign_in(page, world.monitoring, dossier)
    page.select_option("[name=c1]", "5")
    page.select_option("[name=c2]", "2")
    press(page, "Guardar mis calificaciones")
    sign_in(page, world.coordination, site + world.paper.get_absolute_url())
    page.get_by_role("link", name="Unirla con otra propuesta").click()
    page.fill("[name=kept]", "3")
    press(page, "Unir las propuestas")
    page.get_by_role("link", name=IDEA).click()
    page.get_by_role("link", name="Responder la propuesta").click()
    page.check("[name=ruling][value=viable]")
    page.fill("[name=text]", "Se ponen en agosto.")
    page.select_option("[name=commitment]", world.lab.public_id)
    press(page, "Publicar la respuesta")
    proposals.close(world, world.call, MONDAY)
    page.goto(site + world.committee.get_absolute_url())
    page.get_by_role("link", name="Escribir el dictamen").click()
    page.fill("[name=reasons]", "Sirve a más personas.")
    press(page, "Publicar el dictamen")
    assert axe(page) == []


def press(page: Page, words: str) -> None:
    with page.expect_navigation():
        page.get_by_role("button", name=words, exact=True).click()


def sign_in(page: Page, actor: Any, url: str) -> None:
    client = Client()
    client.force_login(actor.user)
    name = settings.SESSION_COOKIE_NAME
    page.context.add_cookies([{"name": name, "value": client.cookies[name].value, "url": urljoin(url, "/")}])
    page.goto(url)
