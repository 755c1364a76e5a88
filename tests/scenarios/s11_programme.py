"""S11, all but the pilot itself · From the neighbourhood leaders to a team, and the launch of the programme.

Step 1 holds with the directory that `people` has: a leader is noted only with a consent, and nobody outside opens it.
Step 2: the coordination calls the consultation of 08–09/2023. A neighbour answers on a telephone without JavaScript;
others answer on paper, and one sheet is typed in twice. Once it has closed it stands as unanswered, until the
coordination sorts the open answers, quotes one and publishes what was decided. Its needs are then scored, and the
ranking says which topic opens the pilot. Three people asked for culture, and no page says how many.
"""

from __future__ import annotations

from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any

from django.test import Client
from django.urls import reverse

from tequio.consultations.models import Consultation
from tequio.consultations.priorities.queries import find_winners
from tequio.consultations.tests import worlds
from tequio.drafting.tests import worlds as drafting
from tequio.gatherings.models import Gathering
from tequio.kit import clock
from tequio.lab.programme.actions import review_credit
from tequio.lab.programme.models import Member, Mentor, Programme, Team
from tequio.lab.tests.worlds_programme import LINK
from tequio.people.models import Leader
from tequio.people.queries import Visitor
from tequio.people.tests import worlds as people
from tequio.questionnaires.keeping.actions import merge_responses
from tequio.questionnaires.tests import worlds as surveys
from tequio.record.models import Trail
from tests.browser import LOOKS, Visit, axe, overflow
from tests.scenarios.test_s09_workshop import press, read, send
from tests.scenarios.test_s12_outreach import lend_browser

PLACE = "nl-s11"
AUGUST, SEPTEMBER = datetime(2023, 8, 7, 17, tzinfo=UTC), datetime(2023, 9, 25, 17, tzinfo=UTC)
MARCH, MAY, JUNE = (datetime(2024, month, 10, 17, tzinfo=UTC) for month in (3, 5, 6))
SAVE = "main form[method=post] .buttons button[type=submit]"
SAID = "Soy Juana Pérez y no avisan de los cortes"


def choose_topic(world: SimpleNamespace, visit: Visit) -> None:
    """Steps 1 and 2."""
    client = Client()
    client.force_login(world.coordination.user)
    with clock.frozen(AUGUST):
        staff = visit(
            reverse("people:add_leader", args=[PLACE]), cookies={"sessionid": client.cookies["sessionid"].value}
        )
        site = staff.url.partition(f"/{PLACE}/")[0]
        note_a_leader(world, staff)
        call = call_everybody(world, staff, site)
        answer(world, call, visit)
    with clock.frozen(SEPTEMBER):
        assert call.title in Client().get(f"/{PLACE}/sin-respuesta/").text
        staff.goto(site + call.address("workbench"))
        systematise(staff)
        assert call.title not in Client().get(f"/{PLACE}/sin-respuesta/").text
        staff.goto(f"{site}/{PLACE}/prioridades/nueva/")
        rank(staff)
        read_what_came_of_it(call, visit)
    assert [one.topic.title for one in find_winners(world.jurisdiction)] == ["Agua"]
    assert "no avisan" not in str(list(Trail.objects.values()))


def fill(page: Any, **typed: str) -> None:
    """Fill in some fields, and send the form."""
    for name, value in typed.items():
        field = page.locator(f"main [name={name}]")
        (field.select_option if field.evaluate("one => one.tagName") == "SELECT" else field.fill)(value)
    page.click(SAVE)


def note_a_leader(world: SimpleNamespace, page: Any) -> None:
    """Step 1: not without a consent that holds, and for nobody else's eyes."""
    who = {"municipality": "Monterrey", "neighbourhood": "Independencia", "name": "Vecina de Prueba"}
    consent = {
        "purpose": "Invitarla a la consulta",
        "consent_text": "Acepto que me inviten.",
        "consent_on": "2023-08-01",
    }
    fill(page, **who, **consent, value="81 0000 0000", expires_on="2023-08-02")
    assert not Leader.objects.filter(jurisdiction__slug=PLACE).exists()
    fill(page, expires_on="2024-08-01")
    own = reverse("people:leader", args=[PLACE, Leader.objects.get(jurisdiction__slug=PLACE).public_id])
    for outsider in (None, world.citizen, world.liaison):
        client = Client()
        if outsider:
            client.force_login(outsider.user)
        for url in (reverse("people:leaders", args=[PLACE]), own):
            assert client.get(url).status_code in (302, 403, 404)


