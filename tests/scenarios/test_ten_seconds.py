"""A citizen with an old telephone sees in its first screen whether it was kept, who answers and what to do next."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from playwright.sync_api import Page

from tequio.contributions import actions as contributions
from tequio.kit import clock
from tequio.people import actions as people
from tequio.plans.models import Commitment, Milestone, Party
from tequio.tracking.models import Standing
from tequio.tracking.tests import worlds
from tequio.tracking.vocab import Outcome
from tests.browser import NARROW, Look, Visit, overflow

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]

HEIGHT, MOST_STEPS = 640, 10
SKIP = ["Tab", "Enter"]  # to the content
PAST, SOON, FAR = date(2020, 12, 1), date(2023, 12, 1), date(2025, 6, 1)
SHORT = "Modelo de datos abiertos"
LONG = "Innovar para participar con datos abiertos: un laboratorio con gobiernos, universidades y sociedad civil"
ENDLESS = f"{LONG}, que " + "publique cada año lo que la gente pide saber y lo explique en palabras sencillas, " * 5
BODY = "Instituto Estatal de Transparencia, Acceso a la Información y Protección de Datos Personales"
KEPT, CLAIM = {"status": "finished", "finished_on": date(2020, 11, 3)}, {"status": "finished", "is_claim": True}
GOING, STUCK, GIVEN_UP = ({"status": one} for one in ("in-progress", "stuck", "incomplete"))
# Its title, its end, how its steps stand, and what the first words of the answer must be.
STATES: dict[Outcome, tuple[str, date, list[dict[str, Any]], str]] = {
    Outcome.OVERDUE: (SHORT, PAST, [KEPT, GOING, STUCK], "Todavía no se cumple."),
    Outcome.KEPT: (LONG, PAST, [KEPT, KEPT], "Sí se cumplió."),
    Outcome.KEPT_LATE: (
        ENDLESS,
        PAST,
        [KEPT | {"finished_on": date(2021, 9, 9)}, KEPT],
        "Sí se cumplió, pero con atraso.",
    ),
    Outcome.CLAIMED: (ENDLESS, PAST, [KEPT, CLAIM], "Se reporta como terminado; falta verificarlo."),
    Outcome.FAILED: (SHORT, PAST, [KEPT, GIVEN_UP], "No se cumplió."),
    Outcome.LATE: (LONG, SOON, [GOING | {"end": PAST}, {}], "Todavía no se cumple y va con atraso."),
    Outcome.STUCK: (SHORT, SOON, [KEPT, STUCK], "Todavía no se cumple: está atorado."),
    Outcome.POSTPONED: (
        ENDLESS,
        PAST,
        [GOING | {"end": FAR, "first": PAST}, KEPT],
        "Todavía no se cumple: algún paso se aplazó.",
    ),
    Outcome.UNDER_WAY: (LONG, SOON, [KEPT, GOING, {}], "Todavía no se cumple, pero está en marcha."),
    Outcome.SILENT: (SHORT, SOON, [{}, {}], "No se sabe cómo va."),
    Outcome.NOT_BEGUN: (SHORT, FAR, [{"start": date(2025, 1, 1)}], "Todavía no empieza."),
    Outcome.NO_STEPS: (LONG, SOON, [], "No hay cómo saber si se cumple."),
}


@pytest.fixture
def world(transactional_db: None, at: datetime, settings: Any) -> Iterator[SimpleNamespace]:
    settings.IS_DEMO = True  # its notice takes room too
    with clock.frozen(at):
        yield worlds.nuevo_leon(at)


def promise(world: SimpleNamespace, title: str, end: date, steps: list[dict[str, Any]], body: Any) -> Commitment:
    known = {"plan": world.plan, "template": world.lab.template, "state": "published", "text": "Abrir los datos."}
    made = Commitment.objects.create(**known, title=title, start=date(2020, 1, 1), end=end)
    Party.objects.create(commitment=made, section="government", role="lead", name=body.name, institution=body)
    for number, step in enumerate(map(dict, steps), start=1):
        days = {
            "start": step.pop("start", None),
            "end": step.pop("end", end),
            "original_ends_on": step.pop("first", None),
        }
        leaf = Milestone.objects.create(commitment=made, order=number, title=f"Publicar la base {number}", **days)
        if step:
            Standing.objects.create(milestone=leaf, is_confirmed=True, **step)
    return made


def count_steps_to_ask(page: Page, first: list[str]) -> int:
    """Press some keys at the top of a page and then Tab, until the way to its questions has the focus."""
    keys = [*first, *["Tab"] * (MOST_STEPS + 1)]
    for count, key in enumerate(keys, start=1):
        page.keyboard.press(key)
        if page.evaluate(r"/\/preguntas\/|#write$/.test(document.activeElement.href || '')"):
            return count
    return len(keys)


def test_the_first_screen_answers_in_every_state(
    world: SimpleNamespace, visit: Visit, at: datetime, tmp_path: Path
) -> None:
    assert set(STATES) == set(Outcome)
    long = people.add_institution(
        jurisdiction=world.jurisdiction, name=BODY, sector="government", actor=world.coordination, at=at
    )
    for number, (title, end, steps, answer) in enumerate(STATES.values()):
        body = world.institutions.culture if title == SHORT else long
        made = promise(world, title, end, steps, body)
        if title == ENDLESS:
            said = {"thing": made.urn, "jurisdiction": world.jurisdiction, "kind": "dispute", "text": "No es así."}
            contributions.submit_contribution(**said, actor=worlds.STRANGER, at=at)
        page = visit("/robots.txt", look=Look(NARROW), javascript=False)
        page.set_viewport_size({"width": NARROW, "height": HEIGHT})
        page = visit(made.get_absolute_url(), look=Look(NARROW), javascript=False)
        page.screenshot(path=tmp_path / f"{number:02}.png")  # for whoever wants to look

        seen = {
            "the answer": page.locator("#answer > strong", has_text=answer),
            "who answers": page.locator("#who").get_by_role("link", name=body.name),
            "asking": page.get_by_role("link", name="Preguntar", exact=True),
            "following": page.get_by_role("link", name="Seguir", exact=True),
        }
        for name, one in seen.items():
            assert one.count() == 1, (answer, name)
            box = one.bounding_box()
            assert box
            assert 0 <= box["y"] < box["y"] + box["height"] <= HEIGHT, (answer, name)
        assert overflow(page) == 0, answer


def test_the_keyboard_reaches_the_questions_of_a_page_in_ten_steps(world: SimpleNamespace, visit: Visit) -> None:
    things = (world.lab, world.sheet, worlds.milestone(world.lab, "Reglas"), world.institutions.culture)

    for path in [one.get_absolute_url() for one in things]:
        assert count_steps_to_ask(visit(path), SKIP) <= MOST_STEPS, path
    for path in ("/nl/", world.plan.get_absolute_url()):
        assert count_steps_to_ask(visit(path), []) == 2, path
