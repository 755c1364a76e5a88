"""One place for all tests of a file; each test undoes its own changes."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest
from django.db import transaction

from tequio.kit import clock
from tequio.people.tests import worlds

AT = datetime(2023, 6, 12, 15, 0, tzinfo=UTC)


@pytest.fixture(scope="module")
def founded(django_db_setup, django_db_blocker):
    with django_db_blocker.unblock(), transaction.atomic():
        yield worlds.nuevo_leon(AT)
        transaction.set_rollback(True)


@pytest.fixture
def world(founded, db):
    with clock.frozen(AT):
        yield founded
