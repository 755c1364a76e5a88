"""S10, steps 3 to 7 · The repository: its quality, what it lacks, its rules, and a dataset on its way out.

The citizen representative reviews a published dataset and lists data that are missing. The coordination adopts the
attributes, notes a need and writes the strategy. A liaison brings a list of scholarships with CURPs, which the opening
route stops; she brings a clean one, publishes it, says that it is disaggregated by sex and names it in her pledge.
Anybody, on a telephone without JavaScript, finds all that from the catalogue and takes the data as CSV, JSON and DCAT.
"""

from __future__ import annotations

import csv
import json
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from playwright.sync_api import Page

from tequio.agreements.tests import worlds as pledges
from tequio.catalogue.inventory.vocab import CHECKS
from tequio.catalogue.tests import worlds as datasets
from tequio.catalogue.tests.worlds_checking import make_curp, write_people
from tequio.jobs import worker
from tequio.kit import clock
from tests.browser import LOOKS, Visit, overflow
from tests.scenarios.places import found_place

pytestmark = [pytest.mark.browser, pytest.mark.usefixtures("nothing_counted")]

PLACE = "nl-s10-datos"
CATALOGUE = f"/{PLACE}/datos/"
TITLE, MISSING, ISSUE = "Becas de creación", "Asistencia a los museos", "Faltan las solicitudes de 2021."
CLEAN = """clave,disciplina,sexo,becas
01,Música,Mujer,14
01,Música,Hombre,11
02,"Danza, teatro y circo",Mujer,23
02,"Danza, teatro y circo",Hombre,9
"""


@pytest.fixture
def world(live_server: Any, at: datetime) -> SimpleNamespace:
    """A place with one dataset and the pledge of Culture, and the sessions of those who act."""
    made = found_place(PLACE, at)
    made.dataset, made.pledge, made.cookies = datasets.published(made, at), pledges.published(made, at), {}
    for who in ("civil_society", "coordination", "liaison"):
        client = Client()
        client.force_login(getattr(made, who).user)
        made.cookies[who] = {"sessionid": client.cookies["sessionid"].value}
    return made


@pytest.mark.soak
def test_a_repository_is_reviewed_and_a_dataset_is_opened_without_its_people(
    world: SimpleNamespace, at: datetime, visit: Visit, settings: Any, live_server: Any
) -> None:
    settings.BASE_URL = live_server.url
    with clock.frozen(at):
        map_the_quality(world, visit)
        set_the_rules(world, visit)
        page = visit(CATALOGUE, cookies=world.cookies["liaison"])
        describe(page)
        be_stopped(page, visit)
        publish_a_clean_file(page)
        set_the_flag(page)
        name_it_in_the_pledge(world, visit)
        anybody_reads_the_repository(world, visit)
        anybody_takes_the_data(world, visit)


def map_the_quality(world: SimpleNamespace, visit: Visit) -> None:
    """Step 3: is it complete, reliable and up to date, and what is not there at all."""
    page = visit(CATALOGUE, cookies=world.cookies["civil_society"])
    follow(page, world.dataset.title, "Revisiones de calidad", "Revisar la calidad")
    for name in CHECKS:
        page.check(f"[name={name}][value={'partly' if name == 'complete' else 'met'}]")
    page.fill("[name=complete_issue]", ISSUE)
    press(page, "Guardar", "Publicar")
    page = visit(CATALOGUE, cookies=world.cookies["civil_society"])
    follow(page, "Pide los datos que faltan")
    page.get_by_label("¿Qué datos necesitas?").fill(MISSING)
    press(page, "Ver si ya existen")
    page.select_option("[name=institution]", label="Secretaría de Cultura")
    press(page, "Enviar la petición")


def set_the_rules(world: SimpleNamespace, visit: Visit) -> None:
    """Steps 4 and 5: the attributes, a need and the strategy."""
    page = visit(CATALOGUE, cookies=world.cookies["coordination"])
    follow(page, "Cómo deben ser los datos abiertos")
    press(page, "Adoptarlos como borradores")
    follow(page, "Publicar los borradores")
    press(page, "Publicar")
    follow(page, "Necesidades de infraestructura", "Agregar una necesidad")
    fill(page, title="Sala con equipo", users="Vecinas sin computadora")
    page.select_option("[name=medium]", label="Física")
    page.select_option("[name=priority]", label="Alta")
    press(page, "Guardar", "Publicar")
    page = visit(CATALOGUE, cookies=world.cookies["coordination"])
    follow(page, "La estrategia para abrir los datos", "Escribir la estrategia")
    fill(page, scope="Todo el gobierno del estado.", participants="Las secretarías.", infrastructure="Un servidor.")
    press(page, "Guardar", "Publicar")


def describe(page: Page) -> None:
    """The liaison says what the dataset is; her list does not tell women from men yet."""
    follow(page, "Describir un conjunto de datos")
    fill(page, title=TITLE, description="Cuántas becas se dieron en cada disciplina.", unit="Unidad de Datos")
    page.select_option("[name=theme]", label="Educación, cultura y deporte")
    page.select_option("[name=frequency]", label="Cada tres meses")
    page.get_by_label("Sin desagregar por sexo").check()
    fill(page, sex_plan="Se pedirá la columna al área de becas.")
    press(page, "Guardar")


