"""S05 · The recognition of 2020, from its call to the bank of practices.

Each kind of step is taken in the browser by somebody; where others only do the same, they call its action.
"""

from __future__ import annotations

import re
from datetime import datetime
from io import BytesIO
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from allauth.mfa.totp.internal import auth as totp
from django.core import mail
from django.urls import reverse
from playwright.sync_api import Page

from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.paper.pdf import read_pages
from tequio.people.actions import add_institution
from tequio.people.tests import worlds as people
from tequio.people.tests.codes import make_code
from tequio.practices.applications.models import Application
from tequio.practices.applications.vocab import CRITERIA
from tequio.practices.juries import actions as seating
from tequio.practices.juries.models import JuryMotion
from tequio.practices.juries.queries import juries
from tequio.practices.models import Call
from tequio.practices.rulings.queries import rulings
from tequio.practices.scoring.actions import vote_decision
from tequio.practices.tests import worlds, worlds_rulings, worlds_scoring
from tests.browser import Visit, axe, overflow
from tests.scenarios.places import found_place
from tests.scenarios.test_proposals_and_selection import press, sign_in

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]

PLACE = "nl-s05"


@pytest.mark.soak
def test_a_call_ends_in_three_winners_two_mentions_and_a_bank(
    visit: Visit, live_server: Any, settings: Any, tmp_path: Path
) -> None:
    settings.BASE_URL, settings.FILES_ROOT, settings.KEYS_ROOT = live_server.url, tmp_path / "files", tmp_path / "keys"
    world = found_place(PLACE, datetime.fromisoformat("2019-11-01T12:00Z"))
    world.site, page = live_server.url, visit(f"/{PLACE}/reconocimientos/")
    story = {
        "2019-12-02T09:00": open_the_call,
        "2020-01-15T12:00": apply,
        "2020-01-16T12:00": admit,
        "2020-01-30T12:00": seat_the_jury,
        "2020-02-08T00:01": come_late,
        "2020-02-10T12:00": approve_the_rubric,
        "2020-02-20T12:00": score,
        "2020-02-26T12:00": break_the_tie,
        "2020-03-04T12:00": rule,
        "2020-03-05T12:00": read_the_results,
    }
    for when, step in story.items():
        with clock.frozen(datetime.fromisoformat(f"{when}-06:00")):
            step(world, page, clock.now())


def open_the_call(world: SimpleNamespace, page: Page, at: datetime) -> None:
    sign_in(page, world.coordination, page.url)
    follow(page, "Escribir una convocatoria")
    page.select_option("[name=convener]", str(world.institutions.coordination.pk))
    fill(
        page,
        title="Prácticas Exitosas 2020",
        objective="Compartir lo que funciona.",
        bases="Una.\nOtra.",
        contact="Oficina",
    )
    send(page, opens_at="2019-12-02", closes_at="2020-02-07", jury_by="2020-01-30", results_by="2020-03-06")
    follow(page, "Publicar")
    send(page)
    assert "7 de febrero de 2020 a las 23:59, hora del centro. No habrá prórroga." in page.inner_text("main")
    world.call, world.url = Call.objects.get(jurisdiction__slug=PLACE), page.url


def apply(world: SimpleNamespace, page: Page, at: datetime) -> None:
    sign_in(page, world.citizen, world.url)
    follow(page, "Postular una práctica")
    fill(page, **{name: worlds.PRACTICE[name] for name in ("title", "applicant", "before", "results")})
    fill(page, began_on="2014-06-01", objective="á" * 501, milestones="h" * 251, **dict.fromkeys(CRITERIA, "c" * 141))
    page.select_option("[name=sector]", "civil-society")
    page.select_option("[name=stage]", "early")
    for box in page.locator(
        "[name=components]:not([value=accountability]), [value=public], [name=allows_bank], [name=accepts_bases]"
    ).all():
        box.check()
    assert page.locator(".counter.over [data-count]").all_inner_texts() == ["501", "251", *["705"] * 5]
    assert (axe(page), overflow(page)) == ([], 0)
    send(page)
    for why in (
        "2014, fuera del periodo",
        "en esa etapa",
        "Le falta: rendición de cuentas",
        "500: quita 1",
        "250: quita 1",
        "700: quita 5",
    ):
        assert why in page.inner_text("#checklist")
    assert "Enviar la postulación" not in page.inner_text("main")

    follow(page, "Editar la postulación")
    page.select_option("[name=stage]", "concluded")
    page.check("[value=accountability]")
    send(page, began_on="2015-01-01", objective="á" * 500, milestones="h" * 250, technology="c" * 136)
    follow(page, "Agregar evidencia")
    page.select_option("[name=kind]", "beneficiaries")
    page.set_input_files("[name=upload]", {"name": "voces.txt", "mimeType": "text/plain", "buffer": b"Nos sirve.\n"})
    page.check("[name=has_consent]")
    send(page, title="Voces del barrio")
    press(page, "Enviar la postulación")
    assert ("P-0001" in page.inner_text("#receipt"), axe(page), overflow(page)) == (True, [], 0)
    world.receipt = page.url


