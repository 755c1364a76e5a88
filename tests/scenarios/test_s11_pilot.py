"""S11 · From the directory of neighbourhood leaders to the launch of the programme, in one story.

Steps 1 and 2, the team and the launch are told in `s11_programme.py`. Between them, without JavaScript: the topic that
won opens a pilot on a dataset and a map; two members write a prototype and its results; five parties evaluate it; and
an institution adopts it as a milestone, which the pilot's page follows.
"""

from __future__ import annotations

from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.core import mail
from django.db import transaction
from django.urls import reverse

from tequio.consultations.priorities.models import Ranking
from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.lab.pilots.models import PilotReport
from tequio.lab.tests.worlds_maps import publish_neighbourhoods
from tequio.lab.tests.worlds_pilots import EDITION, PROTOTYPE, RESULTS
from tequio.plans.tests import worlds as plans
from tests.browser import Visit
from tests.scenarios.places import found_with_plan
from tests.scenarios.s11_programme import PLACE, choose_topic, form_team, have_reviewed, launch_programme
from tests.scenarios.test_s09_workshop import download, press, read, send
from tests.scenarios.test_s12_outreach import lend_browser

pytestmark = [pytest.mark.browser, pytest.mark.usefixtures("nothing_counted")]


def test_what_neighbours_asked_for_is_tried_evaluated_and_adopted(live_server: Any, visit: Visit) -> None:
    with transaction.atomic():
        world = found_with_plan(PLACE, datetime(2023, 5, 1, 17, tzinfo=UTC))
    choose_topic(world, visit)
    world.team = form_team(world, visit)
    lend_browser(world, visit)
    for day, step in (
        ("2023-09-28", open_the_pilot),
        ("2023-10-20", build_a_prototype),
        ("2023-11-28", add_its_second_version),
        ("2023-12-15", report_the_results),
        ("2024-01-22", evaluate_by_five),
        ("2024-02-14", hand_it_over),
        ("2024-02-26", follow_it_in_the_plan),
    ):
        with clock.frozen(datetime.fromisoformat(f"{day}T17:00Z")):
            step(world)
    launch_programme(world, visit, PilotReport.objects.get(jurisdiction__slug=PLACE).learnings)


def open_the_pilot(world: SimpleNamespace) -> None:
    """Step 3."""
    layer = publish_neighbourhoods(world, clock.now()).dataset
    page = world.open(f"/{PLACE}/laboratorio/crear/mapa/?datos={layer.public_id}", world.remote)
    page.fill("main [name=title]", "Dónde falta el agua")
    have_reviewed(world, press(page, "Guardar"))
    page = press(
        world.open(Ranking.objects.get(jurisdiction__slug=PLACE).get_absolute_url(), world.coordination),
        "Abrir un piloto",
    )
    page.check("[name=sources]")
    page.check("[name=maps]")
    words = {"title": "Avisos de cortes", "summary": "¿Cuándo se va el agua?", "plan": "Probar un aviso."}
    days = {"starts_on": "2023-09-28", "prototype_by": "2023-11-30", "report_by": "2023-12-31"}
    days |= {"evaluation_by": "2024-02-29", "handover_by": "2024-02-29"}
    send(page, **words, **days, team=world.team.pk, commitment=world.lab.pk)
    world.pilot = press(page, "Publicar").url
    public = press(world.open(world.team.get_absolute_url()), "Avisos de cortes")
    for one in ("va a tiempo", "¿Qué necesita tu colonia?", "«Agua» quedó en el lugar 1", layer.title):
        assert one in read(public)
    assert "Ébano Alto" in press(public, "Abrir el mapa").content()


def build_a_prototype(world: SimpleNamespace) -> None:
    """Step 4."""
    page = press(world.open(world.pilot, world.citizen), "Agregar un prototipo")
    send(page, **PROTOTYPE)
    send(press(page, "Agregar una versión"), **EDITION)
    world.prototype = have_reviewed(world, page)


