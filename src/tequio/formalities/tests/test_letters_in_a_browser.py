"""In a browser, an office…"""

from __future__ import annotations

from datetime import datetime

import pytest
from django.test import Client
from playwright.sync_api import expect

from tequio.formalities.correspondence.models import Folio
from tequio.people.tests import worlds as people
from tests.browser import Visit, axe, overflow

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_sets_up_its_folios_and_issues_a_letter_once(at: datetime, client: Client, visit: Visit) -> None:
    client.force_login(people.nuevo_leon(at).liaison.user)
    page = visit("/nl/oficios/plantillas/", cookies={name: one.value for name, one in client.cookies.items()})

    page.get_by_role("link", name="Agregar una unidad").first.click()
    page.get_by_label("Nombre de la unidad").fill("Dirección de Datos")
    page.get_by_label("Cómo se escriben sus folios").fill("SC/DD/{folio}/{año}")
    page.get_by_label("Primer folio").fill("118")
    page.get_by_role("button", name="Guardar").click()
    page.click("text=Designación de suplente")
    for field in page.locator("[name^=fill_]").all():
        field.fill("el Comité")
    page.click("text=Ver el borrador")
    expect(page.locator(".official-letter")).to_contain_text("Integrantes del Comité")
    expect(page.locator("main")).not_to_contain_text("Enviado")
    assert (axe(page), overflow(page)) == ([], 0)
    page.get_by_role("button", name="Emitirlo con su folio").dblclick()

    expect(page.locator(".official-letter")).to_contain_text("SC/DD/118/")
    assert [one.number for one in Folio.objects.all()] == [118]
