"""S11 without its pilot."""

from __future__ import annotations

import pytest
from django.db import transaction

from tequio.plans.tests import worlds
from tests.browser import Visit
from tests.scenarios import s11_programme

pytest_plugins = ("tests.browser", "tests.flush")
pytestmark = pytest.mark.browser


def test_a_consultation_is_systematised_and_its_ranking_chooses_the_pilot(visit: Visit) -> None:
    with transaction.atomic():
        world = worlds.nuevo_leon(s11_programme.AUGUST)
    s11_programme.choose_topic(world, visit)
    s11_programme.form_team(world, visit)
    s11_programme.launch_programme(world, visit, "Hay que avisar un día antes.")
