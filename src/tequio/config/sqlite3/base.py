"""A connection for each thread, kept between requests: opening one reads the whole schema, the work of many pages."""

from __future__ import annotations

import os
from typing import Any

from django.db.backends.sqlite3 import base, operations

from tequio.config import compiler
from tequio.config.versioning import VersioningDatabase
from tequio.kit import journal


class _Operations(compiler.Operations, operations.DatabaseOperations):
    pass


class _Cursor(base.SQLiteCursorWrapper):
    def convert_query(self, query: str, *, param_names: Any = None) -> str:
        """Mark the places of values as SQLite does. Django searches each letter, in case a per cent sign is meant."""
        if param_names is None and "%%" not in query:
            return query.replace("%s", "?")
        return super().convert_query(query, param_names=param_names)


class DatabaseWrapper(VersioningDatabase, base.DatabaseWrapper):
    """A connection that notices when a restore has put another file in the place of its own."""

    ops_class = _Operations
    _opened: tuple[int, int] | None = None

    def create_cursor(self, name: str | None = None) -> Any:
        """Open a cursor."""
        return self.connection.cursor(factory=_Cursor)

    def get_new_connection(self, conn_params: dict[str, Any]) -> Any:
        """Connect, and note to which file."""
        self._opened = self._identify_file()  # first: what is replaced in between is opened again
        opened = super().get_new_connection(conn_params)
        opened.execute("PRAGMA wal_autocheckpoint=0")
        opened.execute(f"PRAGMA journal_size_limit={journal.LONGEST_JOURNAL}")
        return opened

    def commit(self) -> None:
        """Commit, and checkpoint if the journal has grown long: `kit/journal.py` says why SQLite may not."""
        super().commit()
        if journal.measure_journal(self) > journal.LONGEST_JOURNAL:
            journal.checkpoint(self)

    def is_usable(self) -> bool:
        """Tell whether its file is still in place, and nothing failed: one that opened to read only would stay so."""
        return not self.errors_occurred and self._identify_file() == self._opened

    def _identify_file(self) -> tuple[int, int] | None:
        try:
            found = os.stat(self.settings_dict["NAME"])
        except OSError:
            return None
        return found.st_dev, found.st_ino
