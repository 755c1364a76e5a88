"""DuckDB as this package opens it: bounded memory, its own scratch folder, and nothing fetched from anywhere."""

from __future__ import annotations

import errno
import os
from collections.abc import Iterable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Event, Thread

import duckdb

from tequio.kit.tongue import gettext_noop as _
from tequio.tables.limits import DEFAULT, Limits, Unreadable

Readable = Path | duckdb.DuckDBPyConnection
Early = Future[duckdb.DuckDBPyConnection]
MEMORY = ":memory:"
_BLOCK, _LEAST_BLOCK = 262_144, 16_384  # bytes: the largest that DuckDB knows, and the smallest
_VECTOR, _GROUP = 2_048, 122_880  # rows that it handles at once, and that it stores together
_NO_DISK = ("max_temp_directory_size", os.strerror(errno.ENOSPC), os.strerror(errno.EDQUOT))
_NARROW = 32  # columns for which these are right
_AGAIN = 0.05  # seconds between two interruptions: one that falls between two statements meets nobody
_WIDE = 256  # columns beyond which one thread works: each holds some rows of every column


@contextmanager
def open_database(
    database: Path | str = MEMORY,
    *,
    scratch: Path,
    limits: Limits = DEFAULT,
    read_only: bool = False,
    width: int = 1,
    early: Early | None = None,
) -> Iterator[duckdb.DuckDBPyConnection]:
    """Open a database for as long as the block lasts; what does not fit in memory goes to a scratch folder.

    `width` is how many columns its table has. Raises Unreadable where memory or the disk do not suffice.
    """
    scratch.mkdir(parents=True, exist_ok=True)
    connection = early.result() if early and width <= _NARROW else _connect(database, scratch, limits, read_only, width)
    try:
        yield connection
    except duckdb.Error as error:
        if refusal := _refuse_for_room(error, limits):
            raise refusal from error
        raise
    finally:
        connection.close()


@contextmanager
def connect_early(*, scratch: Path, limits: Limits) -> Iterator[Early]:
    """Begin to open a database in memory beside the block. `open_database` takes it, unless its table is wide."""
    with ThreadPoolExecutor(1) as beside:
        early = beside.submit(_connect, MEMORY, scratch, limits, False, 1)
        try:
            yield early
        finally:
            early.result().close()


def _connect(
    database: Path | str, scratch: Path, limits: Limits, read_only: bool, width: int
) -> duckdb.DuckDBPyConnection:
    connection = duckdb.connect(
        str(database),
        read_only=read_only,
        config={
            "memory_limit": f"{limits.memory}B",
            "default_block_size": block_bytes(width),
            "threads": limits.threads if width <= _WIDE else 1,
            "temp_directory": str(scratch),
            "autoinstall_known_extensions": False,
            "autoload_known_extensions": False,
            "allow_community_extensions": False,
        },
    )
    connection.execute("SET enable_progress_bar = false")  # it would write on stdout
    return connection


@contextmanager
def read_database(database: Readable) -> Iterator[duckdb.DuckDBPyConnection]:
    """Open a database to read it, unless it is open: opening takes longer than all that a small table is asked."""
    if isinstance(database, duckdb.DuckDBPyConnection):
        yield database
        return
    with (
        TemporaryDirectory(prefix="tequio-data-") as scratch,
        open_database(database, scratch=Path(scratch), read_only=True) as connection,
    ):
        yield connection


def _refuse_for_room(error: duckdb.Error, limits: Limits) -> Unreadable | None:
    is_of_room = isinstance(error, duckdb.OperationalError | duckdb.FatalException)  # others may quote a cell
    if is_of_room and any(words in str(error) for words in _NO_DISK):
        return Unreadable("no-disk", _("The disk has no room to work on this table. Make room, or split the table."))
    if isinstance(error, duckdb.OutOfMemoryException):
        says = _("The table needs more than %(megabytes)s MB of memory. Split it into fewer columns or fewer rows.")
        return Unreadable("no-memory", says, megabytes=limits.memory // 1_000_000)
    return None


@contextmanager
def interrupt_after(connection: duckdb.DuckDBPyConnection, seconds: float) -> Iterator[Event]:
    """Interrupt every statement that runs when so many seconds of the block are over; the event says that they are."""
    is_late, is_over = Event(), Event()

    def watch() -> None:
        while not is_over.wait(_AGAIN if is_late.is_set() else seconds):
            is_late.set()
            connection.interrupt()

    watcher = Thread(target=watch)
    watcher.start()
    try:
        yield is_late
    finally:
        is_over.set()
        watcher.join()


def count_threads(connection: duckdb.DuckDBPyConnection) -> int:
    """Return how many threads a database works with."""
    ((threads,),) = connection.execute("SELECT current_setting('threads')").fetchall()
    return int(threads)


def block_bytes(width: int) -> int:
    """Return the size of a block for a table of so many columns: whoever reads or writes it holds one of each."""
    return max(_LEAST_BLOCK, _BLOCK >> ((max(width, 1) - 1) // _NARROW).bit_length())


def group_rows(width: int) -> int:
    """Return how many rows of a table of so many columns are stored together: whoever writes it holds a group."""
    return max(_VECTOR, _GROUP * _NARROW // max(width, _NARROW) // _VECTOR * _VECTOR)


def list_numbers(numbers: Iterable[int]) -> str:
    """Return whole numbers as an expression with a row for each: a text is parsed much faster than a list."""
    return f"unnest('[{','.join(map(str, numbers))}]'::BIGINT[])"


def quote_name(column: str) -> str:
    """Quote the name of a column or a table."""
    return '"' + column.replace('"', '""') + '"'


def quote_text(value: str) -> str:
    """Quote a piece of text."""
    return "'" + value.replace("'", "''") + "'"
