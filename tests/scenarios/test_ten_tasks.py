"""An official finds each of ten ordinary tasks within two clicks of the desk, on a telephone without JavaScript."""

from __future__ import annotations

from datetime import datetime
from typing import Any

import pytest
from django.test import Client

from tequio.forum.tests import worlds as forum
from tequio.tracking.tests import worlds
from tests.browser import LOOKS, NARROW, Visit, axe, overflow

pytestmark = pytest.mark.browser

# What the menu says, and the heading of the page where the work is done.
TASKS = {
    "Convocar una sesión": "Preparar una sesión",
    "Publicar datos": "Describir un conjunto de datos",
    "Dar un taller": "Registrar un taller",
    "Escribir un informe": "Escribir un informe",
    "Invitar a alguien": "Invitar a alguien",
    "Abrir o cerrar un periodo de reporte": "Periodos de reporte",
    "Reportar el avance de un paso": "Mis pasos",
    "Revisar evidencia": "Evidencia que espera tu revisión",
    "Convocar a una consulta": "Convocar a una consulta",
    "Redactar un oficio": "Redactar un oficio",
    "Cambiar el logotipo y la imagen": "Encabezado de las páginas",
}
MENU = "#tasks summary >> text=Quiero…"


@pytest.fixture
def cookies(live_server: Any, at: datetime) -> dict[str, str]:
    """Those of the coordination of a place with a public plan and a body."""
    world = worlds.nuevo_leon(at)
    forum.secretariat(world, at)
    client = Client()
    client.force_login(world.coordination.user)
    return {"sessionid": client.cookies["sessionid"].value}


def test_each_task_is_two_clicks_from_the_desk(cookies: dict[str, str], visit: Visit) -> None:
    narrow, reached = next(one for one in LOOKS if one.width == NARROW), {}
    for task in TASKS:
        page = visit("/escritorio/", look=narrow, cookies=cookies, javascript=False)
        page.click(MENU)
        page.locator("#tasks").get_by_role("link", name=task, exact=True).click()
        page.wait_for_url(lambda url: not url.endswith("/escritorio/"))
        reached[task] = page.inner_text("h1")

    assert reached == TASKS


def test_the_open_menu_is_for_all_eyes_and_fits_a_telephone(cookies: dict[str, str], visit: Visit) -> None:
    page = visit("/escritorio/", cookies=cookies)
    page.focus(MENU)
    page.keyboard.press("Enter")
    page.keyboard.press("Tab")

    assert page.inner_text(":focus") == "Reportar el avance de un paso"
    page.evaluate("document.querySelectorAll('#tasks details').forEach(one => { one.open = true })")
    assert axe(page) == []
    assert overflow(page) <= 0
    page.keyboard.press("Escape")
    assert (page.inner_text(":focus"), page.locator("#tasks ul:visible").count()) == ("Quiero…", 0)
