"""A call for practices…"""

from __future__ import annotations

from datetime import datetime

import pytest
from django.test import Client

from tequio.practices.applications import queries
from tequio.practices.tests import worlds

pytestmark = pytest.mark.django_db


def test_shows_its_bases_and_nothing_of_what_it_received(client: Client, at: datetime) -> None:
    world = worlds.closed_call(at)

    shown = client.get(world.call.get_absolute_url()).text

    assert "El fallo es definitivo." in shown
    assert "Práctica 1" not in shown
    assert list(queries.admitted_to(world.call)) == world.applications
