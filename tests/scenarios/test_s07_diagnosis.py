"""S07 · The diagnosis of proactive transparency, without JavaScript.

The group opens a diagnosis of the first half of 2023 with four sources. Two comptrollers activate its form, and
the coordination notes the letter of the third. 96 of 97 institutions answer: one by the link in its mail, twice; one on
paper; the rest by the action behind their links. Topics are grouped, and anybody reads the three reasons.
Crossed with a consultation and with requests, a topic becomes a candidate practice that a pledge takes up.
"""

from __future__ import annotations

import re
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.core import mail
from django.test import Client

from tequio.agreements.tests import worlds as pledges
from tequio.diagnostics import queries
from tequio.diagnostics.models import Area
from tequio.diagnostics.tests import worlds, worlds_briefs, worlds_requests
from tequio.jobs import worker
from tequio.kit import clock
from tests.browser import LOOKS, Visit, axe, overflow
from tests.scenarios.places import found_place

pytestmark = [pytest.mark.browser, pytest.mark.usefixtures("nothing_counted")]

PLACE = "nl-s07"
SOURCES = ("Métrica de Gobierno Abierto", "Alcalde, ¿Cómo Vamos?", "Gobierno eficaz", "Nuevo León Proactivo")
AREAS = {"Gobierno del Estado": ("culture", 58), "Monterrey": ("participation", 24), "San Pedro": ("monitoring", 15)}


@pytest.mark.soak
def test_three_comptrollers_ask_and_96_institutions_answer(
    live_server: Any, at: datetime, visit: Visit, settings: Any
) -> None:
    settings.BASE_URL = live_server.url
    world = found_place(PLACE, at)
    with clock.frozen(at):
        desk = visit(f"/{PLACE}/diagnosticos/", javascript=False, cookies=sign_in(world.coordination))
        open_it(world, desk)
        comptroller = activate_it(world, visit, desk)
        answer_it(visit, comptroller, at)
        publish_it(desk)
        read_it(visit, desk.url)
        cross_it(world, visit, desk, at)


def sign_in(officer: Any) -> dict[str, str]:
    """Return the cookies of somebody's browser."""
    client = Client()
    client.force_login(officer.user)
    return {"sessionid": client.cookies["sessionid"].value}


def follow(page: Any, words: str) -> None:
    """Follow the first link of the page that says some words."""
    page.set_default_timeout(20000)
    page.locator("main a", has_text=words).first.click()


def send(page: Any, **typed: str) -> None:
    """Fill in the form of a page and send it; nothing is refused."""
    for name, value in typed.items():
        page.fill(f"main [name={name}]", value)
    page.locator("main form[method=post] button[type=submit]").first.click()
    assert page.locator(".error-summary").all_text_contents() == []


def open_it(world: SimpleNamespace, page: Any) -> None:
    """Step 1: its theoretical part with four sources, and whom its form asks."""
    follow(page, "Empezar un diagnóstico")
    days = {"starts_on": "2023-01-01", "ends_on": "2023-06-30", "closes_on": "2023-06-23"}
    send(page, title="Transparencia proactiva", scope="El estado y dos municipios.", theory="La ley.", **days)
    for title in SOURCES:
        follow(page, "Agregar una fuente")
        send(page, title=title)
    for name, (body, count) in AREAS.items():
        follow(page, "Agregar una jurisdicción")
        page.select_option("[name=comptroller]", str(getattr(world.institutions, body).pk))
        send(page, name=name)
        follow(page, name)
        follow(page, "Agregar instituciones")
        rows = [f"Archivo de {name}\t{body}@{PLACE}.example", *(f"Oficina {n} de {name}\t" for n in range(1, count))]
        send(page, pasted="\n".join(["Sujeto obligado\tCorreo", *rows]))
        page.goto(page.url.split(f"/{PLACE}/")[0] + queries.diagnoses().get(jurisdiction__slug=PLACE).workbench_url)
    follow(page, "Abrir el diagnóstico")
    send(page)


def activate_it(world: SimpleNamespace, visit: Visit, desk: Any) -> Any:
    """Step 2: each comptroller's office finds it on its desk; one wrote a letter instead."""
    for officer in (world.other_liaison, world.liaison):
        (owed,) = queries.list_duties(officer, clock.now())
        page = visit("/escritorio/", javascript=False, cookies=sign_in(officer))
        page.locator(f"main a[href='{owed.url}']").first.click()
        follow(page, "Activar el formulario")
        send(page)
    workbench = desk.url
    follow(desk, "San Pedro")
    follow(desk, "Anotar que se activó por oficio")
    send(desk, letter="Oficio 12/2023", activated_on="2023-06-09")
    desk.goto(workbench)
    return page


