"""Large files: written beside the process that serves them, one at a time, and kept for a short while.

A file's name begins with a mark of all that was ever hidden or erased. With another mark nobody gets it, even if the
worker that deletes it is down or on another machine. Offices have a turn that no stranger can take.
"""

from __future__ import annotations

import fcntl
import logging
import os
from collections.abc import Callable
from contextlib import closing, suppress
from contextvars import copy_context
from dataclasses import dataclass
from pathlib import Path
from threading import Thread
from time import time
from typing import IO

from django.conf import settings
from django.db import connection
from django.utils import timezone, translation

from tequio.kit import dependencies
from tequio.kit.memory import release_memory
from tequio.kit.policy import Refused

log = logging.getLogger("tequio.web")

KEPT_SECONDS, FAILED_SECONDS, MOST_FILES = 900, 30, 20
MOST_BYTES = 500_000_000  # on a shelf: what is older than so many goes
MATRICES = "matrices"  # the shelf of whoever names none
Writer = Callable[[IO[bytes], Callable[[int], None]], None]  # is given a file, and whom to tell how far it is


@dataclass(frozen=True)
class Copy:
    """A file, whether it exists or not. Those on one shelf share their mark."""

    taken_back: str
    name: str
    shelf: str = MATRICES
    seconds: int = KEPT_SECONDS

    def find_path(self, ending: str) -> Path:
        """Return where the file stands, or what is kept beside it."""
        return find_shelf(self.shelf) / f"{self.taken_back}-{self.name}.{ending}"

    def open(self) -> IO[bytes] | None:
        """Open it, if it is whole."""
        try:
            return self.find_path("whole").open("rb") if self.is_whole else None
        except FileNotFoundError:
            return None

    def count_written(self) -> int | None:
        """Say how many of its rows are written; None if nobody is writing it."""
        try:
            with self.find_path("count").open("rb") as count:
                return None if _take_lock(count) else int(count.read() or 0)
        except FileNotFoundError:
            return None

    @property
    def is_whole(self) -> bool:
        """Whether it is written, and still given."""
        return _is_young(self.find_path("whole"), self.seconds)

    @property
    def has_failed(self) -> bool:
        """Whether writing it failed a moment ago."""
        return _is_young(self.find_path("failed"), FAILED_SECONDS)

    def read_refusal(self) -> str:
        """Return why its writer refused; nothing if it broke down."""
        try:
            return self.find_path("failed").read_text(encoding="utf-8")
        except FileNotFoundError:
            return ""


def take_turn(shelf: str = MATRICES, *, is_office: bool) -> IO[bytes] | None:
    """Take the turn to write, which ends when it is closed; None while somebody else has it."""
    find_shelf(shelf).mkdir(parents=True, exist_ok=True)
    turn = (find_shelf(shelf) / ("offices.lock" if is_office else "visitors.lock")).open("wb")
    if _take_lock(turn):
        return turn
    turn.close()
    return None


def begin_copy(copy: Copy, write: Writer, turn: IO[bytes]) -> None:
    """Begin to write a file in another thread, unless the other turn has; the turn ends with it."""
    language, zone = translation.get_language(), timezone.get_current_timezone()

    def write_aside(count: IO[bytes]) -> None:
        with closing(connection), dependencies.ignore(), translation.override(language), timezone.override(zone):
            _fill_copy(copy, write, turn, count)

    if count := _claim_copy(copy, turn):
        Thread(target=copy_context().run, args=(write_aside, count), daemon=True).start()


def write_copy(copy: Copy, write: Writer, turn: IO[bytes]) -> None:
    """Do the same in this thread."""
    if count := _claim_copy(copy, turn):
        _fill_copy(copy, write, turn, count)


def _claim_copy(copy: Copy, turn: IO[bytes]) -> IO[bytes] | None:
    count = copy.find_path("count").open("wb", buffering=0)
    if not _take_lock(count):
        count.close()
        turn.close()
        return None
    sweep_copies(copy.taken_back, copy.shelf, copy.seconds)
    return count


def _fill_copy(copy: Copy, write: Writer, turn: IO[bytes], count: IO[bytes]) -> None:
    part = copy.find_path("part")

    def tell(done: int) -> None:
        os.pwrite(count.fileno(), b"%12d" % done, 0)
        os.utime(file.fileno())  # or a sweep would take it for abandoned

    with turn, count:
        try:
            with part.open("wb") as file:
                write(file, tell)
            with suppress(FileNotFoundError):  # discarded meanwhile
                part.replace(copy.find_path("whole"))
        except Refused as no:
            copy.find_path("failed").write_text(str(no.reason), encoding="utf-8")
        except Exception:
            log.exception("a large file could not be written")
            copy.find_path("failed").write_bytes(b"")
        finally:
            part.unlink(missing_ok=True)
            copy.find_path("count").unlink(missing_ok=True)
    release_memory()


def sweep_copies(taken_back: str, shelf: str = MATRICES, seconds: int = KEPT_SECONDS) -> None:
    """Delete what nobody gets any more, even while it is being written, and the oldest of too many."""
    whole = []
    for path in find_shelf(shelf).glob("*-*"):
        with suppress(FileNotFoundError):
            if not path.name.startswith(f"{taken_back}-") or not _is_young(path, seconds):
                path.unlink()
            elif path.suffix == ".whole":
                whole.append((path.stat().st_mtime, path.stat().st_size, path))
    held = 0
    for number, (_made, size, path) in enumerate(sorted(whole, reverse=True), start=1):
        if number >= MOST_FILES or held > MOST_BYTES:
            path.unlink(missing_ok=True)
        held += size


def _take_lock(file: IO[bytes]) -> bool:
    try:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def _is_young(path: Path, seconds: int) -> bool:
    try:
        return time() - path.stat().st_mtime < seconds
    except FileNotFoundError:
        return False


def find_shelf(shelf: str) -> Path:
    """Return the folder of some files."""
    return Path(settings.HOME) / "downloads" / shelf
