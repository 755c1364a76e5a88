"""On a telephone without JavaScript: support what others asked for, take it back, and ask."""

from __future__ import annotations

from datetime import datetime

import pytest
from playwright.sync_api import expect

from tequio.catalogue.inventory.models import Want
from tequio.catalogue.tests.worlds_inventory import want_data
from tequio.people.tests import worlds as places
from tests.browser import NARROW, Look, Visit

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_a_visitor_supports_takes_it_back_and_asks(transactional_db: None, at: datetime, visit: Visit) -> None:
    want_data(places.nuevo_leon(at), at, supports=2)
    page = visit("/nl/datos-que-faltan/pedir/", look=Look(NARROW), javascript=False)

    page.get_by_label("¿Qué datos necesitas?").fill("Visitantes por museo")
    page.get_by_role("button", name="Ver si ya existen").click()
    page.get_by_role("button", name="Yo también los necesito").click()
    expect(page.locator(".support")).to_contain_text("3 apoyos")
    page.get_by_role("button", name="Quitar mi apoyo").click()
    expect(page.locator(".support")).to_contain_text("2 apoyos")
    page.get_by_role("button", name="Enviar la petición").click()

    expect(page.locator("main")).to_contain_text("Visitantes por museo")
    assert Want.objects.count() == 2
