"""The world that holds everything, put up for each file of tests: the fixture `standing`. A test undoes its own."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

import pytest
from django.db import connection, transaction
from django.test import override_settings

from tequio.kit import clock

AT = datetime(2023, 6, 12, 15, 0, tzinfo=UTC)


@pytest.fixture(scope="module")
def standing(
    django_db_setup: None, django_db_blocker: Any, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[SimpleNamespace]:
    """Build the world of `tests/contracts/world.py`; nothing of it stays."""
    from tequio.people.models import Role
    from tequio.people.tests.kept import kept
    from tests.contracts import world  # models exist only once Django is ready

    store = override_settings(FILES_ROOT=tmp_path_factory.mktemp("files"))
    with django_db_blocker.unblock(), store, clock.frozen(AT), transaction.atomic():
        Role.objects.all().delete()  # as after real transactions: the world is built once, whatever ran before
        built = kept(world.build, with_files=True)(AT)
        connection.check_constraints()  # PostgreSQL would look at all of it again after each test
        yield built
        transaction.set_rollback(True)


@pytest.fixture(scope="module")
def no_contexts() -> Iterator[None]:
    """Let the test client keep no copy of each template's context: for a file that reads thousands of pages as text."""
    with patch("django.test.utils.template_rendered", SimpleNamespace(send=lambda **_said: None)):
        yield
