"""Every page belongs to an entry of the menu, every section is near, and nothing empty or refused is offered."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from lxml import html

from tequio.people.models import Jurisdiction
from tequio.web import navigation
from tequio.web.navigation import MAIN_ENTRIES, MenuEntry
from tests.contracts.test_pages import ROWS, asked
from tests.contracts.world import ROLES, user_of
from tests.house.sources import nobody

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

# Pages of a place that are no section: they serve all entries, or follow a form.
NO_ENTRY = {"buscar", "compartir", "tarjeta"}
NO_SECTION = NO_ENTRY | {"organizaciones/registrar/enviado", "organizaciones/enlace", "continuidad"}
EVERY_TOWN = "cobertura"  # has a row for each municipality, reached or not
# The routes of the lists that have no button, by why an official does not begin their rows.
NOT_BEGUN = {
    "the public sends them": "propuestas proyectos-del-nucleo postulaciones manifestaciones trabajos-del-laboratorio",
    "they come of a session": "acuerdos seguimiento-de-acuerdos votaciones asistencia",
    "they are a step of another thing, on its page": (
        "versiones-de-datos revisiones-de-datos encuentros/mesas recomendaciones dictamenes firmas vistos-buenos"
    ),
    "they show another list's rows": (
        "datos/atrasados inventario-por-institucion tasas-de-respuesta sin-respuesta sujetos-obligados replicas-locales"
    ),
    "there is one for each municipality": EVERY_TOWN,
    "they are read from other sites": (
        "observatorio/compromisos observatorio/replicas observatorio/cambios observatorio/datos"
    ),
}


def list_links(url: str, within: str = "") -> set[str]:
    """Return where a page leads a visitor."""
    answer = Client().get(url)
    assert answer.status_code == 200, url
    return set(html.fromstring(answer.content).xpath(f"{within}//a/@href"))


def list_pages(world: SimpleNamespace, role: str) -> set[str]:
    """Return the addresses of the place's pages that somebody may open."""
    paths = (asked(row, world)[0] for row in ROWS if row["method"] == "GET" and row[role] == "200")
    return {one for one in paths if one.startswith("/nl/") and one.endswith("/") and "/api/" not in one}


def test_every_page_of_a_place_belongs_to_an_entry(standing: SimpleNamespace) -> None:
    pages = list_pages(standing, "coordination") | list_pages(standing, "anonymous")
    outside = {one.split("/")[2] for one in pages if not navigation.find_entry(one, in_place=True)}

    assert len(pages) > 400
    nobody(f"no menu.py names {one}" for one in outside - NO_ENTRY)


def test_every_public_page_that_is_not_of_one_thing_is_a_section(standing: SimpleNamespace) -> None:
    place = standing.jurisdiction
    rows = (row for row in ROWS if (row["method"], row["anonymous"]) == ("GET", "200"))
    pages = {asked(row, standing)[0] for row in rows if row["arguments"] == "jurisdiction={jurisdiction.slug}"}
    known = {one.locate(place) for one in navigation.list_all_sections()} | {one.locate("nl") for one in MenuEntry}

    assert len(pages) > 100
    nobody(one for one in pages & list_pages(standing, "anonymous") - known if one[4:-1] not in NO_SECTION)


@pytest.mark.postgres
def test_a_section_that_holds_something_is_two_links_from_the_front_page(standing: SimpleNamespace) -> None:
    place, first = standing.jurisdiction, list_links("/nl/")
    entries = {one.locate("nl") for one in (*MAIN_ENTRIES, MenuEntry.VERIFICATION)}
    filled = {one.locate(place) for one in navigation.list_sections(place)}

    assert entries <= first
    assert len(filled) > 90
    nobody(filled - set().union(*map(list_links, entries)))


def test_no_entry_leads_to_a_page_that_is_missing(standing: SimpleNamespace) -> None:
    sections = {one.locate(standing.jurisdiction) for one in navigation.list_all_sections()}  # opened below
    entries = (one.locate("nl") for one in (*MAIN_ENTRIES, MenuEntry.VERIFICATION))
    links = set().union(*(list_links(one, "//main") for one in entries)) - sections
    ours = {one for one in links if one.startswith("/")}

    assert len(ours) > 20
    nobody(one for one in ours if Client().get(one, follow=True).status_code != 200)


def test_a_list_is_listed_if_and_only_if_it_has_rows(standing: SimpleNamespace) -> None:
    wrong = []
    for place in Jurisdiction.objects.all()[:3]:
        filled = navigation.list_sections(place)
        for section in navigation.list_sections(place, with_empty=True):
            answer = Client().get(section.locate(place))
            assert answer.status_code == 200, section.locate(place)
            if "lines" in answer.context and "listing" in answer.context and section.route != EVERY_TOWN:
                wrong += [section.locate(place)] * (bool(answer.context["lines"]) != (section in filled))
    nobody(wrong)


