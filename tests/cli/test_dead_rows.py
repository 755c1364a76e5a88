"""What PostgreSQL keeps of deleted rows, on a server of its own: any other test's transaction would keep them."""

from __future__ import annotations

from typing import Any

import psycopg
import pytest
from django.db.utils import ConnectionHandler

from tequio.kit import journal
from tests import postgres
from tests.cli.installation import POSTGRES

pytestmark = [pytest.mark.slow, pytest.mark.skipif(not POSTGRES, reason="PostgreSQL has a turn of its own")]


def test_deleted_rows_leave_the_files_once_nobody_sees_them(django_db_blocker: Any, monkeypatch: Any) -> None:
    with postgres.server() as server, django_db_blocker.unblock(), psycopg.connect(server.url) as other:
        given = {
            "ENGINE": "django.db.backends.postgresql",
            "NAME": "tequio",
            "USER": "tequio",
            "HOST": str(server.home),
        }
        own = ConnectionHandler({"default": given})["default"]
        monkeypatch.setattr(journal, "connection", own)

        def is_on_disk() -> bool:
            own.cursor().execute("CHECKPOINT")
            files = (server.home / "data" / "base").glob("*/*")
            return any(b"xilotepetl" in one.read_bytes() for one in files)

        own.cursor().execute(
            "CREATE TABLE cells (said text PRIMARY KEY); INSERT INTO cells VALUES ('xilotepetl'), ('x')"
        )
        other.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; SELECT 1")
        own.cursor().execute("DELETE FROM cells WHERE said <> 'x'")
        horizon = journal.find_horizon()

        with pytest.raises(journal.StillKept, match="older transaction"):
            journal.rewrite_tables(["cells"], horizon)
        other.rollback()
        other.execute("SELECT * FROM cells")
        with pytest.raises(journal.StillKept, match="cells is in use"):
            journal.rewrite_tables(["cells"], horizon)
        other.rollback()
        assert is_on_disk()
        journal.rewrite_tables(["cells"], horizon)

        assert not is_on_disk()
        assert other.execute("SELECT * FROM cells").fetchall() == [("x",)]
        own.close()
