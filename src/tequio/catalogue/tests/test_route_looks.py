"""How the route, its board and a plan look: what axe finds, and what does not fit."""

from __future__ import annotations

from datetime import datetime

import pytest
from django.test import Client
from django.urls import reverse

from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_checking import check_here, send_file, write_people
from tequio.catalogue.tests.worlds_planning import add_plans
from tequio.catalogue.tests.worlds_route import add_step
from tequio.people.tests import worlds as places
from tests.browser import Look, Visit, axe, overflow

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_the_pages_of_those_who_open_data_read_well(
    transactional_db: None, at: datetime, visit: Visit, both_widths: Look, client: Client
) -> None:
    world = places.nuevo_leon(at)
    world.dataset = worlds.published(world, at, by_sex="no")
    add_step(world, at)
    add_plans(world, at)
    check_here(send_file(world, world.dataset, at, write_people()), at)
    client.force_login(world.liaison.user)
    for path in (
        reverse("catalogue:route", args=["nl", world.dataset.public_id]),
        reverse("catalogue:board", args=["nl"]),
        world.publication_plan.get_absolute_url(),
    ):
        page = visit(path, look=both_widths, cookies={"sessionid": client.cookies["sessionid"].value})
        assert (page.locator("h1").count(), axe(page), overflow(page)) == (1, [], 0), path