def admit(world: SimpleNamespace, page: Page, at: datetime) -> None:
    sign_in(page, world.coordination, world.url)
    follow(page, "Postulaciones recibidas", "P-0001", "Decidir si se admite")
    page.check("[value=yes]")
    send(page, reason="Cumple las bases.")
    worlds.admitted(
        world,
        world.call,
        world.monitoring,
        at,
        title="De la universidad",
        applicant="Observatorio del Plan",
        sector="academia",
    )
    for number in range(3, 7):
        worlds.admitted(world, world.call, world.liaison, at, title=f"Práctica {number}")
    world.marks = dict(zip(Application.objects.filter(call=world.call), (10, 9, 7, 7, 6, 5), strict=True))
    world.late = worlds.drafted(world.call, world.citizen, at, title="Tardía")


def seat_the_jury(world: SimpleNamespace, page: Page, at: datetime) -> None:
    """The first of the seven sits for the university."""
    world.jurors = [worlds_scoring.outsider(f"integrante{n}", at) for n in range(7)]
    page.goto(world.url)
    follow(page, "Formar el jurado")
    send(page, scores_due="2020-02-25")
    follow(page, "Agregar un cargo al jurado")
    page.select_option("[name=institution]", world.institutions.monitoring.public_id)
    send(page, email=world.jurors[0].user.email)
    drain()
    (letter,) = (one for one in mail.outbox if one.to == [world.jurors[0].user.email])
    sign_in(page, world.jurors[0], re.findall(r"http\S+/invitacion/\S+", str(letter.body))[0])
    send(page)
    world.jury, by = juries().get(call=world.call), {"actor": world.coordination, "at": at}
    for number, juror in enumerate(world.jurors[1:]):
        body = add_institution(jurisdiction=world.jurisdiction, name=f"Instituto {number}", sector="academia", **by)
        worlds_scoring.accept(
            seating.add_seat(jury=world.jury, institution=body, email=juror.user.email, **by), juror, at
        )
    world.bench = world.site + world.jury.get_absolute_url()
    sign_in(page, world.coordination, world.bench)
    follow(page, "Publicar la lista del jurado")
    send(page)
    sign_in(page, world.citizen, world.site + world.late.get_absolute_url())


def come_late(world: SimpleNamespace, page: Page, at: datetime) -> None:
    """Her page was opened while there was time."""
    press(page, "Enviar la postulación")
    assert "cerró el 7 de febrero de 2020 a las 23:59" in page.inner_text("main")
    sign_in(page, world.coordination, world.site + reverse("practices:extend_call", args=[PLACE, world.call.public_id]))
    assert "Nadie puede prorrogarla" in page.inner_text("main")


def approve_the_rubric(world: SimpleNamespace, page: Page, at: datetime) -> None:
    sign_in(page, world.jurors[0], world.bench)
    follow(page, "Proponer una rúbrica")
    send(page, criteria="Impacto: 3\nParticipación: 1", best_mark="10")
    carry(world, page, seating.vote_rubric)
    assert "Proponer una rúbrica" not in page.inner_text("main")


def score(world: SimpleNamespace, page: Page, at: datetime) -> None:
    for juror in world.jurors[1:]:
        seating.declare_conflicts(jury=world.jury, conflicts=(), actor=juror, at=at)
    worlds_scoring.seal(world.jury, world.jurors[1:], at, world.marks)
    sign_in(page, world.jurors[0], world.bench)
    follow(page, "Declarar mis conflictos")
    page.check("[name=is_whole]")
    send(page)
    page.goto(world.bench)
    follow(page, "Mi boleta")
    assert "Conflicto de interés" in page.inner_text(".placing:has-text('De la universidad')")
    follow(page, "Obras a la vista")
    assert download(page, "Voces del barrio") == b"Nos sirve.\n"
    for mark in (10, 7, 7, 6, 5):
        for criterion in ("c1", "c2"):
            page.check(f"[name={criterion}][value='{mark}']")
        send(page, for_applicant="Sus resultados se pueden comprobar.")
    follow(page, "Sellar mi boleta")
    send(page)
    page.click("summary:has-text('Abrir todas las boletas')")
    press(page, "Sí, abrir todas las boletas")