def call_everybody(world: SimpleNamespace, page: Any, site: str) -> Consultation:
    """The call, and with it its questionnaire."""
    survey = surveys.questionnaire(world, AUGUST, sections=worlds.SECTIONS, audience="anybody", asks_profile=True)
    page.goto(f"{site}/{PLACE}/consultas/nueva/")
    page.check("[name=channels][value=paper]")
    words = {"title": "¿Qué necesita tu colonia?", "purpose": "Elegir el tema del piloto.", "audience": "El vecindario"}
    fill(page, **words, opens_on="2023-08-07", closes_on="2023-09-17", questionnaire=str(survey.pk), invited="100")
    page.get_by_role("link", name="Publicar", exact=True).click()
    page.get_by_role("button", name="Publicar", exact=True).click()
    return Consultation.objects.get(jurisdiction__slug=PLACE, state="public")


def answer(world: SimpleNamespace, call: Consultation, visit: Visit) -> None:
    """One neighbour in the browser; twenty-four more, ten of them on paper."""
    page = visit(call.get_absolute_url(), look=LOOKS[0], javascript=False)
    assert "Cierra el domingo 17 de septiembre" in page.locator(".process-when").inner_text()
    page.get_by_role("button", name="Responder el cuestionario").click()
    page.check("[name=tema][value=agua]")
    page.fill("[name=falta]", SAID)
    page.click("button[name=send]")
    for number, topic in enumerate(["agua"] * 14 + ["transporte"] * 7 + ["cultura"] * 3):
        more = {"channel": "paper"} if number < 10 else {}
        kept = worlds.answer(world, call, AUGUST, topic, profile={"sex": "women"}, **more)
    twice = worlds.answer(world, call, AUGUST, "cultura", channel="paper")
    merge_responses(kept=kept, others=[twice], actor=world.coordination, at=AUGUST)


def systematise(page: Any) -> None:
    """Count the options, quote and sort the open answer, and publish."""
    page.click("text=Contar una pregunta de opciones")
    page.check("[name=question]")
    fill(page)
    page.click("text=Clasificar las respuestas abiertas")
    page.click("text=Citar la respuesta")
    assert page.input_value("[name=text]") == "Soy […] y no avisan de los cortes"
    fill(page, text="no avisan de los cortes")
    page.get_by_label("Nueva necesidad").fill("Avisos")
    assert axe(page) == []
    fill(page)
    page.click(".empty a")
    page.get_by_role("link", name="Publicar los resultados").click()
    fill(page, conclusions="El agua es lo más urgente.", decision="Lo más pedido pasa a la priorización.")


def rank(page: Any) -> None:
    """Bring the two needs that many mentioned, score them, and publish."""
    fill(page, title="Tema del piloto", purpose="El primero abre el piloto.", demand="2")
    page.click("text=Traer necesidades de una consulta")
    for few in ("Avisos", "Cultura"):
        page.get_by_label(few).uncheck()
    fill(page)
    for topic, data in (("Agua", "4"), ("Transporte", "2")):
        page.locator("article", has=page.locator("h3", has_text=topic)).locator("a.btn").click()
        page.select_option("[name=priority]", "3")
        page.fill("[name=priority_reason]", "No puede esperar mucho.")
        fill(page, feasibility="4", feasibility_reason="Hay equipo.", data=data, data_reason="Hay registros.")
    page.get_by_role("link", name="Publicar", exact=True).click()
    fill(page)
    assert "4 × 5 × 5 × 4 × 3 = 1,200 puntos" in " ".join(page.locator("main").inner_text().split())


def read_what_came_of_it(call: Consultation, visit: Visit) -> None:
    """Anybody, on a telephone."""
    page = visit(call.get_absolute_url(), look=LOOKS[0])
    shown = " ".join(page.locator("main").inner_text().split())
    for one in ("Lo más pedido pasa a la priorización.", "Va primero: Agua", "25 % Tasa de respuesta", "Mujeres"):
        assert one in shown
    assert "En papel: 6 a 14" in shown
    assert page.locator("tr.withheld", has_text="Cultura").count() == 1
    assert (axe(page), overflow(page)) == ([], 0)
    page.click("text=Leer el informe completo")
    assert page.locator("blockquote").inner_text() == "no avisan de los cortes"
    assert "Juana" not in page.content()


