"""Whatever a room keeps comes back from the lines of a backup."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from django.db import connection

from tequio.config.ops import rows
from tequio.record import guard
from tests.house.sources import nobody

pytestmark = pytest.mark.slow


@pytest.mark.postgres
def test_each_table_is_filled_again_with_its_rows(standing: SimpleNamespace, db: None) -> None:
    tables = rows.tables(rows.applied_migrations())
    dumped = {one: list(rows.dump_rows(one)) for one in tables}
    assert any(one._meta.parents and lines[1:] for one, lines in dumped.items())

    with guard.suspend(connection):
        rows.empty_tables(tables)
        for one in tables:
            rows.load_rows(one, dumped[one])
        connection.check_constraints()

    nobody(one._meta.db_table for one in tables if list(rows.dump_rows(one)) != dumped[one])
