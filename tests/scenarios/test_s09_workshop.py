"""S09 · The workshop "Introducción a los Datos Abiertos", from its cycle to the evidence of a milestone.

Without JavaScript, the coordination does each step at a desk and one guest on a telephone. The other 48 guests, and
the review of the evidence, go through the actions that those pages call. The facts are the demo's; people are invented.
"""

from __future__ import annotations

import csv
import io
import json
import re
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import transaction
from django.test import Client

from tequio.catalogue.tests import worlds as catalogue
from tequio.gatherings.registration.actions import check_in
from tequio.gatherings.registration.tasks import erase_expired_names
from tequio.gatherings.tests.worlds_forum import browser, register
from tequio.kit import clock
from tequio.paper.pdf import read_pages
from tequio.record import keeper
from tequio.tracking.models import Evidence
from tequio.tracking.tests import worlds as tracking
from tequio.training.cards.demo import draw_bricks
from tequio.training.models import Stage, Workshop
from tequio.training.tests.worlds_classroom import read_letters
from tests.browser import LOOKS, Visit, axe, overflow
from tests.house.sources import ROOT
from tests.scenarios.places import found_with_plan

pytestmark = [pytest.mark.browser, pytest.mark.usefixtures("nothing_counted")]

PLACE = "nl-s09"
BEFORE, DAY, JUNE, JULY = (datetime(2024, *day, 17, tzinfo=UTC) for day in ((5, 20), (5, 30), (6, 14), (7, 15)))
# The first line of each kind in the demo's story.
TOLD = {line[2]: line[3] for line in reversed(json.loads((ROOT / "demo/workshops/nuevo-leon.json").read_bytes()))}
GUEST, LICENCE = "Fulana de Tal Núñez", "cc-by-nc-sa-4.0"
GUESTS = [
    (f"Vecina {n}" if n else GUEST, f"vecina{n}@nl.example", TOLD["cycle"]["institutions"][n % 13]) for n in range(49)
]
ALT = "Tres torres de bloques: la de salud es la más alta."
SEND = "main form[method=post] .buttons button[type=submit]:not([name=more])"


@pytest.mark.soak
def test_a_workshop_becomes_a_report_and_the_evidence_of_a_commitment(
    live_server: Any, visit: Visit, settings: Any, tmp_path: Path
) -> None:
    settings.BASE_URL, settings.LOG_ORIGIN = live_server.url, "log.example/nl"
    settings.LOG_ROOT, settings.KEYS_ROOT = tmp_path / "log", tmp_path / "keys"
    with transaction.atomic():
        world = found_with_plan(PLACE, BEFORE)
    world.dataset = catalogue.published(world, BEFORE)
    signed_in = {"sessionid": browser(world.coordination).cookies["sessionid"].value}
    world.staff = lambda path: visit(path, cookies=signed_in, javascript=False)
    world.guest = lambda path: visit(path, look=LOOKS[0], javascript=False)
    with clock.frozen(BEFORE):
        workshop = plan_the_workshop(world)
        write_programme_and_materials(world, workshop)
        invite_the_guests(world, workshop)
    with clock.frozen(DAY):
        seat_who_came(world, workshop)
        build_with_cards(world, workshop)
        code = ask_and_certify(world, workshop)
    with clock.frozen(JUNE):
        report_and_prove(world, workshop)
        try_the_licence_on_data(world)
    with clock.frozen(JULY):
        erase_expired_names.call()
        read_what_came_of_it(workshop, visit)
        verify_the_paper(code, visit)


def fill(page: Any, **typed: Any) -> None:
    """Type into some fields of a form, whatever their kind."""
    kinds = page.eval_on_selector_all("main [name]", "all => Object.fromEntries(all.map(one => [one.name, one.type]))")
    for name, value in typed.items():
        field = f"main [name={name}]"
        if kinds[name] == "file":
            page.set_input_files(field, {"name": value[0], "mimeType": "application/octet-stream", "buffer": value[1]})
        elif kinds[name] in ("radio", "checkbox"):
            page.check(field if value is True else f"{field}[value='{value}']")
        else:
            (page.select_option if kinds[name] == "select-one" else page.fill)(field, str(value))


def send(page: Any, refusal: str = "", **typed: Any) -> None:
    """Fill in a form and send it; it is taken, or refused with some words."""
    fill(page, **typed)
    page.click(SEND)
    errors = " ".join(page.locator("#errors").all_inner_texts())
    assert refusal in errors if refusal else not errors


def press(page: Any, words: str) -> Any:
    page.click(f"main :is(a, button, summary):has-text('{words}')")
    return page


def read(page: Any) -> str:
    return " ".join(page.locator("main").inner_text().split())