def be_stopped(page: Page, visit: Visit) -> None:
    """Step 6: a file with CURPs has no way out, and not even its report shows them."""
    bring(page, write_people())
    assert "12 celdas tienen una CURP" in read(page)
    assert not any(make_curp(number) in page.content() for number in range(12))
    assert page.get_by_role("button", name="Publicar esta versión").count() == 0
    follow(page, "Ruta de apertura")
    assert "Detenido" in page.locator("main li", has_text="Proteger los datos personales").inner_text()
    assert TITLE not in read(visit(CATALOGUE))


def publish_a_clean_file(page: Page) -> None:
    """Step 6: the counts take the place of the list."""
    bring(page, CLEAN)
    assert "El archivo está limpio" in read(page)
    press(page, "Publicar esta versión")
    assert "Sin desagregar por sexo" in read(page)


def set_the_flag(page: Page) -> None:
    """Step 7: what was published does tell women from men."""
    page.click("main a[href$='/corregir/'] >> nth=0")
    page.get_by_label("Desagregado por sexo").check()
    fill(page, reason="El archivo ya trae la columna sexo.")
    press(page, "Guardar")


def name_it_in_the_pledge(world: SimpleNamespace, visit: Visit) -> None:
    """The first practice of her institution's letter can be seen in the dataset."""
    page = visit(world.pledge.get_absolute_url(), cookies=world.cookies["liaison"])
    follow(page, "Informar cómo va")
    page.select_option("[name=progress]", label="Publicada")
    page.select_option("[name=dataset]", label=TITLE)
    press(page, "Guardar")


def anybody_reads_the_repository(world: SimpleNamespace, visit: Visit) -> None:
    """The review, the missing data and the rules are all reached from the catalogue."""
    page = visit(CATALOGUE, look=LOOKS[0], javascript=False)
    follow(page, world.dataset.title)
    assert "5 de 6" in read(page)
    follow(page, "Revisiones de calidad")
    assert ISSUE in read(page)
    for link, words in (
        ("Datos que pide la gente", MISSING),
        ("Qué hace falta para usar los datos", "Sala con equipo"),
        ("La estrategia para abrir los datos", "Todo el gobierno del estado."),
        ("Cómo deben ser los datos abiertos", "Legibles por máquinas"),
    ):
        page = visit(CATALOGUE, look=LOOKS[0], javascript=False)
        follow(page, link)
        assert words in read(page)
    assert "no ha publicado sus propios atributos" not in read(page)


def anybody_takes_the_data(world: SimpleNamespace, visit: Visit) -> None:
    """Its card has the badges, its files have the cells that were brought, and it and the pledge name each other."""
    page = visit(CATALOGUE, look=LOOKS[0], javascript=False)
    card = page.locator("main li", has_text=TITLE).inner_text()
    assert "Calidad buena" in card
    assert "Desagregado por sexo" in card
    follow(page, TITLE)
    assert overflow(page) == 0
    address, rows = page.url, list(csv.DictReader(CLEAN.splitlines()))
    assert list(csv.DictReader(download(page, "datos.csv").splitlines())) == rows
    assert json.loads(download(page, "datos.json")) == [row | {"becas": int(row["becas"])} for row in rows]
    page.click(f"main a[href^='{world.pledge.get_absolute_url()}']")
    page.locator("main tr", has_text=pledges.TITLES[0]).get_by_role("link").click()
    page.wait_for_url(address)
    page.click("text=Archivos para programas")
    with page.expect_response("**/dcat.jsonld") as answered:
        follow(page, "DCAT")
    dcat = answered.value.json()
    assert dcat["@type"] == "dcat:Dataset"
    assert "/v1/datos.csv" in json.dumps(dcat["dcat:distribution"])


def bring(page: Page, text: str) -> None:
    """Send a file, let the worker check it, and wait for the page to turn into its report by itself."""
    follow(page, "Subir un archivo")
    page.set_input_files("[name=file]", {"name": "becas.csv", "mimeType": "text/csv", "buffer": text.encode()})
    page.get_by_role("button", name="Subir y revisar").click()
    page.wait_for_url("**/archivos/*/")
    worker.drain()
    page.locator(".report").wait_for()
    page.wait_for_load_state()


def download(page: Page, name: str) -> str:
    """Click the link of a file, and return what the browser saved."""
    with page.expect_download() as taken:
        page.locator(f"main a[href$='/{name}']").first.click()
    return taken.value.path().read_text(encoding="utf-8-sig")


def follow(page: Page, *links: str) -> None:
    """Click one link after another, by their words."""
    for words in links:
        page.click(f"main >> role=link[name=/^{words}/] >> nth=0")


def press(page: Page, *buttons: str) -> None:
    """Press one button after another; no form may come back with an error."""
    for words in buttons:
        page.click(f"main >> role=button[name=/^{words}/]")
        assert page.locator(".error-summary").all_inner_texts() == []


def fill(page: Page, **values: str) -> None:
    """Type into fields, by their names."""
    for name, value in values.items():
        page.fill(f"main [name={name}]", value)


def read(page: Page) -> str:
    """Return what a page says."""
    return page.locator("main").inner_text()
