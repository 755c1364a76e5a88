"""What is left to do after a test that used the database. A pytest plugin: naming it is enough."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest

# What Django derives from the models, and would write again after each flush.
_DERIVED = {"auth_permission", "django_content_type"}
# Django does not know these. A row left in one would count against later tests, which would build their worlds anew.
WITHOUT_MODEL = {"tequio_cache", "portal_words"}


@pytest.fixture(autouse=True, scope="session")
def emptied_between_tests() -> Iterator[None]:
    """After real transactions delete all rows, sooner than Django truncates them; the record's too."""
    from django.db import connection, transaction
    from django.test import TransactionTestCase

    from tequio.record import guard

    def empty(_case: TransactionTestCase) -> None:
        tables = set(connection.introspection.django_table_names(only_existing=True, include_views=False)) - _DERIVED
        with guard.suspend(connection), transaction.atomic(), connection.cursor() as cursor:
            for table in sorted(tables | WITHOUT_MODEL):
                cursor.execute(f'DELETE FROM "{table}"')

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(TransactionTestCase, "_fixture_teardown", empty)
        yield


@pytest.fixture(autouse=True, scope="session")
def keys_checked_after_writing() -> Iterator[None]:
    """Let SQLite look at every foreign key again only if something was written since it last did."""
    from django.test import TestCase

    should_check, checked = TestCase._should_check_constraints, [None]

    def is_due(case: TestCase, connection: Any) -> bool:
        if not should_check(case, connection):
            return False
        writes = getattr(connection.connection, "total_changes", None)  # PostgreSQL has no such count
        is_new, checked[0] = writes is None or writes != checked[0], writes
        return is_new

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(TestCase, "_should_check_constraints", is_due)
        yield
