"""Two places for all tests of a file; each test undoes its own changes."""

from __future__ import annotations

import pytest
from django.db import transaction
from django.test import override_settings

from tequio.catalogue.tests.worlds_rows import AT, two_places
from tequio.kit import clock


@pytest.fixture(scope="module")
def founded(django_db_setup, django_db_blocker, tmp_path_factory):
    folder = tmp_path_factory.mktemp("site")
    store = override_settings(FILES_ROOT=folder / "files", COPIES_ROOT=folder / "copies")
    with django_db_blocker.unblock(), store, transaction.atomic():
        yield two_places(AT)
        transaction.set_rollback(True)


@pytest.fixture
def nl(founded, db):
    """See `two_places`. A file that uses it builds no other world."""
    with clock.frozen(AT):
        yield founded
