"""The new kinds on a narrow telephone without JavaScript, by keyboard alone; and the pages where they are written."""

from __future__ import annotations

from datetime import datetime

import pytest
from django.test import Client

from tequio.kit import clock
from tequio.people.tests import worlds as people
from tequio.questionnaires import queries
from tequio.questionnaires.tests import worlds, worlds_kinds
from tests.browser import NARROW, Look, Visit, axe, overflow

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_every_kind_is_answered_by_keyboard_and_its_editor_reads_well(
    transactional_db: None, at: datetime, visit: Visit, client: Client
) -> None:
    with clock.frozen(at):
        world = people.nuevo_leon(at)
        draft, other = worlds_kinds.draft(world, at), worlds_kinds.draft(world, at)
        response = worlds.begin(worlds.publish(other.questionnaire, world, at), world.coordination, at)
        client.force_login(world.coordination.user)
        how = {"look": Look(NARROW), "cookies": {"sessionid": client.cookies["sessionid"].value}}

        page = visit(f"/nl/cuestionarios/respuestas/{response.public_id}/", javascript=False, **how)
        page.get_by_label("Sí", exact=True).focus()
        yes_and_two, ranking = "Space Tab Space ArrowDown", "Tab Tab 2 Tab Tab 1"
        for key in f"{yes_and_two} {ranking} Tab Space Tab Space ArrowDown ArrowDown Tab".split():
            page.keyboard.press(key)
        page.keyboard.type("25.6866, -100.3161")
        with page.expect_navigation():
            page.keyboard.press("Enter")

        assert {one.question.code: one.answer_value for one in queries.answers_of(response)} == {
            "used": True,
            "ease": 2,
            "topics": ["roads", "water"],
            "service": ["pressure:bad", "bills:good"],
            "where": "25.68660 -100.31610",
        }
        here, key = draft.questionnaire.get_absolute_url(), draft.questions.get(code="where").pk
        page = visit(f"{here}vista-previa/?idioma=en", **how)
        assert page.locator(".asked[data-code]:visible").count() == 2
        page.get_by_label("Yes").check()
        page.get_by_label("Water").select_option("1")
        assert page.locator(".asked[data-code]:visible").count() == 4
        assert (axe(page), overflow(page)) == ([], 0)
        for path in (f"pregunta/{key}/condicion/?pregunta=service", "traducir/en/"):
            page = visit(here + path, **how)
            assert (axe(page), overflow(page)) == ([], 0), path
        page = visit(f"{here}preguntas/{key}/", **how)
        assert not page.locator("#id_rows").is_visible()
        page.select_option("#id_kind", "matrix")
        assert (page.locator("#id_rows").is_visible(), page.locator("#id_points").is_visible()) == (True, False)
