"""Where a table is held while it is worked on: in memory or, where `Limits.held` is less than it, in a file.

DuckDB keeps all that it has read until its limit is reached, so for a large table the limit is low. A statement that
cannot do with that is run again with all the memory that is allowed.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Timer
from typing import Any, Self, cast

import duckdb

from tequio.tables import engine
from tequio.tables.limits import Limits

_GROWTH = 2.5  # bytes in memory for each of a file of short cells
# Rows of a group: each thread finds some groups to work on, and many of long texts fit in what is held.
_GROUP_IN_MEMORY, _GROUP_ON_DISK = 4_096, 8_192
_BLOCKS = 0.85  # of what is held, for a table on disk: the reader's buffers take the rest
_BEGUN = 0.04  # seconds after which a statement has chosen its threads
_LACK = (duckdb.OutOfMemoryException, duckdb.TransactionException)  # of memory; the second, at a commit
_COLUMN = 400_000  # bytes that a statement over all columns needs for each


@contextmanager
def hold_table(
    *, size: int, width: int, scratch: Path, limits: Limits, early: engine.Early | None = None
) -> Iterator[duckdb.DuckDBPyConnection]:
    """Open an empty database for a file of so many bytes and columns, for as long as the block lasts."""
    if limits.held is None:
        with engine.open_database(scratch=scratch, limits=limits, width=width, early=early) as connection:
            yield connection
        return
    fits = size * _GROWTH <= limits.held
    rows = min(_GROUP_IN_MEMORY if fits else _GROUP_ON_DISK, engine.group_rows(width))
    scratch.mkdir(parents=True, exist_ok=True)
    with (
        TemporaryDirectory(dir=scratch) as folder,
        engine.open_database(scratch=Path(folder), limits=limits, width=width, early=early) as connection,
    ):
        path = engine.quote_text(f"{folder}/held.duckdb")
        connection.execute(
            # A checkpoint would close the gaps of deleted rows, and `rowid` tells where a row stood in its file.
            "SET checkpoint_threshold = '1000TB'; PRAGMA disable_checkpoint_on_shutdown; "
            f"ATTACH {path} AS held (RECOVERY_MODE no_wal_writes, ROW_GROUP_SIZE {rows}); "
            "USE held; DETACH memory"  # cursors begin in the first database that there is
        )
        if fits:  # no row goes to the file: it is there because without one DuckDB ignores ROW_GROUP_SIZE
            connection.execute("SET enable_optimistic_write = false")
            yield connection
            return
        connection.execute(
            # Nothing is packed, and each group of rows is written as soon as it is full.
            "SET force_compression = 'uncompressed'; SET write_buffer_row_group_count = 1; "
            # Blocks come and go all the time: those of a pool need not be asked of the system again.
            f"SET block_allocator_memory = '{min(limits.held, limits.memory) // 2}B'"
        )
        yield spare_memory(connection, width=width, limits=replace(limits, held=int(limits.held * _BLOCKS)))


def spare_memory(connection: duckdb.DuckDBPyConnection, *, width: int, limits: Limits) -> duckdb.DuckDBPyConnection:
    """Return the same connection, holding little for as long as that will do."""
    if limits.held is None:
        return connection
    least = min(limits.memory, limits.held + width * _COLUMN)
    _limit_memory(connection, least)
    return cast("duckdb.DuckDBPyConnection", _Sparing(connection, least, limits.memory))


def fill_table(connection: duckdb.DuckDBPyConnection, query: str) -> None:
    """Run the statement that reads a whole file into its table."""
    if isinstance(sparing := cast("object", connection), _Sparing):
        sparing.execute_widely(query)
    else:
        connection.execute(query)


def execute_together(connection: duckdb.DuckDBPyConnection, queries: Sequence[str]) -> None:
    """Run at once some statements that each keep one thread busy; those that then lack memory, one after the other."""

    def is_done(query: str) -> bool:
        with connection.cursor() as beside, suppress(*_LACK):
            beside.execute(query)
            return True
        return False

    with ThreadPoolExecutor(engine.count_threads(connection)) as pool:
        done = list(pool.map(is_done, queries))
    for query, was_done in zip(queries, done, strict=True):
        if not was_done:
            connection.execute(query)


def _limit_memory(connection: duckdb.DuckDBPyConnection, most: int) -> None:
    with suppress(duckdb.OutOfMemoryException):  # more than that is in use: the limit stays what it was
        connection.execute(f"SET memory_limit = '{most}B'")


class _Sparing:
    """A connection that takes more memory when a statement fails for lack of it."""

    def __init__(self, connection: duckdb.DuckDBPyConnection, least: int, most: int) -> None:
        self._connection, self._least, self._most = connection, least, most

    def execute_widely(self, query: str) -> None:
        """Run a statement on all threads. DuckDB chooses how many by the limit at its start, which is lowered then."""
        _limit_memory(self._connection, self._most)
        with self._connection.cursor() as beside:
            lowering = Timer(_BEGUN, _limit_memory, (beside, self._least))
            lowering.start()
            try:
                self._connection.execute(query)
                return
            except _LACK:
                pass
            finally:
                lowering.join()
        self.execute(query)

    def execute(self, query: str, parameters: object = None) -> duckdb.DuckDBPyConnection:
        """Run a statement; one that failed has changed nothing."""
        try:
            return self._connection.execute(query, parameters)
        except _LACK:
            _limit_memory(self._connection, self._most)
            return self._connection.execute(query, parameters)

    def cursor(self) -> _Sparing:
        """Return another connection of the same kind to the same database."""
        return _Sparing(self._connection.cursor(), self._least, self._most)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_problem: object) -> None:
        self._connection.close()

    def __getattr__(self, name: str) -> Any:
        return getattr(self._connection, name)
