"""Stored files and the room for more: folders that can be written, bytes that are whole, free disk."""

from __future__ import annotations

import hashlib
import shutil
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path
from typing import Any, cast

from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.catalogue.queries.texts import find_last_erasure
from tequio.config.ops.finding import Finding, fault, fine, warning
from tequio.files import cli as stored
from tequio.files import queries as files
from tequio.files.models import Blob
from tequio.kit.clock import now

SAMPLE = 50  # stored files that are hashed again, unless all are asked for
GIB = 1 << 30
AFTER_ERASURE = timedelta(days=30)


def check_files() -> Iterator[Finding]:
    """Hash some stored files again."""
    return _check_blobs(every_file=False)


def check_every_file() -> Iterator[Finding]:
    """Hash every stored file again."""
    return _check_blobs(every_file=True)


def _check_blobs(*, every_file: bool) -> Iterator[Finding]:
    try:
        stored.try_place()
    except OSError as error:
        says = _("Files cannot be written to %(folder)s: %(why)s")
        says %= {"folder": stored.describe_place(), "why": error.strerror}
        do = _("Give the folder to the account that serves the site.")
        if settings.FILES_BUCKET:
            do = _("Correct the bucket in TEQUIO_FILES, its address in AWS_ENDPOINT_URL, or its keys.")
        yield fault("files", says, do)
        return
    if stored.belongs_to_another():
        says = _("The files in %(folder)s belong to another installation: this one removes none of them.")
        do = _(
            "Give this one a bucket or a prefix of its own in TEQUIO_FILES. If the other is gone for good, delete the "
            "object `owner` there: this one takes its place."
        )
        yield warning("files", says % {"folder": stored.describe_place()}, do)
    blobs = list(Blob.objects.order_by("sha256" if every_file else "?")[: None if every_file else SAMPLE])
    lacking = [blob for blob in blobs if not _is_whole(blob)]
    bad = [blob.sha256 for blob in lacking if not files.stayed_behind(blob)]
    if bad:
        says = ngettext("%(n)d file is missing or changed: %(first)s", "%(n)d files are missing or changed: %(first)s…",
                        len(bad)) % {"n": len(bad), "first": bad[0]}  # fmt: skip
        yield fault("files", says, _("Copy them back from a backup, and find out who writes to that folder."))
    else:
        says = ngettext("%(n)d file hashed, and whole.", "%(n)d files hashed, and whole.", len(blobs) - len(lacking))
        yield fine("files", says % {"n": len(blobs) - len(lacking)})


def check_versions() -> Iterator[Finding]:
    """Say if the bucket keeps what the site removes; as a warning for a month after an erasure."""
    try:
        if not (settings.FILES_BUCKET and stored.keeps_versions()):
            return
    except OSError:
        return  # `check_files` tells why
    told, erased_at = {"folder": stored.describe_place()}, find_last_erasure()
    if erased_at is None or now() - erased_at > AFTER_ERASURE:
        says = _("%(folder)s keeps removed files as old versions, until a lifecycle rule of yours expires them.")
        yield fine("files", says % told)
        return
    says = _("A version of a dataset was erased on %(day)s, and %(folder)s may still hold its files as old versions.")
    do = _(
        "Give the bucket a lifecycle rule with NoncurrentVersionExpiration, and see that they go. The site cannot "
        "look: it says this for 30 days."
    )
    yield warning("files", says % (told | {"day": erased_at.date()}), do)


def _is_whole(blob: Blob) -> bool:
    try:
        with files.open(blob) as kept:
            return hashlib.file_digest(cast(Any, kept), "sha256").hexdigest() == blob.sha256
    except OSError:
        return False


def check_disk() -> Iterator[Finding]:
    """See how much room is left."""
    for folder in {Path(settings.HOME), Path(settings.FILES_ROOT)}:
        present = next(one for one in (folder, *folder.parents) if one.exists())
        usage = shutil.disk_usage(present)
        says = _("%(free).1f GiB free of %(total).1f at %(folder)s")
        says %= {"free": usage.free / GIB, "total": usage.total / GIB, "folder": folder}
        if usage.free < GIB / 4:
            yield fault("disk", says, _("Make room now: the site is about to refuse every change."))
        elif usage.free < min(2 * GIB, usage.total / 10):
            yield warning("disk", says, _("Make room, or move TEQUIO_FILES to a larger disk."))
        else:
            yield fine("disk", says)
