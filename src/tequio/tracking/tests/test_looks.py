"""How the pages of this room look: what axe finds, and what does not fit, at both widths, light and dark."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from decimal import Decimal
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from tequio.kit import clock
from tequio.plans.tests import worlds as plans
from tequio.tracking.tests import worlds
from tests.browser import Look, Visit, axe, overflow

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def world(transactional_db: None, that_day: datetime) -> SimpleNamespace:
    """A milestone finished, one under review, one stuck; an indicator under review."""
    made = worlds.nuevo_leon(that_day)
    worlds.finish(worlds.milestone(made.lab, "Reglas"), made.liaison, made.coordination, that_day)
    made.waiting = worlds.milestone(made.lab, "Convenios")
    worlds.hand_in(made.waiting, made.liaison, that_day, kind="agreement", upload=worlds.text_file())
    worlds.report(made.waiting, "finished", made.liaison, that_day)
    worlds.report(worlds.milestone(made.lab, "Inventario"), "stuck", made.liaison, that_day, note="Faltan datos.")
    made.filled = worlds.filled_format(made, that_day)
    worlds.prove(made.filled, made.liaison, that_day)
    return made


def address(name: str, thing: Any) -> str:
    return reverse(f"tracking:{name}", args=["nl", thing.public_id, thing.slug])


@pytest.mark.soak
def test_every_page_reads_well(
    world: SimpleNamespace, visit: Visit, both_widths: Look, client_of: Callable[[Any], Client]
) -> None:
    public = [address(name, world.plan) for name in ("plan", "plan_progress", "alerts")]
    public += [address(name, world.lab) for name in ("commitment", "commitment_progress", "gantt", "evidence")]
    public += [address("milestone", world.waiting), address("commitment_progress", world.sheet)]
    public += [reverse(f"tracking:{name}", args=["nl"]) for name in ("plans", "late", "unproven", "changes")]
    public += [world.institutions.culture.get_absolute_url() + query for query in ("", "?ver=pasos")]
    for path in public:
        page = visit(path, look=both_widths)
        assert (axe(page), overflow(page)) == ([], 0), path
    private = (
        (world.coordination, ["to_review", "milestone", "filled"]),
        (world.liaison, ["mine", "milestone", "filled"]),
    )
    for actor, names in private:
        signed_in = {"sessionid": client_of(actor).cookies["sessionid"].value}
        known = {
            "to_review": reverse("tracking:to_review", args=["nl"]),
            "mine": reverse("tracking:mine"),
            "milestone": address("milestone", world.waiting),
            "filled": world.filled.get_absolute_url(),
        }
        for name in names:
            page = visit(known[name], look=both_widths, cookies=signed_in)
            assert (axe(page), overflow(page)) == ([], 0), name


def test_on_a_desk_what_must_be_read_first_stands_above_the_button(
    world: SimpleNamespace, visit: Visit, client_of: Callable[[Any], Client]
) -> None:
    draft = plans.lab(world, world.plan, clock.now(), title="Un borrador")
    for actor, path, words in (
        (world.coordination, reverse("plans:delete_draft", args=["nl", draft.public_id]), "main .notice"),
        (world.liaison, reverse("people:delete-account"), "main .columns"),
        (world.coordination, reverse("account_email"), "main h1"),
    ):
        page = visit(path, cookies={"sessionid": client_of(actor).cookies["sessionid"].value})
        above, form = page.locator(words).first.bounding_box(), page.locator("main form").first.bounding_box()
        assert above
        assert form
        assert form["y"] >= above["y"] + above["height"], path


def test_a_refused_report_reads_well_without_javascript(
    world: SimpleNamespace, visit: Visit, both_widths: Look, client_of: Callable[[Any], Client]
) -> None:
    signed_in = {"sessionid": client_of(world.liaison).cookies["sessionid"].value}
    path = address("milestone", worlds.milestone(world.lab, "Repositorio"))
    page = visit(path, look=both_widths, cookies=signed_in, javascript=False)
    page.locator("#report input[value=stuck]").check()
    page.click("#report button[type=submit]")

    assert page.locator("#id_report-note_error").is_visible()
    assert overflow(page) == 0


def test_many_are_reported_with_their_evidence_without_javascript(
    world: SimpleNamespace, visit: Visit, both_widths: Look, client_of: Callable[[Any], Client]
) -> None:
    leaf, other = worlds.milestone(world.lab, "Repositorio"), worlds.counted(world.waiting, "10")
    worlds.report(other, "in-progress", world.liaison, clock.now())
    signed_in = {"sessionid": client_of(world.liaison).cookies["sessionid"].value}
    page = visit(reverse("tracking:bulk"), look=both_widths, cookies=signed_in)
    assert (axe(page), overflow(page)) == ([], 0)
    page = visit(reverse("tracking:bulk"), look=both_widths, cookies=signed_in, javascript=False)
    row = page.locator(f"#r-{leaf.public_id}")
    row.locator("select").first.select_option("finished")
    row.locator("summary").click()
    row.locator("input[type=file]").first.set_input_files(
        {"name": "acta.txt", "mimeType": "text/plain", "buffer": "Acta de la sesión".encode()}
    )
    row.locator("[name$=happened_on]").fill("2999-01-01")
    page.locator(f'[name="{other.public_id}-value"]').fill("3,5")
    page.get_by_role("button", name="Guardar", exact=True).click()

    assert overflow(page) == 0
    assert worlds.standing(other).value == Decimal("3.5")
    assert "acta.txt" in page.locator("main").inner_text()
    page.locator("[name$=happened_on]").fill("")
    page.get_by_role("button", name="Guardar", exact=True).click()
    assert worlds.standing(leaf).code == "claim"
