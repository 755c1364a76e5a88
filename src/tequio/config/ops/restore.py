"""Restoring a backup: verified first, built apart, and put in place in one step."""

from __future__ import annotations

import gzip
import os
import re
import sqlite3
import tempfile
import zlib
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from django.conf import settings
from django.core.exceptions import ValidationError
from django.db import DataError, IntegrityError, connection, transaction
from django.db.migrations.recorder import MigrationRecorder
from django.utils.translation import gettext as _

from tequio.config.ops import archive, migrating, rows, schemas, secret_files, serving
from tequio.config.ops.archive import Manifest, Reader
from tequio.config.ops.progress import Progress, silent
from tequio.files import cli as files
from tequio.kit import secret
from tequio.kit.policy import Refused
from tequio.portal import cli as portal
from tequio.record import cli as log
from tequio.record import queries as record
from tequio.tlog.folder import replace, settle

_SHA256 = re.compile(r"[0-9a-f]{64}")
_CATALOGUE = re.compile(rf"{archive.LOCALE}[^./\0][^/\0]*/LC_MESSAGES/django\.po")
# A backup does not know what was cosigned since: as a witness, the site goes on with new keys (decision 0047).
_WITNESSING = "observatory_partnership"
_BAD_PACKING = (EOFError, KeyError, gzip.BadGzipFile, zlib.error)
_BAD_ROWS = (*_BAD_PACKING, DataError, IntegrityError, OverflowError, TypeError, ValidationError, ValueError)


def read_sealed_secrets(source: Path) -> bytes:
    """Return what only the recovery key opens in a backup; nothing if that is not there, or stands in the clear too."""
    with archive.open_backup(source) as backup:
        names = backup.manifest.members
        is_needed = archive.SEALED in names and not any(map(secret_files.is_secret, names))
        return backup.read_member(archive.SEALED) if is_needed else b""


def restore(source: Path, *, force: bool = False, opened: bytes = b"", progress: Progress = silent) -> Manifest:
    """Put a backup in the place of this installation; return what it held. `opened` are its sealed secrets, unsealed.

    Raises Refused, having changed nothing, if a byte of the backup is wrong, if there is an installation here already
    (unless forced), if it is being served, or if the backup was made by a newer version.
    """
    with serving.lock_installation(), archive.open_backup(source) as backup:
        manifest = backup.manifest
        backup.verify_members(progress)
        _refuse_unless_possible(manifest, force=force)
        keeps_own = settings.IS_SECRET_KEY_GIVEN or _is_installed()
        # A crash from here on leaves files that no row names: the job that sweeps such files removes them.
        _place_files(backup, progress)
        _place_log(backup)
        _place_languages(backup)
        # Before the rows that they open: a site that is still here only learns of some more old keys.
        secret_files.put_secrets_back(_take_secrets(backup, opened), keeps_own=keeps_own)
        portal.discard_download()  # it tells of the database that goes
        with _replace_database():
            _fill_tables(backup, progress)
        # The database is in its place. A crash from here on is mended by `tequio migrate`.
        record.forget_site()
    migrating.migrate(progress)
    # What was published after the backup was made comes back from there; nobody may write before it has.
    log.rebuild()
    return manifest


def restore_secrets(source: Path, *, opened: bytes) -> None:
    """Take only the secrets out of a backup: for a site that was restored without them, and has gone on since.

    Raises Refused if the site is being served, or if there are none to take.
    """
    with serving.lock_installation(), archive.open_backup(source) as backup:
        backup.verify_members()
        secrets = _take_secrets(backup, opened)
        if not secrets:
            raise Refused("file", _("This backup holds no secrets that can be opened."))
        secret_files.put_secrets_back(secrets, keeps_own=settings.IS_SECRET_KEY_GIVEN or _is_installed())


def _refuse_unless_possible(manifest: Manifest, *, force: bool) -> None:
    if newer := rows.unknown_migrations(manifest.migrations):
        says = _("This backup was made by Tequio %(version)s, which has %(migration)s. Install that version first.")
        raise Refused("file", says % {"version": manifest.tequio, "migration": ".".join(newer[0])})
    present = set(connection.introspection.table_names())
    ours = {table._meta.db_table for table in rows.tables(rows.applied_migrations())} | {
        "django_migrations",
        "tequio_cache",
    }
    if "record_installation" in present:
        # Here also stand tables that only a newer version knows, and those of the search index, which no model names.
        labels = {label for label, _name in MigrationRecorder(connection).applied_migrations()}
        ours |= {name for name in present if any(name.startswith(f"{label}_") for label in labels)}
    if foreign := sorted(present - ours):
        says = _("This database also holds what is not Tequio's (%(tables)s). Give Tequio a database of its own.")
        raise Refused(None, says % {"tables": ", ".join(foreign[:3])})
    if not force and _is_installed():
        says = _("There is an installation here already: %(site)s. Back it up, and then use --force to replace it.")
        raise Refused("force", says % {"site": record.site()})