def answer_it(visit: Visit, comptroller: Any, at: datetime) -> None:
    """Step 3: 96 answer, and one of them twice."""
    worker.drain()
    (letter,) = (one for one in mail.outbox if one.to == [f"culture@{PLACE}.example"])
    (link,) = re.findall(r"http\S+/enlace/\S+/", str(letter.body))
    page = visit(link, look=LOOKS[0], javascript=False)
    page.check("[name=practica][value=nunca]")
    send(page, temas="Viáticos")
    page.check("[name=razones][value=desconocimiento]")
    send(page, temas="SUELDOS\nLo que pidió el vecino de la esquina")
    comptroller.reload()
    follow(comptroller, "Capturar respuesta en papel")
    comptroller.check("[name=razones][value=desconocimiento]")
    send(comptroller, temas="Nómina")
    assert "fusionadas: 1" in comptroller.inner_text("main")
    for number, one in enumerate(
        list(queries.recipients().filter(area__diagnosis__jurisdiction__slug=PLACE, answered_on=None))[:-1]
    ):
        reasons = [code for code, most in (("desconocimiento", 60), ("recursos", 45), ("carga", 30)) if number < most]
        worlds.answer(one, at, "Sueldos" if number % 2 else "Contratos", reasons or ["datos"][: number < 70])
    seen = visit(
        Area.objects.filter(diagnosis__jurisdiction__slug=PLACE)[0].get_absolute_url(),
        look=LOOKS[0],
        cookies=_read_cookies(comptroller),
    )
    assert overflow(seen) == 0


def _read_cookies(page: Any) -> dict[str, str]:
    return {one["name"]: one["value"] for one in page.context.cookies()}


def publish_it(page: Any) -> None:
    """Step 4: two wordings are one topic, and what names somebody gets no name."""
    page.reload()
    follow(page, "Agrupar los temas")
    page.get_by_label("Nómina").fill("Sueldos")
    send(page)
    follow(page, "Agregar una recomendación")
    send(page, topic="Capacitación", text="Explicar la normativa.")
    follow(page, "Publicar el diagnóstico")
    send(page)


def read_it(visit: Visit, url: str) -> None:
    """Step 5: the counts by jurisdiction, the topics and the three reasons, on a telephone."""
    page = visit(url, look=LOOKS[0])
    assert (axe(page), overflow(page)) == ([], 0)
    assert page.locator("#teoria li strong").all_inner_texts() == list(SOURCES)
    assert page.locator(".figure-value").all_inner_texts() == ["96", "97", "99\xa0%"]
    assert re.findall(r"\d+ de \d+", page.inner_text("#participacion table")) == ["58 de 58", "24 de 24", "14 de 15"]
    assert page.locator("#participacion details li").all_inner_texts() == ["Oficina 14 de San Pedro"]
    assert re.search(r"Sueldos\D+1\D+49\b.*Contratos\D+2\D+47\b", page.inner_text("#temas"), re.DOTALL)
    assert not re.search("vecino|Viáticos", page.content())
    top = page.locator("#razones li strong").all_inner_texts()
    assert [one.split()[0] for one in top] == ["Desconocimiento", "Falta", "Carga"]
    figures = page.request.get(page.locator("a[href$='cifras.csv']").evaluate("link => link.href"))
    assert "Gobierno del Estado,58,58" in figures.text()


def cross_it(world: SimpleNamespace, visit: Visit, desk: Any, at: datetime) -> None:
    """Step 6: the board finds one need in three sources; people join another wording, and anybody reads its weight."""
    worlds_requests.published(world, at, {"Sueldos": 30, "Contratos": 15})
    worlds_briefs.consult(world, at, {"Contratos de obra": 40, "Compras": 20})
    pledge, diagnosis = pledges.published(world, at), desk.url
    follow(desk, "Tablero de necesidades")
    assert desk.locator("article h2").all_inner_texts() == ["Contratos de obra", "Sueldos", "Compras"]
    for name in ("Contratos de obra", "Compras"):
        desk.get_by_label(name).check()
    desk.get_by_role("button", name="Unir las marcadas").click()
    desk.select_option("[name=pledged]", index=1)
    send(desk, title="Contratos explicados", action="Decir qué se compró y a quién.")
    send(desk)
    page = visit(diagnosis, look=LOOKS[0])
    follow(page, "Contratos explicados")
    assert "30.0 + 19.2 + 15.0 = 64.2" in page.inner_text("#peso")
    assert "Palabras que coincidieron: contratos" in page.inner_text("#peso")
    page.wait_for_load_state()
    assert (axe(page), overflow(page)) == ([], 0)
    assert page.locator("#sigue a").first.get_attribute("href") == pledge.get_absolute_url()