def break_the_tie(world: SimpleNamespace, page: Page, at: datetime) -> None:
    follow(page, "Proponer el fin de la calibración")
    send(page)
    carry(world, page, vote_decision)
    sign_in(page, world.jurors[0], page.url)
    follow(page, "Proponer un desempate")
    page.select_option("[name=p3]", label="P-0004 · Práctica 4")
    page.select_option("[name=p4]", label="P-0003 · Práctica 3")
    send(page, reason="Llega a más gente.")
    carry(world, page, vote_decision)


def rule(world: SimpleNamespace, page: Page, at: datetime) -> None:
    sign_in(page, world.coordination, world.url)
    follow(page, "Preparar el acta del dictamen")
    send(page, city="Monterrey")
    results = page.url
    totp.TOTP.activate(world.jurors[0].user, people.SECRET)
    sign_in(page, world.jurors[0], results)
    follow(page, "Leer y firmar")
    send(page, one_time_password=make_code(people.SECRET))
    worlds_rulings.sign(rulings().get(call=world.call), at)
    sign_in(page, world.citizen, world.receipt)
    assert page.request.get(results).status == 404
    sign_in(page, world.coordination, results)
    follow(page, "Publicar los resultados")
    send(page)
    follow(page, "Anunciar cuándo y dónde")
    send(page, ceremony="III Cumbre Nacional", ceremony_on="2020-03-25", venue="Auditorio")


def read_the_results(world: SimpleNamespace, page: Page, at: datetime) -> None:
    sign_in(page, world.citizen, world.receipt)
    assert "Sus resultados se pueden comprobar." in page.inner_text("#resultado")
    assert page.locator("main form, main a[href$='/retirar/']").count() == 0
    page.context.clear_cookies()
    page.goto(world.url)
    follow(page, "Ver quién ganó")
    assert page.locator("#awards h3").all_inner_texts() == [
        "Obras a la vista",
        "De la universidad",
        "Práctica 4",
        "Práctica 3",
        "Práctica 5",
    ]
    assert [one.split()[0] for one in page.locator("#awards dt").all_inner_texts()] == [
        "Primer",
        "Segundo",
        "Tercer",
        "Mención",
        "Mención",
    ]
    for words in ("definitivos", "III Cumbre Nacional", "Llega a más gente.", "7 de 7"):
        assert words in page.inner_text("main")
    assert "Llega a más gente." in read_paper(page, "Descargar el acta del dictamen (PDF)")
    follow(page, "Su diploma")
    assert "Colectivo Banqueta" in read_paper(page, "Descargar el diploma")
    page.goto(f"{world.site}/{PLACE}/banco-de-practicas/")
    assert [one.title in page.inner_text("main") for one in (*world.marks, world.late)] == [*[True] * 6, False]
    follow(page, "Práctica 6")
    assert "Rendición de cuentas" in page.inner_text("main")


def carry(world: SimpleNamespace, page: Page, vote: Any) -> None:
    """Two more join the first juror's motion, and the fourth vote of seven is cast on this page."""
    motion = JuryMotion.objects.filter(mover__seat__jury=world.jury).latest("pk")
    for juror in world.jurors[1:3]:
        vote(jury=world.jury, number=motion.number, is_for=True, actor=juror, at=clock.now())
    sign_in(page, world.jurors[3], page.url)
    page.click("summary:has-text('Votar a favor')")
    send(page)


def follow(page: Page, *links: str) -> None:
    for words in links:
        assert words in page.inner_text("main")
        page.click(f"main a:has-text('{words}')")


def fill(page: Page, **typed: str) -> None:
    for name, words in typed.items():
        page.fill(f"main [name={name}]", words)


def send(page: Page, **typed: str) -> None:
    fill(page, **typed)
    with page.expect_navigation():
        page.click("main form[method=post] button.btn[type=submit]")
    assert page.locator(".error-summary").all_inner_texts() == []


def download(page: Page, words: str) -> bytes:
    return page.request.get(page.get_by_role("link", name=words).evaluate("link => link.href")).body()


def read_paper(page: Page, words: str) -> str:
    return " ".join(" ".join(read_pages(BytesIO(download(page, words)))).split())