def add_its_second_version(world: SimpleNamespace) -> None:
    """Whoever takes part from afar writes too."""
    page = press(world.open(world.prototype, world.remote), "Agregar una versión")
    send(page, notes="Un cartel.", testers="Personas mayores", feedback="Se lee bien.")
    press(world.open(world.prototype, world.coordination), "Publicar")
    public = read(world.open(world.prototype))
    versions = ("Versión 1 20 de octubre de 2023", "Versión 2 28 de noviembre de 2023")
    for one in (*versions, "Sale la víspera.", "Se lee bien.", "MIT"):
        assert one in public


def report_the_results(world: SimpleNamespace) -> None:
    """Step 5 begins."""
    send(page := press(world.open(world.pilot, world.citizen), "Escribir los resultados"), **RESULTS)
    page = world.open(have_reviewed(world, page), world.liaison)
    assert RESULTS["learnings"] in download(page, "PDF")
    send(press(page, "como evidencia"))
    assert page.inner_text("h1").strip() == "Informe de resultados"
    assert RESULTS["title"] in read(page)


def evaluate_by_five(world: SimpleNamespace) -> None:
    """Three offices score by themselves; two organisations on paper."""
    page = world.open(world.pilot, world.coordination)
    assert "Ofrecer el piloto" not in read(page)
    send(press(page, "Abrir su evaluación"), criteria="• Resuelve el problema")
    for who, score in ((world.other_liaison, 5), (world.monitoring, 3), (world.coordination, 4)):
        own = world.open(page.url + "calificar/", who)
        own.check(f"[name=score-1][value='{score}']")
        send(own)
    for name, score in (("Cada Gota", 2), ("Barrio Unido", 3)):
        press(page, "Transcribir").check(f"[name=score-1][value='{score}']")
        send(page, name=name, sector="civil-society")
    send(press(page, "Publicar"), findings="Sirve, si llega en papel.")
    public = read(world.open(world.pilot))
    two = "(promedio de 2 calificaciones)"
    for said in (f"Gobierno {two} 4.5", f"Sociedad civil {two} 2.5", "Academia (1 calificación) 3.0"):
        assert said in public


def hand_it_over(world: SimpleNamespace) -> None:
    """Step 6 begins: the institution hears of it by mail and on its desk, and answers by itself."""
    page = press(world.open(world.pilot, world.coordination), "Ofrecer el piloto a una institución")
    send(page, summary="Enviar los avisos.", institution=world.institutions.culture.pk, answer_by="2024-02-29")
    world.offer = press(page, "Publicar").url
    assert list_told("adopta un piloto") == {world.liaison.user.email}
    page = press(press(world.open(reverse("portal:desk"), world.liaison), "adopta un piloto"), "Responder")
    page.check("[name=answer][value=accepted]")
    send(page, reason="Los enviaremos desde mayo.")
    assert list_told("sobre tu piloto") == {one.user.email for one in (world.citizen, world.remote, world.coordination)}


def follow_it_in_the_plan(world: SimpleNamespace) -> None:
    """It is a milestone of the institution's next commitment; a telephone shows all that without scrolling."""
    draft = plans.axis(world, world.plan, clock.now(), "Agua con aviso")
    page = press(press(world.open(world.offer, world.liaison), "Incluir el piloto en un plan"), "paso nuevo")
    send(page, title="Avisar en cada colonia", ends_on="2024-03-29", commitment=draft.pk)
    page = world.open(reverse("plans:publish_commitment", args=[PLACE, draft.public_id]), world.coordination)
    send(page, approval="Sesión de febrero")
    public = world.open(world.pilot)
    assert (
        "El piloto fue adoptado. La Secretaría de Cultura es responsable del piloto desde el 14 de febrero de 2024."
        in read(public)
    )
    assert "Sin informe" in public.inner_text("#promesa")
    assert public.locator("#promesa").bounding_box()["y"] < 500
    assert public.locator(".stages .thread.finished").count() == 5
    assert press(press(public, "Avisar en cada colonia"), "Avisos de cortes").url == world.pilot
    world.check(world.pilot)


def list_told(subject: str) -> set[str]:
    drain()
    return {one.to[0] for one in mail.outbox if subject in one.subject}
