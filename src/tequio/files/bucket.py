"""Stored bytes in a bucket of an S3-compatible store, which several machines share: <prefix>/aa/bb/<sha256>.

What keeps a sweep on one machine from taking what another is placing: both hold the hash's own lock, in the database
that they share. Whoever places bytes writes them anew each time, which makes them young; others may place the same
meanwhile. The sweep holds the lock alone, or leaves the bytes for another day, and judges their age once it has it. On
SQLite there is one machine, and the lock is a file. A crash leaves whole bytes without a row, or parts of an upload
that the store itself must clear away.

A copy of a site, made to try something, may come with the settings of the original. To its database, whatever came
since is nobody's. So an object beside the files names the database that they belong to, and no other removes anything.
"""

from __future__ import annotations

import errno
import io
import shutil
import socket
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta
from functools import cache
from pathlib import Path
from time import monotonic
from typing import TYPE_CHECKING, BinaryIO, cast

from django.conf import settings
from django.db import connection

from tequio.files import disk

if TYPE_CHECKING:
    from _typeshed import WriteableBuffer
    from obstore.store import S3Store

_AT_ONCE = 1 << 20  # bytes that one question brings
_QUESTION, _UPLOAD = 5, 60  # seconds that an answer may take
_AHEAD = 600  # seconds in which what was sent ahead counts as just placed
_SENT: dict[str, float] = {}  # by hash: until when
_OWNER, _PROBE = "owner", "probe"
_DATABASE = "SELECT system_identifier || '/' || current_database() FROM pg_control_system()"


class Away(OSError):
    """The store does not answer, or refuses: nobody can say whether the bytes are there. Pages answer 503."""

    def __init__(self, why: str) -> None:
        super().__init__(errno.EREMOTEIO, why, describe_place())


def describe_place() -> str:
    """Say where files are kept, for whoever looks after the site."""
    return "s3://{bucket}/{prefix}".format(**settings.FILES_BUCKET)


def belongs_to_another() -> bool:
    """Tell whether the files are of another database than this one; take them over if they are of none."""
    mine = _identify_database().encode()
    with _asking() as store:
        try:
            return bytes(store.get(_OWNER).bytes()) != mine
        except FileNotFoundError:
            store.put(_OWNER, mine)
            return False


def keeps_versions() -> bool:
    """Tell whether the bucket keeps what is removed or written over: then it names the version of what it is given."""
    with _asking() as store:
        return store.put(_PROBE, b"")["version"] not in (None, "", "null")


def _identify_database() -> str:
    if connection.vendor != "postgresql":
        return f"{socket.gethostname()}:{connection.settings_dict['NAME']}"
    with connection.cursor() as cursor:
        cursor.execute(_DATABASE)
        return str(cursor.fetchone()[0])


def stops_writers() -> bool:
    """Tell whether all other writers would wait for a file that is sent in a transaction."""
    return bool(settings.FILES_BUCKET) and connection.vendor == "sqlite"


def send_ahead(source: Path, sha256: str) -> None:
    """Send a file, so that `place` only asks whether it is still there."""
    _SENT.pop(sha256, None)
    place(source, sha256)
    for name, until in _SENT.copy().items():
        if until < monotonic():
            _SENT.pop(name, None)
    _SENT[sha256] = monotonic() + _AHEAD


def place(source: Path, sha256: str) -> None:
    """Send a file to its place; equal bytes that are there already are written again, and so fresh."""
    if _SENT.get(sha256, 0) > monotonic() and holds(sha256):
        return
    try:
        with _hold_name(sha256, alone=False), _asking(_UPLOAD) as store:
            belongs_to_another()  # whoever comes first has the rest, too
            store.put(_name(sha256), source)
    except FileNotFoundError as error:
        raise Away("there is no such bucket") from error


def open(sha256: str) -> BinaryIO:
    """Open stored bytes for reading, a part at a time; raise FileNotFoundError if they are not there."""
    with _asking() as store:
        size = store.head(_name(sha256))["size"]
    return cast(BinaryIO, io.BufferedReader(_Stored(_name(sha256), size), _AT_ONCE))


