"""How the authors' pages look: what axe finds, and what does not fit, at both widths, light and dark."""

from __future__ import annotations

from datetime import datetime

import pytest
from django.test import Client

from tequio.drafting.tests import worlds
from tequio.people.tests import worlds as places
from tests.browser import Look, Visit, axe, overflow

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_every_page_reads_well(
    transactional_db: None, at: datetime, visit: Visit, both_widths: Look, client: Client
) -> None:
    world = places.nuevo_leon(at)
    document = worlds.in_review(world, at, aliases=["Cuaderno de trabajo"], isbn="9780306406157", print_run=1500)
    worlds.reissue(world, document, at)
    worlds.rewrite(world, document, at, worlds.TEXT + "\nUn párrafo más.")
    client.force_login(world.coordination.user)
    for name in ("workbench", "edit", "working_copy", "drafts"):
        page = visit(document.address(name), look=both_widths, cookies={"sessionid": client.cookies["sessionid"].value})
        assert (page.locator("h1").count(), axe(page), overflow(page)) == (1, [], 0), name
