"""Two places for all tests of a file; each test undoes its own changes."""

from __future__ import annotations

import pytest

from tequio.ark.tests import worlds
from tequio.people.models import Jurisdiction
from tequio.people.tests import worlds as people


@pytest.fixture(scope="module")
def founded(django_db_setup, django_db_blocker, tmp_path_factory):
    with worlds.passing_site(tmp_path_factory.mktemp("site"), django_db_blocker):
        world = people.nuevo_leon(worlds.AT)
        world.elsewhere = Jurisdiction.objects.create(slug="son", name="Sonora", level="state")
        yield world


@pytest.fixture
def places(founded, db):
    return founded
