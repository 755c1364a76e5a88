"""Somebody with a telephone, no account and no SQL makes, understands and shares a chart."""

from __future__ import annotations

from datetime import datetime
from typing import Any

import pytest

from tequio.lab.tests import worlds
from tests.browser import NARROW, Look, Visit, axe, overflow

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True), pytest.mark.one_database]


def test_it_takes_nine_steps_and_no_typing(visit: Visit, live_server: Any, settings: Any, at: datetime) -> None:
    settings.BASE_URL = live_server.url
    version = worlds.publish_data(worlds.build(at), at)
    page = visit("/nl/laboratorio/", look=Look(NARROW))
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])

    page.click("a:text-is('Hacer una gráfica')")
    page.click("text=Reportes de fugas y baches")
    assert page.inner_text("h1") == "Suma de reportes por municipio"
    page.click("a:text-is('Cambiar la gráfica')")
    page.get_by_label("Por cada").select_option(label="Tema")
    page.click("text=Solo donde")
    page.get_by_label("Municipio", exact=True).select_option("Monterrey")
    page.click("button:text-is('Ver la gráfica')")
    page.click("a:text-is('Puntos')")
    page.get_by_label("Copiar: Liga a esta gráfica").click()

    assert "Fugas" in page.inner_text("figure > p")
    assert (overflow(page), axe(page)) == (0, [])
    friend = visit(page.evaluate("navigator.clipboard.readText()"), look=Look(NARROW), javascript=False)
    friend.click("text=Ver sus cifras en una tabla")
    assert friend.inner_text("h1") == "Suma de reportes por tema, donde municipio es «Monterrey»"
    assert ["Fugas", "270"] in map(str.split, friend.locator("figure tbody tr").all_inner_texts())
    friend.click(f"figure a:text-is('{version.dataset.title}')")
    friend.click("a:text-is('Hacer una gráfica')")
    assert friend.get_by_role("figure").get_by_role("img").first.is_visible()
