"""Backups: whether there is a fresh one, and what it would bring back."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta
from pathlib import Path

from django.conf import settings
from django.utils.translation import gettext as _

from tequio.catalogue.queries.texts import find_last_erasure
from tequio.config.ops import archive, backup, recovery
from tequio.config.ops.finding import Finding, fine, warning
from tequio.kit.clock import now
from tequio.kit.policy import Refused
from tequio.record import queries as record

OLD = timedelta(days=2)


def check_backups() -> Iterator[Finding]:
    """See how old the newest backup is, and whether a site can go on from it."""
    if settings.IS_DEMO:
        return
    daily = _("Run `tequio backup` every day, from cron or a timer, and copy the file to another machine.")
    public_half, newest = recovery.read_public_half(), backup.read_newest()
    if not public_half:
        says = _("There is no recovery key: backups lack the secret key and the log's keys.")
        yield warning("backup", says, _("Run `tequio recovery-key`, and keep what it shows."))
    if newest is None:
        yield warning("backup", _("No backup was made yet."), daily)
        return
    made = _("The newest backup is of %(at)s UTC: %(file)s")
    told = {"at": newest.made_at[:16].replace("T", " "), "file": newest.file}
    if now() - datetime.fromisoformat(newest.made_at) > OLD:
        yield warning("backup", made % told, daily)
    elif newest.missing:
        says = _("The newest backup lacks stored files that are not on disk (%(n)d): %(file)s")
        yield warning("backup", says % {**told, "n": newest.missing}, _("Copy them back from an older backup."))
    elif newest.sealed_to != public_half:
        says = _("The newest backup does not open with the present recovery key: %(file)s")
        yield warning("backup", says % told, _("Run `tequio backup`."))
    else:
        opens = _("The newest backup is of %(at)s UTC, and opens with the recovery key: %(file)s")
        yield fine("backup", (opens if public_half else made) % told)


def check_erased() -> Iterator[Finding]:
    """Name the backups on this machine that were made before a version of a dataset was erased."""
    erased_at = find_last_erasure()
    if erased_at is None:
        return
    newest = backup.read_newest()
    known = {*Path(settings.BACKUPS_ROOT).resolve().glob("*.tar"), *([Path(newest.file)] if newest else [])}
    if older := sorted(one for one in known if one.is_file() and _is_made_before(one, erased_at)):
        says = _("A version of a dataset was erased on %(day)s, and older backups may still hold it (%(n)d): %(file)s")
        do = _("Run `tequio backup`; then destroy the older ones, also their copies on other machines.")
        yield warning("backup", says % {"day": erased_at.date(), "n": len(older), "file": older[0]}, do)


def _is_made_before(file: Path, at: datetime) -> bool:
    try:
        with archive.open_backup(file) as held:
            return held.manifest.site == record.site() and datetime.fromisoformat(held.manifest.made_at) < at
    except Refused, OSError:
        return False
