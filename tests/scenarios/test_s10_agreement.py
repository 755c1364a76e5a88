"""S10, steps 1 and 2 · A template is approved, an ally signs for three datasets, and the milestone needs two proofs.

All without JavaScript. The coordination signs here; the ally, which has no account, on paper.
"""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from playwright.sync_api import Page

from tequio.formalities.tests.worlds_signing import make_pdf
from tequio.gatherings.tests import worlds as gatherings
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.people import actions as people
from tequio.people.tests.codes import make_code
from tequio.people.tests.worlds import SECRET
from tequio.plans.actions import save_milestone
from tequio.plans.tests import worlds as plans
from tequio.tracking.models import Evidence
from tequio.tracking.tests import worlds as tracking
from tests.browser import LOOKS, Visit, axe, overflow
from tests.scenarios.places import found_with_drafts
from tests.scenarios.test_s10_repository import fill, follow, press, read

pytestmark = [pytest.mark.browser, pytest.mark.usefixtures("nothing_counted")]

PLACE = "nl-s10-convenio"
ALLY, DATASETS = "Universidad del Llano", ("Matrícula por carrera", "Calidad del aire", "Arbolado del campus")


@pytest.fixture
def world(live_server: Any, at: datetime, settings: Any) -> SimpleNamespace:
    """A plan whose milestone asks for a report and agreements, an ally in the directory, and the meeting with it."""
    settings.BASE_URL = live_server.url
    made = found_with_drafts(PLACE, at)
    by = {"actor": made.coordination, "at": at}
    like = plans.milestone(made.lab, "Convenios")
    values = {name: getattr(like, name) for name in ("group", "objective", "start", "end", "precision")}
    made.leaf = save_milestone(
        commitment=made.lab,
        values=values | {"title": "Reuniones y adhesiones"},
        means=[{"text": "Reporte", "kind": "activity-report"}, {"text": "Convenios", "kind": "agreement"}],
        parties=[{"name": made.institutions.culture.name, "institution": made.institutions.culture}],
        revision=None,
        **by,
    )
    plans.publish(made, at)
    ally = people.add_institution(jurisdiction=made.jurisdiction, name=ALLY, sector="academia", **by)
    people.keep_ally(institution=ally, shares="Matrícula y ambiente", interest="unknown", **by)
    met = gatherings.session(
        made, at, kind="meeting", title="Presentación a aliados", on=date(2023, 4, 18), precision="day"
    )
    gatherings.report(met, made, at)
    return made


def test_an_ally_signs_and_the_milestone_needs_the_report_too(
    world: SimpleNamespace, at: datetime, visit: Visit, client: Client
) -> None:
    client.force_login(world.coordination.user)
    with clock.frozen(at):
        page = visit(f"/{PLACE}/convenios/", cookies={"sessionid": client.cookies["sessionid"].value}, javascript=False)
        follow(page, "Formato de convenio", "Redactar el formato")
        press(page, "Guardar")
        follow(page, "Anotar su aprobación")
        fill(page, approved_by="Dirección Jurídica", approved_on="2023-04-14")
        press(page, "Publicar")
        page.get_by_role("link", name="Convenios", exact=True).click()
        propose(world, page)
        sign(page)
        prove(world, page, at)

        page = visit(f"/{PLACE}/convenios/?sector=academia", look=LOOKS[0])
        follow(page, "Datos de la universidad")
        wanted = (
            "001/2023",
            "Vigente",
            "Academia",
            "18 de abril de 2023",
            "2 de 2 firmas",
            world.leaf.title,
            *DATASETS,
        )
        assert [one for one in wanted if one not in read(page)] == []
        assert (read(page).count("Cada tres meses · CSV"), axe(page), overflow(page)) == (3, [], 0)


def propose(world: SimpleNamespace, page: Page) -> None:
    """Two parties and three datasets; there is no way to signature before the meeting is named."""
    follow(page, "Proponer un convenio")
    fill(
        page, title="Datos de la universidad", purpose="Abrir sus datos escolares y ambientales.", ends_on="2024-12-31"
    )
    press(page, "Guardar")
    for name, office in ((world.institutions.coordination.name, world.coordination.office.pk), (ALLY, "")):
        follow(page, "Agregar una parte")
        page.select_option("[name=who]", label=name)
        page.select_option("main [name=office]", str(office))
        fill(page, signatory="Titular", declaration="Que es una institución pública con domicilio en Monterrey.")
        press(page, "Guardar")
    for title in DATASETS:
        follow(page, "Agregar un conjunto")
        if title == DATASETS[0]:
            page.select_option("[name=party]", label=ALLY)
            fill(page, first_due_on="2023-09-30")
        fill(page, title=title)
        press(page, "Guardar")
    assert "Poner el convenio a firma" not in read(page)
    follow(page, "Realiza primero la reunión")
    page.select_option("[name=meeting]", index=1)
    press(page, "Guardar", "Poner el convenio a firma")


def sign(page: Page) -> None:
    """As an act is signed."""
    follow(page, "Leer y firmar")
    fill(page, one_time_password=make_code(SECRET))
    page.press("[name=one_time_password]", "Enter")
    page.click("main a[href$='/en-papel/']")
    page.set_input_files("[name=upload]", {"name": "firmas.pdf", "mimeType": "application/pdf", "buffer": make_pdf()})
    page.click("main button[type=submit]")
    page.check("[name=numbers]")
    page.click("main button[type=submit]")
    page.check("[name=shows_personal_data][value=no]")
    page.click("main button[type=submit]")
    follow(page, "Convenio 001")
    press(page, "Ponerlo en vigor")


def prove(world: SimpleNamespace, page: Page, at: datetime) -> None:
    """The agreement alone finishes nothing."""
    page.click("main a[href$='/evidencia/']")
    page.select_option("[name=milestone]", str(world.leaf.pk))
    page.click("main button[type=submit]")
    assert "Convenio 001/2023" in read(page)
    tracking.accept(Evidence.objects.get(milestone__commitment__plan=world.plan), world.monitoring, at)
    with pytest.raises(Refused, match="falta: Informe de actividades"):
        tracking.report(world.leaf, "finished", world.liaison, at)
    report = tracking.hand_in(world.leaf, world.liaison, at, "activity-report")
    tracking.report(world.leaf, "finished", world.liaison, at)
    tracking.accept(report, world.coordination, at)
    assert tracking.standing(world.leaf).code == "finished"
