"""A real browser without JavaScript: two clicks, Back, reload, and a session that ends while somebody types."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from pathlib import Path
from threading import Event
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.cache import cache
from django.db import connection
from django.test import Client

from tequio.files.models import File
from tequio.people.models import Invitation, Jurisdiction, Organisation
from tequio.people.tests import worlds
from tequio.people.tests.codes import make_code
from tequio.people.views import organisations
from tequio.sendings.tests.forms import IMAGE, REGISTER, REGISTRATION, logo
from tests.browser import Look, Visit
from tests.waiting import HANG

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
PASSWORD = "maguey-nube-telar-9"
SEND = "main form button[type=submit]"


@pytest.fixture
def world(transactional_db: None, at: datetime) -> SimpleNamespace:
    cache.clear()
    return worlds.nuevo_leon(at)


@pytest.fixture
def picture(tmp_path: Path) -> Path:
    path = tmp_path / "escudo.png"
    path.write_bytes(logo()["upload"].read())
    return path


def test_two_clicks_make_one_thing_and_back_asks_nothing(world: SimpleNamespace, visit: Visit, picture: Path) -> None:
    page = visit(REGISTER, javascript=False)
    page.fill("[name=name]", "Red de Vecinas")
    page.check("[name=scope] >> nth=0")
    page.fill("[name=topics]", "agua")
    page.fill("[name=contact_email]", "red@organizacion")
    page.click(SEND)
    assert "?envio=" in page.url
    assert page.input_value("[name=name]") == "Red de Vecinas"
    page.reload()
    assert page.input_value("[name=name]") == "Red de Vecinas"
    page.fill("[name=contact_email]", "red@organizacion.example")
    page.dblclick(SEND)
    page.wait_for_url("**/enviado/")
    assert Organisation.objects.count() == 1
    page.go_back()
    assert page.input_value("[name=name]") == "Red de Vecinas"
    page.go_back()
    assert page.url.endswith(REGISTER)

    person = Client()
    person.force_login(world.coordination.user)
    signed_in = {"sessionid": person.cookies["sessionid"].value}
    page = visit(IMAGE, javascript=False, cookies=signed_in)
    page.set_input_files("[name=upload]", picture)
    page.fill("[name=logo_alt]", "Escudo del estado")
    page.dblclick(SEND)
    page.wait_for_url("**/reglas/")
    assert File.objects.count() == 1

    page = visit("/nl/personas/invitar/", javascript=False, cookies=signed_in)
    page.select_option("[name=institution]", index=1)
    page.check("[name=role][value=liaison]")
    page.fill("[name=email]", "nueva@correo.example")
    page.dblclick(SEND)
    page.wait_for_url("**/personas/")
    assert Invitation.objects.count() == 1
    page.go_back()
    assert page.url.endswith("/invitar/")


def test_a_session_that_ends_costs_a_password_and_a_code(
    world: SimpleNamespace, visit: Visit, picture: Path, both_widths: Look, settings
) -> None:
    settings.MFA_TOTP_TOLERANCE = 1  # the half minute may end between making the code and sending it
    user = world.coordination.user
    user.set_password(PASSWORD)
    user.save()
    person = Client()
    person.force_login(user)
    signed_in = {"sessionid": person.cookies["sessionid"].value}
    page = visit(IMAGE, javascript=False, cookies=signed_in, look=both_widths)
    page.set_input_files("[name=upload]", picture)
    page.fill("[name=logo_alt]", "Escudo del estado")
    page.fill("[name=motto]", "Puertas abiertas")
    page.context.clear_cookies(name="sessionid")

    page.click(SEND)
    assert "Entra de nuevo para completar el envío" in page.inner_text("body")
    page.fill("[name=login]", user.email)
    page.fill("[name=password]", PASSWORD)
    page.click(f"{SEND} >> nth=0")
    page.fill("[name=code]", make_code(worlds.SECRET))
    page.click(f"{SEND} >> nth=0")

    assert page.url.endswith("/nl/reglas/")
    place = Jurisdiction.objects.get()
    assert place.motto == "Puertas abiertas"
    assert place.logo is not None
    assert place.logo.name == "escudo.png"


def test_what_is_corrected_while_the_first_is_worked_on_is_done_after_it(
    world: SimpleNamespace, visit: Visit, monkeypatch: pytest.MonkeyPatch
) -> None:
    register, has_begun, may_end = organisations.actions.register_organisation, Event(), Event()

    def work(**given: Any) -> Any:
        has_begun.set()
        may_end.wait(HANG)
        return register(**given)

    def send_first(name: str) -> None:
        try:
            Client().post(REGISTER, REGISTRATION | {"sent_once": name})
        finally:
            connection.close()

    monkeypatch.setattr(organisations.actions, "register_organisation", work)
    monkeypatch.setattr("tequio.sendings.storage.PATIENCE", 0)
    page = visit(REGISTER, javascript=False)
    page.fill("[name=name]", "Red de Vecinas del Agua")
    page.check("[name=scope] >> nth=0")
    page.fill("[name=topics]", "agua")
    page.fill("[name=contact_email]", "red@organizacion.example")
    # In memory SQLite waits for no lock, so they take turns: a routed request goes on only during a call to the page.
    page.route("**/*", lambda route: route.continue_())
    with ThreadPoolExecutor(1) as before:
        before.submit(send_first, page.input_value("main form [name=sent_once]"))
        try:
            assert has_begun.wait(HANG)
            page.click(SEND)
            assert "Estamos procesando tu formulario" in page.inner_text("main")
        finally:
            may_end.set()
    page.wait_for_url("**/enviado/")
    names = set(Organisation.objects.values_list("name", flat=True))
    assert names == {"Red de Vecinas", "Red de Vecinas del Agua"}


def test_back_and_save_again_asks_an_official_before_it_does_anything(world: SimpleNamespace, visit: Visit) -> None:
    person = Client()
    person.force_login(world.coordination.user)
    page = visit(REGISTER, javascript=False, cookies={"sessionid": person.cookies["sessionid"].value})
    page.fill("[name=name]", "Red de Vecinas")
    page.check("[name=scope] >> nth=0")
    page.fill("[name=topics]", "agua")
    page.fill("[name=contact_email]", "red@organizacion.example")
    page.click(SEND)
    page.go_back()

    page.click(SEND)
    page.reload()
    assert page.inner_text("h1") == "Ya habías enviado esto"
    assert Organisation.objects.count() == 1

    page.dblclick(SEND)
    page.wait_for_url("**/enviado/")
    assert Organisation.objects.count() == 2
