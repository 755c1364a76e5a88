"""Whether a site can work: asked by whoever would start it again, call somebody, or send visitors elsewhere."""

from __future__ import annotations

import os
import sqlite3
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from pathlib import Path

from django.conf import settings
from django.db import DatabaseError, OperationalError, connection

PATIENCE = 1.5  # seconds for the database: the whole answer takes less than two
ROOM = 16 * 1024 * 1024  # bytes: with less, nobody can save anything
# A database that hangs holds so many threads of ours, and none that serves visitors.
_ASKERS = threading.BoundedSemaphore(4)
_PAUSE = 5  # seconds between two real writes, however often anybody asks
_next_write = 0.0


def find_troubles() -> Iterator[str]:
    """Yield the name of whatever keeps the site from working."""
    try:
        ask_in_time(try_to_write)
    except DatabaseError, TimeoutError:
        yield "database"
    if not all(map(has_room, storage_folders())):
        yield "disk"


def ask_in_time[Answer](question: Callable[[], Answer]) -> Answer:
    """Ask the database something, on a connection of its own. Raises TimeoutError if it takes too long."""
    end, answer = time.monotonic() + PATIENCE, Future[Answer]()

    def ask() -> None:
        try:
            answer.set_result(question())
        except Exception as error:
            answer.set_exception(error)
        finally:
            connection.close()
            _ASKERS.release()

    if not _ASKERS.acquire(timeout=PATIENCE):
        raise TimeoutError
    threading.Thread(target=ask, name="probe", daemon=True).start()
    return answer.result(max(0.0, end - time.monotonic()))


def storage_folders() -> dict[str, Path]:
    """Return the folders that the site writes to, by what they are for."""
    return {"home": Path(settings.HOME), "files": Path(settings.FILES_ROOT)}


def has_room(name: str) -> bool:
    """Tell whether something can be saved in a folder."""
    try:
        disk = os.statvfs(storage_folders()[name])
    except FileNotFoundError:
        return True  # it is made when the first file comes
    except OSError:
        return False
    return disk.f_bavail * disk.f_frsize > ROOM and not disk.f_flag & os.ST_RDONLY


def try_to_write() -> None:
    """Change nothing, as only a database that can be written allows. Another writer is no trouble until it is stuck."""
    with connection.cursor() as cursor:
        if connection.vendor == "sqlite":
            (usual,) = cursor.execute("PRAGMA busy_timeout").fetchone()
            cursor.execute("PRAGMA busy_timeout=500")
        try:
            cursor.execute("DELETE FROM django_migrations WHERE 1 = 0")
            if connection.vendor == "sqlite":
                _rewrite_header()
        except OperationalError as error:
            if getattr(error.__cause__, "sqlite_errorcode", None) != sqlite3.SQLITE_BUSY or _is_stuck():
                raise
        finally:
            if connection.vendor == "sqlite":
                cursor.execute(f"PRAGMA busy_timeout={usual}")


def _rewrite_header() -> None:
    """Save SQLite's first page as it is: only a real write meets a quota or a failing disk."""
    global _next_write
    if time.monotonic() >= _next_write:
        with connection.cursor() as cursor:
            (mark,) = cursor.execute("PRAGMA user_version").fetchone()
            cursor.execute(f"PRAGMA user_version={mark}")
        _next_write = time.monotonic() + _PAUSE


def _is_stuck() -> bool:
    """Tell whether SQLite has saved nothing for as long as a write waits: a worker saves its pulse more often."""
    given = connection.settings_dict
    return time.time() - os.stat(f"{given['NAME']}-wal").st_mtime > float(given["OPTIONS"]["timeout"])
