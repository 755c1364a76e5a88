"""A workshop…"""

from datetime import datetime

import pytest

from tequio.gatherings.tests.worlds_forum import browser
from tequio.training.tests import worlds

pytestmark = pytest.mark.django_db


def test_has_the_page_of_its_gathering(at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    made = worlds.announced(world, at)
    assert made.gathering.title in browser(world.coordination).get(made.get_absolute_url()).text