@contextmanager
def hold_path(sha256: str) -> Iterator[Path]:
    """Lend stored bytes as a file, gone afterwards."""
    with tempfile.NamedTemporaryFile(dir=settings.FILE_UPLOAD_TEMP_DIR) as copy, open(sha256) as kept:
        shutil.copyfileobj(kept, copy, _AT_ONCE)
        copy.flush()
        yield Path(copy.name)


def holds(sha256: str) -> bool:
    """Tell whether the bytes are there."""
    try:
        with _asking() as store:
            store.head(_name(sha256))
    except FileNotFoundError:
        return False
    return True


def list_placed() -> Iterator[tuple[str, float]]:
    """Name everything that is stored, and when it was last placed, in seconds."""
    with _asking() as store:
        for some in store.list():
            for one in some:
                name = one["path"].rpartition("/")[2]
                if disk.SHA256.fullmatch(name):
                    yield name, one["last_modified"].timestamp()


def remove(hashes: Iterable[str], *, placed_before: datetime) -> int:
    """Remove bytes, unless somebody places them or has just done so; return how many went."""
    if belongs_to_another():
        return 0
    return sum(_remove_one(sha256, placed_before) for sha256 in hashes)


def _remove_one(sha256: str, placed_before: datetime) -> bool:
    with _hold_name(sha256, alone=True) as is_mine:
        try:
            with _asking() as store:
                if not is_mine or store.head(_name(sha256))["last_modified"] >= placed_before:
                    return False
                store.delete(_name(sha256))
        except FileNotFoundError:
            return False
        return True


@contextmanager
def _hold_name(sha256: str, *, alone: bool) -> Iterator[bool]:
    """Hold the lock of a hash; whoever wants it alone does not wait, and is told whether it has it."""
    if connection.vendor != "postgresql":
        with disk.hold_folder(alone=alone):
            yield True
        return
    key = [int(sha256[:15], 16)]
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT {'pg_try_advisory_lock' if alone else 'pg_advisory_lock_shared'}(%s)", key)
        is_mine = cursor.fetchone()[0] is not False
        try:
            yield is_mine
        finally:
            if is_mine:
                cursor.execute(f"SELECT pg_advisory_unlock{'' if alone else '_shared'}(%s)", key)


def _name(sha256: str) -> str:
    return f"{sha256[:2]}/{sha256[2:4]}/{sha256}"


class _Stored(io.RawIOBase):
    """Stored bytes as a file that is read and never written."""

    def __init__(self, name: str, size: int) -> None:
        self.stored_as, self.size, self.at = name, size, 0

    def readable(self) -> bool:
        return True

    def seekable(self) -> bool:
        return True

    def tell(self) -> int:
        return self.at

    def seek(self, offset: int, whence: int = io.SEEK_SET) -> int:
        self.at = max(0, offset + {io.SEEK_SET: 0, io.SEEK_CUR: self.at, io.SEEK_END: self.size}[whence])
        return self.at

    def readinto(self, buffer: WriteableBuffer) -> int:
        into = memoryview(buffer).cast("B")
        length = min(len(into), max(0, self.size - self.at))
        if length:
            with _asking() as store:
                into[:length] = memoryview(store.get_range(self.stored_as, start=self.at, length=length))
            self.at += length
        return length


@contextmanager
def _asking(seconds: int = _QUESTION) -> Iterator[S3Store]:
    """Lend the store; what it says of itself becomes Away, and a missing file FileNotFoundError."""
    # Only who keeps files so has it installed.
    from obstore.exceptions import BaseError, PermissionDeniedError, UnauthenticatedError  # noqa: PLC0415

    try:
        yield _open_store(seconds, **settings.FILES_BUCKET)
    except (PermissionDeniedError, UnauthenticatedError) as error:
        raise Away("it refuses these keys") from error
    except BaseError as error:
        raise Away("it does not answer, or not as a store does") from error


@cache
def _open_store(seconds: int, bucket: str, prefix: str) -> S3Store:
    """Return the client; it reads its address and credentials from the environment, as every S3 client does."""
    from obstore.store import S3Store  # noqa: PLC0415

    return S3Store(
        bucket,
        prefix=prefix or None,
        disable_bulk_delete=True,  # not every store has it, and each file goes under its own lock
        client_options={"connect_timeout": "2s", "timeout": f"{seconds}s", "allow_http": True},
        retry_config={"max_retries": 3, "retry_timeout": timedelta(seconds=4)},
    )
