"""A connection for each thread. While the database is away, one at a time asks for it; all others hear so at once."""

from __future__ import annotations

import select
import time
from typing import Any

from django.db.backends.postgresql import base, operations

from tequio.config import compiler
from tequio.config.versioning import VersioningDatabase

PAUSE = 1.0  # seconds between two tries to reach a database that is away
PATIENCE = 2.0  # seconds for the answer to an empty question


class _Absence:
    """What this process knows of a database that is away: why, and when somebody may try again."""

    error: Exception | None = None
    until = 0.0


class _Operations(compiler.Operations, operations.DatabaseOperations):
    pass


class DatabaseWrapper(VersioningDatabase, base.DatabaseWrapper):
    """A connection that fails soon."""

    ops_class = _Operations

    def get_new_connection(self, conn_params: dict[str, Any]) -> Any:
        """Connect, unless somebody has just tried in vain, or is trying."""
        if _Absence.error:
            if time.monotonic() < _Absence.until:
                raise _Absence.error.with_traceback(None)
            _Absence.until = time.monotonic() + 10 * PAUSE
        try:
            made = super().get_new_connection(conn_params)
        except self.Database.OperationalError as error:
            _Absence.error, _Absence.until = error, time.monotonic() + PAUSE
            raise
        _Absence.error = None
        return made

    def is_usable(self) -> bool:
        """Tell whether the other side answers; a frozen machine or a dead network does not even refuse."""
        if self.connection is None or _Absence.error:
            return False
        try:
            there = self.connection.pgconn
            there.send_query(b"")
            there.flush()
            waiting = select.poll()
            waiting.register(there.socket, select.POLLIN)
            if not waiting.poll(PATIENCE * 1000):
                return False
            there.consume_input()
            while there.get_result() is not None:
                pass
        except self.Database.Error:
            return False
        return True
