"""How the pages of this room look: what axe finds, and what does not fit, at both widths, light and dark."""

from __future__ import annotations

from datetime import datetime

import pytest
from django.test import Client

from tequio.agreements.tests import worlds
from tequio.people.tests import worlds as places
from tests.browser import Look, Visit, axe, overflow

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_every_page_reads_well(
    transactional_db: None, at: datetime, visit: Visit, both_widths: Look, client: Client
) -> None:
    world = places.nuevo_leon(at)
    pledge = worlds.published(world, at)
    one, board = f"/nl/cartas-compromiso/{pledge.public_id}", "/nl/cartas-compromiso/"
    client.force_login(world.coordination.user)
    keeper = {"sessionid": client.cookies["sessionid"].value}
    for path, cookies in (
        (board, {}),
        (pledge.get_absolute_url(), {}),
        (pledge.get_absolute_url(), keeper),
        (f"{board}nueva/", keeper),
        (f"{one}/corregir/", keeper),
    ):
        page = visit(path, look=both_widths, cookies=cookies)
        assert (page.locator("h1").count(), axe(page), overflow(page)) == (1, [], 0), path
