"""A place's privacy notice: drafted from the register, frozen in versions, and short in each form."""

from __future__ import annotations

import json
import re
from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from lxml import html

from tequio.kit import personal
from tequio.kit.personal import PersonalData
from tequio.people.demo import TELLERS
from tequio.people.models import Jurisdiction
from tequio.people.privacy.actions import publish_notice
from tequio.people.privacy.models import PrivacyNotice
from tequio.people.privacy.slots import warn_of_notice

pytestmark = pytest.mark.django_db

STATED = {
    "controller": "Contraloría de Prueba",
    "address": "Calle Uno 1",
    "unit_address": "Calle Dos 2",
    "legal_basis": "Artículo 9 de la ley local",
}
PAGE, FORM, ASKING = "/nl/aviso-de-privacidad/", "/nl/aviso-de-privacidad/publicar/", "/nl/organizaciones/registrar/"
MISSING, CHANGED = "Falta el aviso de privacidad", "Cambiaron los datos que guarda el sitio"


def make_kind(code, **more):
    return PersonalData(code, code.title(), "Tuyos.", "Un correo.", f"Para {code}.", "Un año.", **more)


@pytest.fixture
def register(monkeypatch):
    kinds = [
        make_kind("cuentas", routes=["account_signup"]),
        make_kind("contactos", part="organisations", routes=["people:register_organisation"]),
        make_kind("salud", is_sensitive=True),
    ]
    monkeypatch.setattr(personal.registers, "_fillers", [lambda: kinds])
    return kinds


@pytest.fixture
def publish(world, at):
    def run(days=0, **stated):
        when = at + timedelta(days=days)
        return publish_notice(jurisdiction=world.jurisdiction, **STATED | stated, actor=world.coordination, at=when)

    return run


def read(client, url, path="//main"):
    (found,) = html.fromstring(client.get(url).text).xpath(path)
    return " ".join(found.text_content().split())


def read_short(client, url):
    return read(client, url, "//form[@method='post']/details[contains(@class, 'short-notice')]")


def test_the_whole_notice_holds_all_that_the_law_lists(world, register, client, client_of):
    sent = STATED | {"transfers": "A la universidad, para evaluar.", "exempt": ["cuentas"]}

    assert client_of(world.coordination).post(FORM, sent).url == PAGE

    said = read(client, PAGE)
    for words in (
        *STATED.values(),
        "Versión 1, publicada el",
        "Estos datos son sensibles: Salud.",
        "Para cuentas. Por ley, no requiere tu consentimiento.",
        "Para contactos. Requiere tu consentimiento.",
        "A la universidad, para evaluar.",
        "Para negarte",
        "derechos ARCO",
        "Cada cambio se publica en esta página",
    ):
        assert words in said


def test_a_version_keeps_its_words_when_the_register_changes(register, publish, client):
    first = publish()
    register[0] = replace(register[0], purpose="Para otra cosa.")

    assert "cambió lo que guarda de: Cuentas." in read(client, PAGE)
    assert "Para otra cosa" not in read(client, PAGE)

    publish(days=1, address="Calle Nueva 3")

    old, new = read(client, first.get_absolute_url()), read(client, PAGE)
    assert all(one in old and one not in new for one in ("Para cuentas.", "Calle Uno 1", "ya no está vigente"))
    assert all(one in new and one not in old for one in ("Para otra cosa.", "Calle Nueva 3"))
    assert client.get(f"{PAGE}3/").status_code == 404


def test_the_same_words_make_no_version_in_whichever_language_they_are_sent(world, register, publish, client_of):
    publish()

    assert client_of(world.coordination).post(FORM, STATED, headers={"Accept-Language": "en"}).status_code == 302
    assert PrivacyNotice.objects.count() == 1


def test_the_desk_says_while_it_is_missing_and_when_a_part_changed(world, register, publish, client_of):
    def read_desk(who=world.coordination):
        said = client_of(who).get(reverse("portal:desk")).text
        return [one for one in (MISSING, CHANGED) if one in said]

    assert (read_desk(), read_desk(world.liaison)) == ([MISSING], [])
    publish()
    assert read_desk() == []
    Jurisdiction.objects.update(unused_parts=["networks"])
    assert read_desk() == [], "that part keeps nothing"
    Jurisdiction.objects.update(unused_parts=["organisations"])
    assert read_desk() == [CHANGED]
    assert "Contactos" not in str(publish().sections)
    assert read_desk() == []


def test_the_warning_costs_the_desk_no_query(world, client_of):
    request = client_of(world.coordination).get(reverse("portal:desk")).wsgi_request

    with CaptureQueriesContext(connection) as asked:
        assert warn_of_notice(request)

    assert len(asked) == 0


def test_a_refused_form_that_is_shown_again_has_one_short_notice(world, client):
    url = reverse("people:my_data")
    sent = dict(re.findall(r'name="(sent_once)" value="([^"]+)"', client.get(url).text), email="no es un correo")

    kept = client.post(url, sent, headers={"Sec-Fetch-Mode": "navigate"})["Location"]

    assert client.get(kept).text.count("short-notice") == 1


def test_the_short_notice_says_what_is_known_before_and_after_publishing(register, publish, client):
    before, draft = read_short(client, ASKING), read(client, PAGE)
    publish()
    after = read_short(client, ASKING)

    assert all("aún no publica" in one and "Para contactos." in one for one in (before, draft))
    assert "ransferencias" not in before + draft, "only the place can say that there are none"
    assert all("Para contactos." in one and "Para negarte" in one and "cuentas" not in one for one in (before, after))
    assert all(one in after for one in ("Contraloría de Prueba", "Calle Uno 1", "No se hacen transferencias"))
    assert "Contraloría de Prueba (Calle Uno 1) Cuentas." in read_short(client, reverse("account_signup"))
    assert "short-notice" not in client.get("/nl/organizaciones/").text


def test_a_place_links_its_own_notice_and_still_names_who_answers(world, register, client, client_of):
    chief, own = client_of(world.coordination), {"own_url": "https://nl.example/aviso.pdf"}
    short = {"controller": "Contraloría", "address": "Calle Uno 1"}

    assert set(chief.post(FORM, own).context["form"].errors) == {"controller", "address"}
    assert set(chief.post(FORM, short).context["form"].errors) == {"unit_address", "legal_basis"}
    assert chief.post(FORM, short | {"own_url": "javascript:alert(1)"}).status_code == 422
    assert chief.post(FORM, STATED | {"exempt": ["salud"]}).status_code == 422
    assert chief.post(FORM, short | own).status_code == 302
    assert all(f'href="{own["own_url"]}"' in client.get(url).text for url in (PAGE, ASKING))
    assert chief.get(FORM).context["form"]["own_url"].value() == own["own_url"]


@pytest.mark.parametrize("name", ["mexico", "nuevo-leon"])
def test_the_notice_of_the_demo_is_marked_as_an_example(name, world, at, client, settings, pytestconfig):
    story = json.loads((pytestconfig.rootpath / f"demo/people/{name}.json").read_bytes())
    (told,) = (line[3] for line in story if line[2] == "privacy_notice")
    settings.IS_DEMO = True

    plan = SimpleNamespace(jurisdiction=world.jurisdiction)
    TELLERS["privacy_notice"](plan, told, {"actor": world.coordination, "at": at})

    assert "no lo emitió ninguna institución" in read(client, PAGE)
    assert "Institución de ejemplo" in read_short(client, ASKING)
