"""The only way to stored bytes: named by their SHA-256, immutable, deduplicated.

They are in a folder (`disk`) or, where TEQUIO_FILES names one, in a bucket that several machines share (`bucket`). What
is on its way in always stands in a folder of this machine. A crash leaves either a file there (swept at start and by a
job) or whole bytes without a row (swept after a day).
"""

from __future__ import annotations

import hashlib
import os
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, BinaryIO, Protocol

from django.conf import settings

from tequio.files import bucket, disk


class Place(Protocol):
    """Where bytes are stored: a module with these functions."""

    def describe_place(self) -> str: ...

    def belongs_to_another(self) -> bool: ...

    def place(self, source: Path, sha256: str) -> None: ...

    def open(self, sha256: str) -> BinaryIO: ...

    def hold_path(self, sha256: str) -> AbstractContextManager[Path]: ...

    def holds(self, sha256: str) -> bool: ...

    def list_placed(self) -> Iterator[tuple[str, float]]: ...

    def remove(self, hashes: Iterable[str], *, placed_before: datetime) -> int: ...


@dataclass
class Incoming:
    """Bytes on their way in: a temporary file that hashes what it is given."""

    file: BinaryIO
    path: Path
    size: int = 0
    _digest: Any = field(default_factory=hashlib.sha256)

    def write(self, chunk: bytes) -> int:
        self._digest.update(chunk)
        self.size += len(chunk)
        return self.file.write(chunk)

    def flush(self) -> None:
        self.file.flush()

    @property
    def sha256(self) -> str:
        return str(self._digest.hexdigest())

    def settle(self) -> None:
        """Have all that was written on the disk."""
        self.file.flush()
        os.fsync(self.file.fileno())

    def place(self) -> None:
        """Make the bytes permanent under their hash; equal bytes that are there already only become fresh again."""
        self.settle()
        place(self.path, self.sha256)


def temporaries() -> Path:
    """Return the folder of unfinished uploads, made if it is missing."""
    folder = Path(settings.FILES_ROOT) / "tmp"
    folder.mkdir(parents=True, exist_ok=True, mode=0o700)
    return folder


@contextmanager
def incoming() -> Iterator[Incoming]:
    """Open a temporary file for an upload; it is gone afterwards, placed or not."""
    handle, name = tempfile.mkstemp(dir=temporaries())
    path = Path(name)
    try:
        with os.fdopen(handle, "w+b") as file:
            yield Incoming(file, path)
    finally:
        path.unlink(missing_ok=True)


def open(sha256: str) -> BinaryIO:
    """Open stored bytes for reading; raise FileNotFoundError if they are not there."""
    return _place().open(_require_hash(sha256))


def hold_path(sha256: str) -> AbstractContextManager[Path]:
    """Lend stored bytes as a file on this machine, for whoever needs one and not a stream."""
    return _place().hold_path(_require_hash(sha256))


def holds(sha256: str) -> bool:
    """Tell whether the bytes are stored."""
    return _place().holds(_require_hash(sha256))


def place(source: Path, sha256: str) -> None:
    """Keep a file of this machine under its hash; it may be gone afterwards."""
    _place().place(source, _require_hash(sha256))


def send_ahead(source: Path, sha256: str) -> None:
    """Send a file to the bucket before the transaction that places it, where that stops all writers. It stays here."""
    if bucket.stops_writers():
        bucket.send_ahead(source, _require_hash(sha256))


def send_bytes_ahead(content: bytes) -> None:
    """Do the same with what is in no file yet."""
    if content and bucket.stops_writers():
        with incoming() as written:
            written.write(content)
            written.flush()
            send_ahead(written.path, written.sha256)


def stored_hashes() -> Iterator[str]:
    """Name everything that is stored."""
    return (sha256 for sha256, _at in _place().list_placed())


def hashes_placed_before(before: datetime) -> list[str]:
    """Name what was last placed before an instant."""
    return [sha256 for sha256, at in _place().list_placed() if at < before.timestamp()]


def remove(hashes: Iterable[str], *, placed_before: datetime) -> int:
    """Remove bytes that nobody refers to, unless somebody has just placed them again."""
    return _place().remove(hashes, placed_before=placed_before)


def describe_place() -> str:
    """Say where files are kept, for whoever looks after the site."""
    return _place().describe_place()


def belongs_to_another() -> bool:
    """Tell whether what is stored is another installation's, so that this one removes nothing."""
    return _place().belongs_to_another()


def try_place() -> None:
    """Keep some bytes that nobody has, and remove them again. Raises OSError where that does not work."""
    with incoming() as received:
        received.write(os.urandom(32))
        received.place()
        remove([received.sha256], placed_before=datetime.max.replace(tzinfo=UTC))


def sweep_temporaries(before: datetime) -> int:
    """Remove uploads that were cut before an instant."""
    stale = [path for path in temporaries().iterdir() if path.is_file() and disk.placed_at(path) < before.timestamp()]
    for path in stale:
        path.unlink(missing_ok=True)
    return len(stale)


def _place() -> Place:
    return bucket if settings.FILES_BUCKET else disk


def _require_hash(sha256: str) -> str:
    if not disk.SHA256.fullmatch(sha256):
        raise ValueError("stored bytes are named by a SHA-256 in hex")
    return sha256
