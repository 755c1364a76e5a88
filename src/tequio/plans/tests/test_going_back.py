"""Back to a list that was saved, without JavaScript."""

from __future__ import annotations

import pytest

from tequio.plans.tests import worlds
from tequio.plans.tests.test_writing import as_officer
from tequio.plans.views.workshop import section_url

pytestmark = pytest.mark.browser


def test_the_tick_of_a_removed_row_does_not_pass_to_the_next(visit, transactional_db, at):
    world = worlds.drafts(at)
    rows = [{"name": name} for name in ("Museo del Agua", "Casa del Libro", "Taller del Barro")]
    worlds.section(world.lab, "coresponsible", world.coordination, at, rows=[rows])
    cookies = {name: one.value for name, one in as_officer(world.coordination).cookies.items()}
    page = visit(section_url(world.lab, "coresponsible"), cookies=cookies, javascript=False)
    page.check("[name=rows-0-DELETE]")
    with page.expect_navigation():
        page.press("[name=rows-0-name]", "Enter")

    page.go_back()

    assert page.input_value("[name=rows-0-name]") == "Casa del Libro"
    assert not page.is_checked("[name=rows-0-DELETE]")
