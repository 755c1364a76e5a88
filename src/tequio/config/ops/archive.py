"""The file that a backup is: a plain .tar, so that it can be looked into with tools of any age.

    rows/<table>.jsonl.gz    every row of a table (see rows.py)
    files/<sha256>           the bytes of a stored file, once each
    log/<path>               the published log as it was, its checkpoint included
    locale/<path>            the catalogue of each language that was added
    secrets.age              what the site cannot go on without and nobody else may have: a .tar of the three below,
                             sealed to the recovery key (see recovery.py): age --decrypt --identity KEY secrets.age
    secret, secret.old       the installation's key and those before it, in the clear only if that was asked for
    keys/<file>              and those that sign the log
    manifest.json            what all of this is, with the SHA-256 of every member; written last

A member that gets smaller by it is compressed: `log/policy.txt` then stands there as `log/policy.txt.gz`, and the
manifest's `packed` names it. Its SHA-256 is that of its content. Format 1 had neither `packed` nor `secrets.age`.

A backup that was cut has no manifest, and is refused.
"""

from __future__ import annotations

import errno
import gzip
import hashlib
import json
import os
import shutil
import tarfile
import tempfile
import zlib
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import asdict, dataclass, field
from io import BytesIO
from pathlib import Path
from typing import IO, Any, BinaryIO, cast

from django.utils.translation import gettext as _

from tequio.config.ops.progress import Progress, silent
from tequio.kit.policy import Refused
from tequio.tlog.folder import settle

FORMAT = "tequio-backup/2"
_FORMATS = ("tequio-backup/1", FORMAT)
MANIFEST, SEALED, LOG, LOCALE = "manifest.json", "secrets.age", "log/", "locale/"
_BLOCK = 1 << 20
_SAMPLE = 1 << 16  # bytes that tell whether a member gets smaller
_IN_MEMORY = 8 << 20
_DOES_NOT_FIT = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG)


@dataclass
class Manifest:
    """What a backup holds."""

    site: str
    tequio: str  # the exact version. Not a field beside it: released versions refuse one that they do not know
    made_at: str
    database: str
    migrations: list[tuple[str, str]]
    format: str = FORMAT
    rows: dict[str, int] = field(default_factory=dict)
    members: dict[str, str] = field(default_factory=dict)  # SHA-256 of each
    packed: list[str] = field(default_factory=list)  # members that are compressed
    missing: list[str] = field(default_factory=list)  # files that rows name and that were not on disk
    sealed_to: str = ""  # public half of the recovery key that opens the secrets

    @property
    def files(self) -> list[str]:
        """The hashes of the stored files inside."""
        return [name.removeprefix("files/") for name in self.members if name.startswith("files/")]


class Writer:
    """Adds members to a backup that is being made."""

    def __init__(self, tar: tarfile.TarFile, manifest: Manifest, scratch: Path) -> None:
        self.tar = tar
        self.manifest = manifest
        self.scratch = scratch

    def add_table(self, table: str, lines: Iterable[bytes]) -> None:
        """Add a table; its first line names the columns."""
        with tempfile.TemporaryFile(dir=self.scratch) as kept:
            count = -1
            with gzip.GzipFile(fileobj=kept, mode="wb", compresslevel=6, mtime=0) as packed:
                for line in lines:
                    packed.write(line)
                    count += 1
            self.manifest.rows[table] = count
            self.add_member(f"rows/{table}.jsonl.gz", cast(BinaryIO, kept))

    def add_member(self, name: str, source: BinaryIO) -> None:
        """Add a member from a file that can be rewound; compress it if that makes it smaller."""
        source.seek(0)
        begins = source.read(_SAMPLE)
        source.seek(0)
        hashed = _Hashed(source)
        if len(zlib.compress(begins, 1)) < 0.9 * len(begins):
            with tempfile.SpooledTemporaryFile(_IN_MEMORY, dir=str(self.scratch)) as packed:
                with gzip.GzipFile(fileobj=packed, mode="wb", compresslevel=3, mtime=0) as into:
                    shutil.copyfileobj(cast(IO[bytes], hashed), into, _BLOCK)
                size = packed.tell()
                packed.seek(0)
                _add_file(self.tar, f"{name}.gz", size, cast(IO[bytes], packed))
            self.manifest.packed.append(name)
        else:
            size = source.seek(0, os.SEEK_END)
            source.seek(0)
            _add_file(self.tar, name, size, cast(IO[bytes], hashed))
        self.manifest.members[name] = hashed.digest.hexdigest()


class _Hashed:
    """A file that hashes what is read from it."""

    def __init__(self, source: BinaryIO) -> None:
        self.source = source
        self.digest = hashlib.sha256()

    def read(self, size: int = -1) -> bytes:
        block = self.source.read(size)
        self.digest.update(block)
        return block