def _is_installed() -> bool:
    return "record_installation" in connection.introspection.table_names() and record.is_installed()


def _fill_tables(backup: Reader, progress: Progress) -> None:
    """Build the tables of the backup in an empty database, and fill them: all rows or none."""
    progress(_("Building the tables"))
    manifest = backup.manifest
    rows.build(manifest.migrations)
    tables = rows.tables(manifest.migrations)
    with transaction.atomic():
        rows.empty_tables(tables)
        for done, table in enumerate(tables, start=1):
            name = table._meta.db_table
            with _refuse_if_damaged(name):
                count = rows.load_rows(table, backup.table_lines(name)) if name in manifest.rows else 0
            if count != manifest.rows.get(name, 0):
                raise Refused("file", _("The backup lacks rows of %(table)s. Nothing was changed.") % {"table": name})
            if name == _WITNESSING:
                table._base_manager.update(salt=secret.make())
            progress(_("Restoring the database"), done, len(tables))
        with _refuse_if_damaged("rows/"):
            connection.check_constraints()
        rows.reset_sequences(tables)


@contextmanager
def _refuse_if_damaged(name: str) -> Iterator[None]:
    """Refuse rows that no backup of ours holds: right hashes do not show who wrote them."""
    try:
        yield
    except _BAD_ROWS as error:
        raise Refused("file", _("The backup is damaged at %(name)s. Nothing was changed.") % {"name": name}) from error


@contextmanager
def _replace_database() -> Iterator[None]:
    """Give an empty database to build in; when all went well it takes the place of the present one at once."""
    in_place = dict(connection.settings_dict)
    if connection.in_atomic_block:
        raise RuntimeError("a restore takes the place of the whole database: not inside a transaction")
    try:
        with _replace_sqlite() if connection.vendor == "sqlite" else _replace_postgresql():
            yield
    finally:
        connection.close()
        connection.settings_dict.update(in_place)


@contextmanager
def _replace_sqlite() -> Iterator[None]:
    target = Path(connection.settings_dict["NAME"])
    connection.close()
    target.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=target.parent, prefix=".restoring-") as folder:
        apart = Path(folder) / target.name
        connection.settings_dict["NAME"] = str(apart)
        yield
        connection.close()
        for database in (apart, target):
            _fold_journal(database)
        os.replace(apart, target)
    settle(target.parent)


def _fold_journal(database: Path) -> None:
    """Fold the write-ahead log into a database that nobody has open: left over, it would be read into the next one."""
    if database.exists():
        opened = sqlite3.connect(database)
        opened.execute("PRAGMA wal_checkpoint(TRUNCATE)")
        opened.close()
        for suffix in ("-wal", "-shm"):
            database.with_name(database.name + suffix).unlink(missing_ok=True)


@contextmanager
def _replace_postgresql() -> Iterator[None]:
    options = connection.settings_dict["OPTIONS"]
    place = schemas.find_current()
    schemas.make_apart()
    connection.close_pool()  # type: ignore[attr-defined]
    connection.settings_dict["OPTIONS"] = {
        **{name: value for name, value in options.items() if name != "pool"},
        "options": f"-c search_path={schemas.APART}",
    }
    try:
        connection.close()
        yield
        connection.close()
        schemas.put_in_place(place)
    except BaseException:
        connection.close()
        schemas.drop_apart()
        raise


def _place_files(backup: Reader, progress: Progress) -> None:
    """Put the stored files where this installation keeps them, a folder or a bucket."""
    for done, sha256 in enumerate(backup.manifest.files, start=1):
        if not _SHA256.fullmatch(sha256) or backup.manifest.members[f"files/{sha256}"] != sha256:
            raise Refused("file", _("The backup is damaged at %(name)s. Nothing was changed.") % {"name": sha256})
        with backup.open_member(f"files/{sha256}") as source:
            files.put_back(source)
        progress(_("Restoring the files"), done, len(backup.manifest.files))


def _place_log(backup: Reader) -> None:
    names = [name for name in backup.manifest.members if name.startswith(archive.LOG)]
    log.put_back({name.removeprefix(archive.LOG): backup.read_member(name) for name in names})


def _place_languages(backup: Reader) -> None:
    for name in backup.manifest.members:
        if _CATALOGUE.fullmatch(name):
            replace(Path(settings.LANGUAGES_ROOT, name.removeprefix(archive.LOCALE)), backup.read_member(name))


def _take_secrets(backup: Reader, opened: bytes) -> secret_files.Secrets:
    """Return the secrets of a backup: those in the clear, if that was asked for when it was made, or those unsealed."""
    in_clear = filter(secret_files.is_secret, backup.manifest.members)
    return {name: backup.read_member(name) for name in in_clear} or (
        secret_files.unpack_secrets(opened) if opened else {}
    )
