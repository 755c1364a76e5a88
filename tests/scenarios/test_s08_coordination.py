"""S08, steps 1, 2 and 6 · Seven institutions agree on a roadmap, their rules and who coordinates, and give account.

The coordination writes the five phases. After the first meeting two of them coordinate in turns, all sign the rules
and each has a contact point. A year later the accountability session is reported, and anybody reads the calendar.
"""

from __future__ import annotations

from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.urls import reverse
from playwright.sync_api import Page

from tequio.forum import actions as bodies
from tequio.forum.charter.models import Charter
from tequio.forum.models import Body
from tequio.forum.tests.worlds_bodies import draft_body
from tequio.forum.tests.worlds_governance import CLAUSES, name_contact
from tequio.gatherings.tests.worlds_forum import browser
from tequio.kit import clock
from tequio.paper import typeset, writing
from tequio.people import actions as people
from tests.browser import LOOKS, Visit, axe, overflow
from tests.scenarios.places import found_with_plan

pytestmark = pytest.mark.browser

PLACE = "nl-s08-coalicion"
AGREED, MET, ACCOUNTED = (datetime(*day, 18, tzinfo=UTC) for day in ((2022, 12, 12), (2023, 1, 16), (2023, 12, 14)))
PHASES = (
    ("Planeación y coordinación", "01/2023", "02/2023"),
    ("Diagnóstico", "03/2023", "06/2023"),
    ("Cocreación", "07/2023", "01/2024"),
    ("Presentación", "02/2024", "02/2024"),
    ("Socialización", "03/2024", "06/2024"),
)
OTHERS = ("INFO NL", "Contraloría", "Monterrey", "San Pedro", "Consejo Nuevo León", "Cómo Vamos Nuevo León")
LESSONS = {"achievement": "Logros", "challenge": "Desafíos", "learning": "Aprendizajes"}
SEND = "main form .buttons button.btn:not(.plain)"


@pytest.mark.soak
def test_a_coalition_signs_its_rules_coordinates_in_turns_and_gives_account(live_server: Any, visit: Visit) -> None:
    with clock.frozen(AGREED):
        world = found_with_plan(PLACE, AGREED)
        body, of_lab = found_coalition(world), [PLACE, world.lab.public_id, world.lab.slug]
        write_roadmap(sign_in(visit, world.coordination, reverse("plans:edit_roadmap", args=of_lab[:2])))
        roadmap = visit(reverse("tracking:roadmap", args=of_lab)).inner_text("main")
        assert all(name in roadmap for name, _start, _end in PHASES)
    with clock.frozen(MET):
        plan_turns(sign_in(visit, world.coordination, body.get_absolute_url()))
        # From here on it is the liaison whose turn it is, and no longer the coordination of the place.
        desk = sign_in(visit, world.other_liaison, body.get_absolute_url())
        sign_rules(desk, live_server.url)
        desk.goto(live_server.url + body.address("contact_points"))
        name_contacts(desk, body, world)
    with clock.frozen(ACCOUNTED):
        give_account(sign_in(visit, world.coordination, reverse("tracking:write_session", args=of_lab)))
        anybody_reads_it(visit(body.get_absolute_url(), look=LOOKS[0]))


def sign_in(visit: Visit, officer: Any, path: str) -> Page:
    return visit(path, cookies={"sessionid": browser(officer).cookies["sessionid"].value}, javascript=False)


def found_coalition(world: SimpleNamespace) -> Body:
    by = {"actor": world.coordination, "at": AGREED}
    body = draft_body(world, AGREED, name="Coalición Nuevo León Abierto")
    others = [
        people.add_institution(jurisdiction=world.jurisdiction, name=one, sector="government", **by) for one in OTHERS
    ]
    for institution in (world.institutions.participation, *others):
        seat = bodies.add_seat(body=body, values={"institution": institution}, **by)
        bodies.seat_holder(seat=seat, values={"title": "Representación titular"}, **by)
    return bodies.WORKFLOW.publish(item=body, **by)


def write_roadmap(desk: Page) -> None:
    while desk.locator("[name$=-title]").count() < len(PHASES):
        desk.click("text=Agregar más")
    for row, phase in enumerate(PHASES):
        for name, value in zip(("title", "start", "end"), phase, strict=True):
            desk.locator(f"[name$=-{name}]").nth(row).fill(value)
    desk.fill("[name=reason]", "La hoja de ruta se cocreó en noviembre y diciembre.")
    desk.click("[name=save]")