@contextmanager
def create_backup(target: Path, manifest: Manifest) -> Iterator[Writer]:
    """Make a backup file: whole under its name, or not at all. Raises Refused rather than overwrite one."""
    if target.exists():
        raise Refused("file", _("%(file)s exists already. Give the backup another name.") % {"file": target})
    target.parent.mkdir(parents=True, exist_ok=True)
    try:
        # It holds personal data: from its first byte on, only its owner reads it (mkstemp makes it so).
        handle, name = tempfile.mkstemp(dir=target.parent, prefix=f".{target.name}.", suffix=".partial")
    except PermissionError as error:
        error.filename = str(target.parent.absolute())  # nobody knows the temporary name
        raise
    partial = Path(name)
    try:
        with os.fdopen(handle, "wb") as file:
            with tarfile.open(fileobj=file, mode="w", format=tarfile.PAX_FORMAT) as tar:
                yield Writer(tar, manifest, target.parent)
                _write_manifest(tar, manifest)
            file.flush()
            os.fsync(file.fileno())
        # A crash before this line leaves a .partial, which nobody takes for a backup.
        partial.rename(target)
        settle(target.parent)
    except OSError as error:
        if error.errno not in _DOES_NOT_FIT:
            raise
        says = _("The backup does not fit in %(folder)s (%(why)s). Make room there, or name another folder.")
        raise Refused("file", says % {"folder": target.parent, "why": error.strerror}) from None
    finally:
        partial.unlink(missing_ok=True)


def _write_manifest(tar: tarfile.TarFile, manifest: Manifest) -> None:
    text = json.dumps(asdict(manifest), ensure_ascii=False, indent=1).encode()
    _add_file(tar, MANIFEST, len(text), BytesIO(text))


def _add_file(tar: tarfile.TarFile, name: str, size: int, source: IO[bytes]) -> None:
    member = tarfile.TarInfo(name)
    member.size, member.mode = size, 0o600
    tar.addfile(member, source)


class Reader:
    """Takes members out of a backup, by the names that its manifest lists: none lands outside of its place."""

    def __init__(self, tar: tarfile.TarFile) -> None:
        self.tar = tar
        self.stored = {member.name: member for member in tar.getmembers()}
        self.manifest = self._read_manifest()
        self.packed = frozenset(self.manifest.packed)

    def _read_manifest(self) -> Manifest:
        try:
            with cast(IO[bytes], self.tar.extractfile(self.stored[MANIFEST])) as file:
                said: dict[str, Any] = json.load(file)
            if said["format"] not in _FORMATS:
                raise Refused("file", _("This backup has a format of another version: %(format)s.") % said)
            said["migrations"] = [(app, name) for app, name in said["migrations"]]
            return Manifest(**said)
        except KeyError, TypeError, ValueError:
            raise Refused("file", _("This is not a whole backup of Tequio: it has no manifest.")) from None

    @contextmanager
    def open_member(self, name: str) -> Iterator[IO[bytes]]:
        """Open a member for reading."""
        with cast(IO[bytes], self.tar.extractfile(self.stored[self._name_stored(name)])) as file:
            if name in self.packed:
                with gzip.GzipFile(fileobj=file) as unpacked:
                    yield cast(IO[bytes], unpacked)
            else:
                yield file

    def read_member(self, name: str) -> bytes:
        """Return a member whole."""
        with self.open_member(name) as file:
            return file.read()

    def table_lines(self, table: str) -> Iterator[bytes]:
        """Return the lines of a table."""
        with self.open_member(f"rows/{table}.jsonl.gz") as packed, gzip.GzipFile(fileobj=packed) as lines:
            yield from lines

    def verify_members(self, progress: Progress = silent) -> None:
        """Verify every byte; raise Refused if one is wrong. Nothing is to be put in its place before."""
        expected = {self._name_stored(name): name for name in self.manifest.members}
        for done, member in enumerate(self.tar.getmembers(), start=1):
            progress(_("Verifying the backup"), done, len(self.manifest.members) + 1)
            if member.name == MANIFEST:
                continue
            name = expected.pop(member.name, "")
            if not member.isfile() or not name or self.manifest.members[name] != self._hash_member(name):
                says = _("The backup is damaged at %(name)s. Nothing was changed.")
                raise Refused("file", says % {"name": member.name})
        if expected:
            raise Refused("file", _("The backup lacks %(name)s. Nothing was changed.") % {"name": min(expected)})

    def _name_stored(self, name: str) -> str:
        return f"{name}.gz" if name in self.packed else name

    def _hash_member(self, name: str) -> str:
        digest = hashlib.sha256()
        try:
            with self.open_member(name) as file:
                while block := file.read(_BLOCK):
                    digest.update(block)
        except EOFError, gzip.BadGzipFile, zlib.error:
            return ""
        return digest.hexdigest()


@contextmanager
def open_backup(source: Path) -> Iterator[Reader]:
    """Open a backup; raise Refused unless it is whole from end to end. `verify_members` looks at its bytes."""
    try:
        tar = tarfile.open(source, mode="r:")  # noqa: SIM115 — closed below
    except OSError as error:
        says = _("%(file)s cannot be read: %(why)s.") % {"file": source, "why": error.strerror}
        raise Refused("file", says) from None
    except tarfile.TarError as error:
        raise _refuse_broken(source, error) from None
    with tar:
        try:
            yield Reader(tar)
        except tarfile.TarError as error:
            raise _refuse_broken(source, error) from None


def _refuse_broken(source: Path, error: tarfile.TarError) -> Refused:
    return Refused("file", _("%(file)s is not a whole backup: %(why)s.") % {"file": source, "why": error})
