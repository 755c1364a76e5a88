"""A version for each table, which changes in every transaction that writes it (decision 0009).

Versions are random, so that none comes back after a rollback or a restore.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from secrets import randbits
from typing import Any

from django.db import transaction
from django.db.backends.base.base import BaseDatabaseWrapper

from tequio.kit import dependencies
from tequio.kit.versions import FetchedCursor, note_read

# Written all the time: they have no version, and what reads them is not cached.
UNVERSIONED = frozenset({"django_session", "tequio_cache", "jobs_pulse", "django_tasks_database_dbtaskresult"})
_BITS = 48  # their sum fits a 64-bit integer
_READING = re.compile(r"[\s(]*(?:SELECT|WITH)")
_WRITTEN = re.compile(r'\b(?:INTO|UPDATE|DELETE\s+FROM)\s+"?([a-z]+_\w+)', re.IGNORECASE)
_SAVE = """
    INSERT INTO record_tableversion (name, version) VALUES {}
    ON CONFLICT (name) DO UPDATE SET version = excluded.version
"""
_EXISTS = {
    "sqlite": "SELECT count(*) FROM sqlite_master WHERE name = 'record_tableversion'",
    "postgresql": "SELECT to_regclass('record_tableversion') IS NOT NULL",
}


class VersioningDatabase(BaseDatabaseWrapper):
    """A connection that notes the tables which it reads, and gives a new version to those which it writes."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.uncommitted: dict[str, int] = {}
        self._before: dict[str | None, dict[str, int]] = {}  # by savepoint
        self._has_versions = False
        self.execute_wrappers.append(self._note_statement)

    def connect(self) -> None:
        """Connect, perhaps to another database than before."""
        self.uncommitted, self._has_versions = {}, False
        super().connect()

    def commit(self) -> None:
        """Commit the versions together with the rows."""
        self._save_versions()
        super().commit()

    def rollback(self) -> None:
        """Roll back: nothing was written."""
        self.uncommitted = {}
        super().rollback()

    def savepoint(self) -> str | None:
        """Begin a part of the transaction."""
        sid = super().savepoint()
        self._before[sid] = self.uncommitted
        return sid

    def savepoint_commit(self, sid: str) -> None:
        """End a part."""
        self._before.pop(sid, None)
        super().savepoint_commit(sid)

    def savepoint_rollback(self, sid: str) -> None:
        """Roll back a part: its tables are as they were."""
        super().savepoint_rollback(sid)
        self.uncommitted = self._before.get(sid, self.uncommitted)

    def _note_statement(self, execute: Callable[..., Any], sql: Any, params: Any, many: bool, context: Any) -> Any:
        text, cursor = str(sql), context["cursor"]
        if isinstance(cursor.cursor, FetchedCursor):
            cursor.cursor = cursor.cursor.real
        written = set() if text.startswith("SELECT") else set(_WRITTEN.findall(text))
        if found := dependencies.current.get():
            if written or not _READING.match(text) or " FOR UPDATE" in text:
                found.shared.clear()
                dependencies.forbid_caching()
            elif dependencies.is_cacheable():
                execute(sql, params, many, context)
                _query, tables, _digest = read = note_read(text, params, cursor)
                found.reads.append(read)
                if tables & UNVERSIONED:
                    dependencies.forbid_caching()
                return cursor.cursor
        if not (written := written - UNVERSIONED):
            return execute(sql, params, many, context)
        # SQLite neither counts nor commits before the returned rows are fetched: the versions join that transaction.
        is_open = self.vendor == "sqlite" and "RETURNING" in text
        if self.autocommit and not is_open:
            with transaction.atomic(self.alias):
                return self._note_statement(execute, sql, params, many, context)
        result = execute(sql, params, many, context)
        if is_open or cursor.rowcount:
            self.uncommitted = self.uncommitted | dict.fromkeys(written, randbits(_BITS))
        if self.autocommit:
            self._save_versions()
        return result

    def _save_versions(self) -> None:
        names, self.uncommitted = sorted(self.uncommitted), {}  # in one order, so that two writers cannot deadlock
        if not names:
            return
        with self.wrap_database_errors:
            run = self.connection.execute
            self._has_versions = self._has_versions or bool(run(_EXISTS[self.vendor]).fetchall()[0][0])
            if not self._has_versions:  # not migrated yet
                return
            # A deferred check may wait for another writer's row: it must not hold a version's lock meanwhile.
            checks = "SET CONSTRAINTS ALL IMMEDIATE;" if self.vendor == "postgresql" else ""
            run(checks + _SAVE.format(", ".join(f"('{name}', {randbits(_BITS)})" for name in names)))