def test_a_new_place_lists_only_what_needs_no_content(standing: SimpleNamespace) -> None:
    Jurisdiction.objects.create(name="Villa Nueva", slug="villa", level="state", unused_parts=[])

    entries = (one.locate("villa") for one in MAIN_ENTRIES)
    listed = set().union(*(list_links(one, "//*[contains(@class, 'sections')]") for one in entries))

    assert {one.removeprefix("/villa/") for one in listed} == {
        "/datos/",
        "/diccionario/",
        "aviso-de-privacidad/",
        "datos-que-faltan/pedir/",
        "organizaciones/registrar/",
        "palabras/",
        "preguntas/",
        "quien-puede-que/",
        "reglas/",
        "requisitos-minimos/",
    }


@pytest.mark.parametrize("role", ROLES)
def test_the_desk_offers_only_what_opens(role: str, standing: SimpleNamespace, client: Client) -> None:
    if user := user_of(standing, role):
        client.force_login(user)

    desk = client.get("/escritorio/", follow=True)
    offered = html.fromstring(desk.content).xpath("//*[@id='tasks']//li/a/@href")

    assert (len(offered) > 40) == (role in ("coordination", "foreign"))
    assert len(offered) == len(set(offered))
    nobody(one for one in offered if client.get(one, follow=True).status_code != 200)


@pytest.mark.parametrize("role", ["liaison", "civil_society", "monitoring", "coordination"])
def test_the_menu_of_tasks_costs_no_query(role: str, standing: SimpleNamespace, django_assert_num_queries: Any) -> None:
    actor = getattr(standing, role)
    place = actor.office.institution.jurisdiction

    with django_assert_num_queries(0):
        assert navigation.group_tasks(actor, place, by_role=True)


def test_the_menu_of_tasks_stands_on_every_page_of_ones_own_place(standing: SimpleNamespace, client: Client) -> None:
    def list_tasks(url: str) -> list[str]:
        return html.fromstring(client.get(url).content).xpath("//*[@id='tasks']//li/a/@href")

    assert not list_tasks("/nl/")
    client.force_login(user_of(standing, "coordination"))
    offered = list_tasks("/escritorio/")
    assert offered
    nobody(one for one in ("/nl/", "/nl/sesiones/", "/nl/ajustes/", "/mi-cuenta/") if list_tasks(one) != offered)
    client.force_login(user_of(standing, "foreign"))
    assert not list_tasks("/nl/")
    assert 'href="/escritorio/"' in client.get("/nl/").text


def test_every_list_has_the_button_that_begins_its_thing(standing: SimpleNamespace, client: Client) -> None:
    client.force_login(user_of(standing, "coordination"))
    place, bare, lists = standing.jurisdiction, set(), 0
    for section in navigation.list_all_sections():
        answer = client.get(section.locate(place))
        if "listing" in answer.context:
            lists += 1
            if not html.fromstring(answer.content).xpath("//main//*[@class='buttons']/a[@class='btn']"):
                bare.add(section.route)

    assert lists > 70
    assert bare == {route for routes in NOT_BEGUN.values() for route in routes.split()}


@pytest.mark.parametrize(("role", "may"), [("liaison", True), ("other_liaison", False)])
def test_a_bodys_secretary_calls_a_session_from_the_desk_and_the_list(
    role: str, may: bool, standing: SimpleNamespace, client: Client
) -> None:
    client.force_login(user_of(standing, role))

    offered = ['href="/nl/sesiones/nueva/"' in client.get(one).text for one in ("/escritorio/", "/nl/sesiones/")]

    assert offered == [may, may]


def test_officials_also_find_the_empty_sections(standing: SimpleNamespace, client: Client) -> None:
    client.force_login(user_of(standing, "foreign"))
    slug = client.get("/escritorio/").context["place"].slug
    entry, section = f"/{slug}/participa/", f"/{slug}/prioridades/"

    assert section not in list_links(entry)
    assert f'href="{section}"' in client.get(entry).text


@pytest.mark.parametrize(
    ("page", "marked", "how"),
    [
        ("/nl/", "/nl/", "page"),
        ("/nl/planes/", "/nl/", "true"),
        ("/nl/talleres/", "/nl/participa/", "true"),
        ("/nl/laboratorio/graficas/", "/nl/datos-abiertos/", "true"),
        ("/nl/resultados/", "/nl/resultados/", "page"),
        ("/nl/actas/", "/nl/quien-decide/", "true"),
        ("/datos/catalogo/", "/inicio/datos-abiertos/", "true"),
        ("/inicio/participa/", "/inicio/participa/", "page"),
    ],
)
def test_a_page_marks_its_entry(page: str, marked: str, how: str, standing: SimpleNamespace) -> None:
    links = html.fromstring(Client().get(page).content).xpath("//nav[contains(@class, 'main')]//a")

    assert len(links) == 5
    assert [(one.get("href"), one.get("aria-current")) for one in links if one.get("aria-current")] == [(marked, how)]
