"""What the SQLite files that are made of a version (`places`, `tiers`) share."""

from __future__ import annotations

import errno
import os
import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path


@contextmanager
def create_index(to: Path) -> Iterator[sqlite3.Connection]:
    """Lend a new file to fill. It has no journal, for a half-made one is thrown away; a full disk is an OSError."""
    try:
        with closing(sqlite3.connect(to)) as index:
            index.executescript("PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF;")
            yield index
            index.commit()
    except sqlite3.OperationalError as error:
        if error.sqlite_errorcode != sqlite3.SQLITE_FULL:
            raise
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC), str(to)) from error