def plan_turns(desk: Page) -> None:
    desk.click("main >> text=Planear los turnos")
    for name in ("Secretaría de Participación", "INFO NL"):
        desk.get_by_role("checkbox", name=name).check()
    desk.fill("[name=starts_on]", "2023-01-01")
    desk.fill("[name=ends_on]", "2024-06-30")
    desk.click(SEND)


def sign_rules(desk: Page, site: str) -> None:
    desk.click("text=Escribir una versión de las reglas")
    desk.fill("[name=clauses]", CLAUSES)
    desk.click(SEND)
    for step in ("Publicar", "Pedir las firmas de las partes"):
        desk.get_by_role("link", name=step, exact=True).click()
        desk.click(SEND)
    desk.click("a[href$='/en-papel/']")
    sheet = typeset.pdf(writing.Paper("Firmas", "es", "2023-01-16", blocks=(writing.Paragraph("Siete firmas."),)))
    desk.set_input_files("[name=upload]", {"name": "firmas.pdf", "mimeType": "application/pdf", "buffer": sheet})
    desk.click(SEND)
    assert desk.locator("[name=numbers]").count() == 7
    for line in desk.locator("[name=numbers]").all():
        line.check()
    desk.click(SEND)
    desk.check("[name=shows_personal_data][value=no]")
    desk.click(SEND)
    desk.goto(site + Charter.objects.get(body__jurisdiction__slug=PLACE).address("enact_charter"))
    desk.fill("[name=in_force_on]", "2023-01-16")
    desk.click(SEND)


def name_contacts(desk: Page, body: Body, world: SimpleNamespace) -> None:
    assert "A 7 instituciones les falta" in desk.inner_text("main")
    desk.click("a:text('Nombrar un punto de contacto')")
    desk.fill("[name=role]", "Enlace del compromiso")
    desk.fill("[name=value]", "enlace@coalicion.example")
    desk.click(SEND)
    assert "A 6 instituciones les falta" in desk.inner_text("main")
    for seat in body.seats.all()[1:]:
        name_contact(seat, world.other_liaison, MET, value=f"enlace{seat.order}@coalicion.example")


def give_account(desk: Page) -> None:
    desk.fill("[name=title]", "Rendición de cuentas con la Alianza")
    desk.fill("[name=on]", "12/2023")
    desk.click(SEND)
    desk.click("text=Informar qué pasó")
    desk.fill("[name=personas-0-women]", "14")
    desk.click("summary:has-text('Logros')")
    while desk.locator("[name^=lecciones][name$=-text]").count() < 12:
        desk.click("[name=more][value=lecciones]")
    for row, kind in enumerate([*LESSONS] * 4):
        desk.select_option(f"[name=lecciones-{row}-kind]", kind)
        desk.fill(f"[name=lecciones-{row}-text]", f"Lo que se dijo, {row}")
    desk.click(SEND)
    assert desk.locator("main h3").all_inner_texts() == [f"{heading} 4" for heading in LESSONS.values()]
    assert desk.locator("main section ol > li > strong").count() == 4, "its four moments"


def anybody_reads_it(page: Page) -> None:
    """The observable result: signed rules, a contact point in each institution, and the calendar."""
    assert "A ninguna institución le falta" in page.inner_text("main")
    for link, words in (
        ("Puntos de contacto", "no es público"),
        ("versión 1", "Vigentes desde el 16 de enero de 2023"),
    ):
        page.click(f"main a:has-text('{link}')")
        assert words in page.inner_text("main")
        assert "coalicion.example" not in page.content()
        assert (axe(page), overflow(page)) == ([], 0)
        page.go_back()
    page.click("text=Calendario de la coordinación")
    assert [" ".join(one.split()) for one in page.locator("tbody tr").all_text_contents()] == [
        "Secretaría de Participación 01/01/2023 30/06/2023",
        "INFO NL En turno 01/07/2023 31/12/2023",
        "Secretaría de Participación 01/01/2024 30/06/2024",
    ]
    assert (axe(page), overflow(page)) == ([], 0)