def download(page: Any, words: str) -> str:
    """Return the words of the PDF behind a link."""
    with page.expect_download() as coming:
        press(page, words)
    return " ".join(" ".join(read_pages(io.BytesIO(Path(coming.value.path()).read_bytes()))).split())


def follow_mail(world: SimpleNamespace, subject: str) -> Any:
    """Open, as the guest, the first link of a mail that all 49 got."""
    letters = read_letters(subject)
    assert len(letters) == 49
    return world.guest(re.findall(r"http\S+", letters[0].body)[0])


def plan_the_workshop(world: SimpleNamespace) -> Workshop:
    """Step 1."""
    send(
        world.staff(f"/{PLACE}/ciclos/nuevo/"),
        **{name: TOLD["cycle"][name] for name in ("title", "year", "stages")},
        publish=True,
    )
    first, _second, _third = Stage.objects.filter(cycle__jurisdiction__slug=PLACE)
    said = {name: TOLD["workshop"][name] for name in ("title", "purpose", "audience", "starts", "venue")}
    send(
        world.staff(f"/{PLACE}/talleres/nuevo/"),
        **said,
        on="30/05/2024",
        duration=2,
        stage=first.public_id,
        commitment=world.lab.pk,
    )
    workshop = Workshop.objects.get(gathering__jurisdiction__slug=PLACE)
    assert Client().get(workshop.get_absolute_url()).status_code == 404
    return workshop


def write_programme_and_materials(world: SimpleNamespace, workshop: Workshop) -> None:
    """Step 5, and the two materials of step 6."""
    page = world.staff(workshop.address("programme"))
    for n, part in enumerate(TOLD["workshop"]["programme"]):
        if not page.locator(f"[name=partes-{n}-title]").count():
            page.click("button[name=more]")
        fill(page, **{f"partes-{n}-{name}": part[name] for name in ("title", "organisation", "sector") if name in part})
    send(page)
    page.click("form[action$='anunciar/'] button")
    for one in TOLD["workshop"]["materials"]:
        said = {name: one[name] for name in ("title", "credit", "licence")}
        send(
            world.staff(workshop.address("add_material")),
            **said,
            upload=(one["name"], one["text"].encode()),
            publish=True,
        )


def invite_the_guests(world: SimpleNamespace, workshop: Workshop) -> None:
    """Step 2: the mail leads to a form that is filled in already."""
    send(world.staff(workshop.gathering.address("seating")), places=60)
    page = world.staff(workshop.address("map_people"))
    send(page, pasted="\n".join(map("\t".join, [("Nombre", "Correo", "Institución"), *GUESTS])))
    send(page)
    phone = follow_mail(world, "invitamos")
    assert phone.input_value("main [name=name]") == GUEST
    send(phone, needs="Rampa", needs_consent=True)
    world.door_code = phone.locator(".figure-value code").inner_text()
    with transaction.atomic():
        seating = workshop.gathering.seating
        world.others = [register(seating, BEFORE, n, other_institution=GUESTS[n][2])[0] for n in range(1, 49)]


def seat_who_came(world: SimpleNamespace, workshop: Workshop) -> None:
    """Step 3: six tables would make one of nine."""
    page = world.staff(f"{workshop.gathering.address('door')}?q={world.door_code}")
    assert "Rampa" in read(page)
    page.click(".door-list form button")
    with transaction.atomic():
        for one in world.others:
            check_in(registration=one, table=None, actor=world.coordination, at=DAY)
    send(world.staff(workshop.address("arrange_tables")), tables=6, refusal="8")
    assert not workshop.teams.exists()
    send(page, tables=7)
    tables = [one.locator("li small").all_inner_texts() for one in page.locator(".seat-tables section").all()]
    assert [len(set(institutions)) for institutions in tables] == [7] * 7
    assert page.locator(".seat-tables h3").count() == 14


def build_with_cards(world: SimpleNamespace, workshop: Workshop) -> None:
    """Step 4."""
    page = press(world.staff(workshop.get_absolute_url()), "Fichas de datos")
    send(press(page, "Hacer una ficha"), topic="Solicitudes", question="¿Sobre qué se pregunta más?", grouped="tema")
    press(page, "Publicar las fichas")
    send(press(page, "Repartir"))
    assert read(page).count("Salud 3 Obra pública 2 Educación 1 Fuente: Solicitudes de información, versión 1") == 14
    assert overflow(page) == 0
    picture = draw_bricks([("Salud", "3"), ("Obra pública", "2"), ("Educación", "1")], "Ilustración")
    press(world.staff(workshop.address("gallery")), "Agregar una imagen")
    send(page, upload=("foto.png", picture), alt=ALT, team="Mesa 3, equipo A", credit="Equipo Maguey", consent="makers")
    send(page, shows_personal_data="no")