def form_team(world: SimpleNamespace, visit: Visit) -> Any:
    """Step 3 begins: a neighbour answers the call, somebody joins from afar, and they get a mentor and a room."""
    lend_browser(world, visit)
    with clock.frozen(SEPTEMBER):
        site, call = open_programme(world)
        page = press(world.open(call, world.citizen), "Formar un equipo")
        send(page, title="Las del agua", summary="Avisar de los cortes.", seeks="Alguien que haga mapas.")
        team = have_reviewed(world, page)
        send(press(press(page, "Integrantes"), "Mis datos"), name="Fundadora", presence="in-person")
        world.remote = Visitor(people.account(f"lejos@{PLACE}.example", SEPTEMBER))
        afar = press(world.open(team, world.remote), "Pedir unirme")
        send(afar, name="Cartógrafa de Linares", presence="remote", is_credited=True)
        page.reload()
        assert "A distancia" in read(press(page, "Aceptar en el equipo"))
        offer = press(world.open(site, world.monitoring), "Ofrecer mentoría")
        send(offer, title="Datos del agua", summary="Diez años de medir fugas.")
        have_reviewed(world, offer)
        named = Member.objects.get(team__jurisdiction__slug=PLACE, is_credited=True)
        review_credit(member=named, name=named.name, actor=world.coordination, at=SEPTEMBER)
        send(world.open(page.url, world.coordination), mentor=Mentor.objects.get(jurisdiction__slug=PLACE).pk)
        public = read(world.open(team))
        assert [one in public for one in ("Cartógrafa", "Datos del agua", "Fundadora")] == [True, True, False]
        agenda = press(world.open(site, world.remote), "Ver horarios libres").url
        send(press(afar, "09:00–18:00"), ends="11:00", people=2, needs="Subtítulos", needs_consent=True)
        assert LINK in read(afar)
        assert "11:00–18:00" in read(world.open(agenda))
        world.check(agenda)
    return Team.objects.get(jurisdiction__slug=PLACE)


def open_programme(world: SimpleNamespace) -> tuple[str, str]:
    """Publish the programme, a room and a call; return the addresses of the first and the last."""
    page = press(world.open(f"/{PLACE}/laboratorio/", world.coordination), "Abrir un programa")
    send(page, title="dataLABNL", summary="Soluciones con datos abiertos.", commitment=world.lab.pk)
    site = press(page, "Publicar").url
    room = {"title": "Sala virtual", "presence": "remote", "capacity": 20, "accessibility": "Con subtítulos."}
    send(press(page, "Agregar un espacio"), **room, tuesday="9 a 18")
    send(press(page, "Liga de la sala"), link=LINK)
    press(press(page, "Publicar"), "dataLABNL")
    send(press(page, "Escribir una convocatoria"), title="Reto del agua", opens_on="2023-09-25", closes_on="2023-09-30")
    return site, press(page, "Publicar").url


def have_reviewed(world: SimpleNamespace, page: Any) -> str:
    page.click("button[value=send]")
    return str(press(world.open(page.url, world.coordination), "Publicar").url)


def launch_programme(world: SimpleNamespace, visit: Visit, learnings: str) -> None:
    """The end of step 6: from the programme's site anybody reaches the guidelines, the account and the launch."""
    lend_browser(world, visit)
    guidelines, site = (
        finish_guidelines(world, learnings),
        Programme.objects.get(jurisdiction__slug=PLACE).get_absolute_url(),
    )
    with clock.frozen(MAY):
        account = press(world.open(site), world.lab.title)
        assert world.lab.public_id in account.url
        steps = account.locator("main a[href$='hitos.csv']").first.evaluate("one => one.href")
        assert "Convenios" in account.request.get(steps).text()
    with clock.frozen(JUNE):
        page = world.open(f"/{PLACE}/encuentros/nuevo/", world.coordination)
        send(page, kind="presentation", title="Lanzamiento del programa", on="20/06/2024", venue="LABNL")
        press(page, "Anunciar")
        launch = Gathering.objects.get(jurisdiction__slug=PLACE, kind="presentation")
        press(world.open(site, world.coordination), "Corregir")
        send(page, guidelines=guidelines, gathering=launch.pk, reason="El programa queda abierto.")
        send(press(page, "Escribir una convocatoria"), title="Trae tu reto", opens_on="2024-06-10")
        press(page, "Publicar")
        assert "Trae tu reto" in read(world.open(f"/{PLACE}/"))
        world.check(site)
        assert "20 de junio de 2024" in read(press(world.open(site), "Lanzamiento del programa"))
        final = read(press(world.open(site), "Leer sus lineamientos"))
        assert learnings in final
        assert "Esta es la versión final" in final


def finish_guidelines(world: SimpleNamespace, learnings: str) -> str:
    """Add what the pilot taught to the draft of 2023, and issue the final version."""
    told = {"title": "Lineamientos del programa", "kind": "guidelines", "commitment": world.lab}
    document = drafting.issued(world, AUGUST, "# Quién participa\n\nCualquier habitante.", **told)
    with clock.frozen(MARCH):
        page = world.open(document.address("edit"), world.coordination)
        send(page, text=f"{page.input_value('main [name=text]')}\n\n# Lo que enseñó el piloto\n\n{learnings}")
    with clock.frozen(MAY):
        send(
            world.open(document.address("issue_final"), world.coordination), changes="Se suma lo que enseñó el piloto."
        )
        return str(world.open(document.get_absolute_url()).url)
