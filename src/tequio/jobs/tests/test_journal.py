"""What is erased while a backup reads leaves SQLite's files when the backup ends."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import pytest
from django.db import connection

from tequio.jobs import actions, worker
from tequio.jobs.models import SuspendedAddress
from tequio.kit import clock


@pytest.mark.one_database
@pytest.mark.skipif(connection.vendor != "sqlite", reason="only SQLite has this journal")
def test_a_job_tries_again_until_the_reader_is_gone(transactional_db, at, monkeypatch):
    monkeypatch.setitem(connection.settings_dict["OPTIONS"], "timeout", 0)
    path = Path(connection.settings_dict["NAME"])

    def is_kept():
        return any(b"xilotepetl" in Path(f"{path}{end}").read_bytes() for end in ("", "-wal"))

    row = SuspendedAddress.objects.create(pk="xilotepetl", since=at)
    with closing(sqlite3.connect(path, isolation_level=None)) as backup:
        backup.execute("BEGIN")
        backup.execute("SELECT count(*) FROM sqlite_master").fetchall()
        row.delete()
        actions.clear_journal()
        worker.drain()
        assert is_kept()

    with clock.frozen(clock.now() + timedelta(hours=1)):
        worker.drain()

    assert not is_kept()
