"""Backing up: one state of the database, every stored file that it names, the published log, languages, secrets."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from io import BytesIO
from pathlib import Path

from django.conf import settings
from django.db import connection
from django.utils.translation import gettext as _

from tequio.config.languages import folders
from tequio.config.ops import archive, recovery, rows, secret_files
from tequio.config.ops.archive import Manifest, Writer
from tequio.config.ops.progress import Progress, silent
from tequio.config.version import read_version
from tequio.files import queries as files
from tequio.files.models import Blob
from tequio.kit.clock import now
from tequio.record import cli as log
from tequio.record import queries as record
from tequio.tlog.folder import replace

NEWEST = "backup.json"  # in the home: which backup is the newest, wherever it was written
_INHERITS = ("files", "0004_inherited")  # the tables of an older version know of no ark
AGAIN = 3  # times that a backup begins again because files went while it was made

# What is made again from the rest, after a restore too: a copy of it could only be older than what it repeats.
MADE_AGAIN = frozenset(
    {"portal_findable", "portal_spelling", "portal_commitmenttally", "portal_placetally", "portal_statetally"}
    | {"observatory_countrytally"}
)


@dataclass(frozen=True)
class Newest:
    """The newest backup: where it was written, when, the recovery key that opens it, and how many files it lacks."""

    file: str
    made_at: str
    sealed_to: str
    missing: int


def read_newest() -> Newest | None:
    """Return what is known of the newest backup; None if none was made."""
    kept = Path(settings.HOME) / NEWEST
    return Newest(**json.loads(kept.read_text())) if kept.is_file() else None


def backup(target: Path, *, with_secret: bool = False, progress: Progress = silent) -> Manifest:
    """Write a backup, while the site goes on working; return what it holds.

    Files never change, so those that the snapshot names can be copied after it. Most outlive their rows by a day; if
    one was removed meanwhile with its row, as those of datasets are, the backup begins again. The secrets are sealed to
    the recovery key; with `with_secret` they stand there in the clear. Raises Refused if the target exists.
    """
    manifest = _write_backup(target, with_secret, progress)
    for _again in range(AGAIN):
        if Blob.objects.filter(pk__in=manifest.missing).count() == len(manifest.missing):
            break
        target.unlink()
        manifest = _write_backup(target, with_secret, progress)
    newest = Newest(str(target.resolve()), manifest.made_at, manifest.sealed_to, len(manifest.missing))
    replace(Path(settings.HOME) / NEWEST, json.dumps(asdict(newest)).encode())
    return manifest


def _write_backup(target: Path, with_secret: bool, progress: Progress) -> Manifest:
    # The checkpoint first: the database seen after it holds all that it covers.
    logs = log.take_checkpoints()
    with rows.snapshot():
        manifest = Manifest(
            site=record.site(),
            tequio=read_version(),
            made_at=now().isoformat(),
            database=connection.vendor,
            migrations=rows.applied_migrations(),
        )
        with archive.create_backup(target, manifest) as writer:
            _copy_tables(writer, progress)
            _copy_files(writer, progress)
            _copy_log(writer, logs)
            _copy_languages(writer)
            _copy_secrets(writer, in_clear=with_secret)
    return manifest


def _copy_tables(writer: Writer, progress: Progress) -> None:
    tables = [one for one in rows.tables(writer.manifest.migrations) if one._meta.db_table not in MADE_AGAIN]
    for done, table in enumerate(tables, start=1):
        writer.add_table(table._meta.db_table, rows.dump_rows(table))
        progress(_("Copying the database"), done, len(tables))


def _copy_log(writer: Writer, logs: list[log.Taken]) -> None:
    for name, data in log.files(logs):
        writer.add_member(f"{archive.LOG}{name}", BytesIO(data))


def _copy_languages(writer: Writer) -> None:
    """Also a catalogue that is broken: it is somebody's work. What cannot be read, `tequio doctor` tells."""
    for folder in folders.list_folders(settings.LANGUAGES_ROOT):
        try:
            body = folders.read_catalogue(folder / folders.CATALOGUE)
        except folders.Unusable:
            continue
        writer.add_member(f"{archive.LOCALE}{folder.name}/{folders.CATALOGUE}", BytesIO(body))


def _copy_secrets(writer: Writer, *, in_clear: bool) -> None:
    secrets, public_half = secret_files.gather_secrets(), recovery.read_public_half()
    if in_clear:
        for name, body in secrets.items():
            writer.add_member(name, BytesIO(body))
    if public_half:
        sealed = recovery.seal_secrets(secret_files.pack_secrets(secrets), public_half)
        writer.add_member(archive.SEALED, BytesIO(sealed))
        writer.manifest.sealed_to = public_half


def _copy_files(writer: Writer, progress: Progress) -> None:
    blobs = Blob.objects.order_by("sha256")
    total = blobs.count()
    for done, blob in enumerate(blobs.iterator(), start=1):
        try:
            with files.open(blob) as kept:
                writer.add_member(f"files/{blob.sha256}", kept)
        except FileNotFoundError:
            if not (_INHERITS in writer.manifest.migrations and files.stayed_behind(blob)):
                writer.manifest.missing.append(blob.sha256)
        progress(_("Copying the files"), done, total)
