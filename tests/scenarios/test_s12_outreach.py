"""S12 · Outreach under electoral restrictions, to its final report. Without JavaScript; the figures are the demo's."""

from __future__ import annotations

import json
from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import transaction

from tequio.agreements.tests import worlds as pledges
from tequio.gatherings.tests import worlds as gatherings
from tequio.kit import clock
from tequio.outreach.campaigns.tasks import release_due_bulletins
from tequio.outreach.tests.worlds import browse
from tequio.people.actions import add_institution
from tequio.tracking.tests import worlds as tracking
from tequio.training.tests.worlds_classroom import read_letters
from tests.browser import LOOKS, Visit, axe, overflow
from tests.house.sources import ROOT
from tests.scenarios import s12_guard, s12_inbox, s12_report, s12_social
from tests.scenarios.test_s09_workshop import press, read, send

pytestmark = [pytest.mark.browser, pytest.mark.usefixtures("nothing_counted")]

BEFORE, LAUNCH, MAY, JUNE = (datetime(2024, *day, 17, tzinfo=UTC) for day in ((2, 1), (2, 28), (5, 31), (6, 24)))
TOLD = {line[2]: line[3] for line in json.loads((ROOT / "demo/campaigns/nuevo-leon.json").read_bytes())}
CALENDAR = "/nl/calendario-de-difusion/"


@pytest.mark.soak
def test_a_guide_is_made_known_within_the_electoral_law(live_server: Any, visit: Visit, settings: Any) -> None:
    settings.BASE_URL = live_server.url
    with transaction.atomic():
        world = tracking.nuevo_leon(BEFORE)
    lend_browser(world, visit)
    with clock.frozen(LAUNCH):
        present_the_guide(world)
        hand_out_copies(world)
        start_the_campaign(world)
    s12_guard.walk(world)
    with clock.frozen(MAY):
        see_what_leaves(world)
    with clock.frozen(JUNE):
        pledge_practices(world)
    s12_inbox.walk(world)
    s12_social.walk(world)
    s12_report.walk(world)


def lend_browser(world: SimpleNamespace, visit: Visit) -> None:
    """Let each step `open` a page as somebody, or as a stranger on a telephone, and `check` a public one."""
    sessions: dict[int, dict[str, str]] = {}

    def open_page(path: str, who: Any = None) -> Any:
        if who is None:
            return visit(path, look=LOOKS[0], javascript=False)
        if who.user.pk not in sessions:
            sessions[who.user.pk] = {"sessionid": browse(who).cookies["sessionid"].value}
        return visit(path, cookies=sessions[who.user.pk], javascript=False)

    def check_page(path: str) -> None:
        page = visit(path)
        assert (axe(page), overflow(page)) == ([], 0)

    world.open, world.check = open_page, check_page


def add_to_strategy(world: SimpleNamespace, button: str) -> Any:
    return press(world.open(world.strategy, world.coordination), button)


def present_the_guide(world: SimpleNamespace) -> None:
    page = press(world.open("/nl/estrategias-de-comunicacion/", world.coordination), "Escribir una estrategia")
    send(page, **TOLD["campaign"] | {"commitment": world.lab.pk})
    world.strategy = press(page, "Publicar").url
    told = TOLD["launch"]
    met = gatherings.session(world, LAUNCH, kind="presentation", on=LAUNCH.date(), precision="day", **told["gathering"])
    world.presented = gatherings.report(met, world, LAUNCH, lessons=[])
    add_to_strategy(world, "Agregar una presentación")
    send(page, title=told["title"], gathering=met.pk, portals="\n".join(told["portals"]), release=told["release"])
    public = world.open(press(page, "Publicar").url)
    assert "Museo Metropolitano de Monterrey" in read(public)
    assert "En todos los portales el mismo día" in read(public)
    assert public.locator("main a[href$='.example/guia']").count() == 3


def hand_out_copies(world: SimpleNamespace) -> None:
    page = add_to_strategy(world, "Anotar ejemplares")
    send(page, title="Guías", on=LAUNCH.date(), gathering=world.presented.pk, rows="Asistentes\t148\tMonterrey")
    press(page, "Publicar")
    add_to_strategy(world, "Anotar ejemplares")
    send(page, "suman 300", title="Más guías", on=LAUNCH.date(), rows="\n".join(TOLD["handout"]["rows"]), stated=310)
    send(page, stated=300)
    assert "Total 300" in read(press(page, "Publicar"))
    public = world.open("/nl/difusion/")
    assert "Ha llegado al menos a 2 de los 51 municipios" in read(public)
    assert "448 Ejemplares entregados 148 En eventos 300" in read(press(public, "Quién los recibió"))


def start_the_campaign(world: SimpleNamespace) -> None:
    for title, at, channel, audience, button in (
        ("Ya hay guía", LAUNCH, "networks", "public", "Liberarla ahora"),
        ("Nuestros logros", MAY, "networks", "public", "Programarla"),
        ("Circular de la guía", MAY, "internal", "servants", "Programarla"),
    ):
        page = add_to_strategy(world, "Agregar una publicación")
        send(page, title=title, on=at.date(), channel=channel, audience=audience, text="Conoce la guía.")
        press(page, button)
        if at == LAUNCH:
            assert "Personas que lo recibirán: 1" in read(page)
            press(page, "Sí, liberarla ahora")
    assert len(read_letters("Ya hay guía")) == 1


def see_what_leaves(world: SimpleNamespace) -> None:
    release_due_bulletins.call()
    assert ["Circular" in one.subject for one in read_letters("Para difundir hoy")] == [True]
    assert world.open(CALENDAR).locator("main tbody th").all_inner_texts() == ["Ya hay guía"]
    page = press(world.open(CALENDAR, world.coordination), "Pedir visto bueno o cambiar la fecha")
    assert "Retenida por la veda" in read(page)
    send(press(page, "Moverla a otro día"), on=JUNE.date())
    with clock.frozen(JUNE):
        release_due_bulletins.call()
        assert "Nuestros logros" in read(world.open(CALENDAR))


def pledge_practices(world: SimpleNamespace) -> None:
    """One letter is typed; the other six go through the actions that its page calls."""
    titles = [f"Práctica {n}" for n in range(12)]
    page = world.open("/nl/cartas-compromiso/nueva/", world.coordination)
    letter = pledges.letter(world, JUNE) | {"institution": world.institutions.culture.pk, "commitment": world.lab.pk}
    send(page, "13", **letter | {"practices": "\n".join(titles), "stated": 13})
    send(page, practices="\n".join(titles[:3]), stated=3)
    press(page, "Publicar")
    for n, count in enumerate((3, 2, 2, 1, 1, 1)):
        body = add_institution(
            jurisdiction=world.jurisdiction,
            name=f"Instituto {n}",
            sector="government",
            actor=world.coordination,
            at=JUNE,
        )
        pledges.published(world, JUNE, institution=body, practices=titles[:count], commitment=world.lab)
    assert world.open("/nl/cartas-compromiso/").locator(".figure-value").all_inner_texts()[:2] == ["7", "13"]