def ask_and_certify(world: SimpleNamespace, workshop: Workshop) -> str:
    """The survey and the certificates; return the code that is printed on the guest's."""
    page = world.staff(workshop.address("survey"))
    send(press(page, "Abrir la encuesta"))
    assert page.locator("img.qr").is_visible()
    press(page, "Enviarla a quienes asistieron (49)")
    phone = press(follow_mail(world, "¿Cómo estuvo"), "Responder la encuesta")
    fill(phone, p1=5, p4="yes", p5="Más tiempo para armar.")
    phone.click("button[name=send]")
    assert workshop.survey.questionnaire.versions.get().responses.only_submitted().get().answers.count() == 3
    press(world.staff(workshop.address("certificates")), "Emitir 49 constancias")
    assert overflow(page) == 0
    sheet = download(follow_mail(world, "Tu constancia"), "Descargar mi constancia")
    assert GUEST in sheet
    assert "30 de mayo de 2024 · Duración: 2 horas" in sheet
    keeper.settle(at=DAY)
    return str(re.findall(r"\w{4}(?:-\w{4}){3}", sheet)[0])


def report_and_prove(world: SimpleNamespace, workshop: Workshop) -> None:
    """Step 6: nobody types a figure."""
    page = world.staff(workshop.gathering.address("report"))
    advice = "\n".join(TOLD["workshop_report"]["recommendations"])
    fill(page, summary="Cada equipo explicó su gráfica.", recommendations=advice)
    press(page, "Leerlo antes de publicar")
    assert overflow(page) == 0
    page.click("main aside button")
    page.click("#reporte a[href$='evidencia/']")
    send(page, milestone=world.lab.milestones.first().public_id)
    tracking.accept(Evidence.objects.get(milestone__commitment=world.lab), world.civil_society, JUNE)


def try_the_licence_on_data(world: SimpleNamespace) -> None:
    """Step 7."""
    page = world.staff(f"/{PLACE}/datos/nuevo/")
    assert "no son datos abiertos" not in read(page)
    fill(page, licence=LICENCE)
    assert "Con esta licencia, no son datos abiertos" in read(page)


def read_what_came_of_it(workshop: Workshop, visit: Visit) -> None:
    """Anybody, on a telephone."""
    page = visit(workshop.get_absolute_url(), look=LOOKS[0])
    shown, report = read(page), download(page, "Descargar el reporte (PDF)")
    assert page.locator("#reporte .figure-value").all_inner_texts()[:3] == ["13", "49", "2"]
    for text in (shown, report):
        places = [text.index(one["title"][:20]) for one in TOLD["workshop"]["programme"]]
        assert places == sorted(places)
        assert all(one in text for one in TOLD["workshop_report"]["recommendations"])
        assert ("CC BY-NC-SA 4.0" in text, "Cívica Digital" in text, "Fulana" in text) == (True, True, False)
    assert re.search(r"\b13\b\D*49\b\D*2\b", report)
    assert "Equipo Maguey" in shown
    assert "Fuente: Solicitudes de información, versión 1" in shown
    assert page.request.get(page.get_by_alt_text(ALT).evaluate("one => one.src")).body().startswith(b"\x89PNG")
    piece = Evidence.objects.get(milestone__commitment__plan__jurisdiction__slug=PLACE)
    assert page.locator(f"a[href='{piece.get_absolute_url()}']").count() == 1
    assert (axe(page), overflow(page)) == ([], 0)
    for one in TOLD["workshop"]["materials"]:
        address = page.locator(f"a[href$='{one['name']}']").evaluate("one => one.href")
        assert page.request.get(address).text() == one["text"]
    (row,) = csv.DictReader(io.StringIO(Client().get(f"/{PLACE}/talleres.csv").getvalue().decode("utf-8-sig")))
    assert [row[name] for name in ("on", "institutions", "people", "hours")] == ["2024-05-30", "13", "49", "2"]


def verify_the_paper(code: str, visit: Visit) -> None:
    """An employer, after the site has forgotten every name."""
    page = visit(f"/{PLACE}/constancias/", look=LOOKS[0])
    send(page, code=code.lower().replace("-", " ").replace("0", "o"))
    assert "Fulana" not in page.content()
    send(page, name="Mengano Ruiz")
    assert "se emitió a otro nombre" in read(page)
    send(page, name="fulana de tal nunez")
    assert "Esta constancia es válida" in read(page)
    assert (axe(page), overflow(page)) == ([], 0)
