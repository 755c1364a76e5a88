"""What the actions on files share: the lock, and the steps that put bytes in place or take them away."""

from __future__ import annotations

from collections.abc import Collection
from datetime import UTC, datetime
from typing import Any

from django.db import transaction

from tequio.files import publiccopy, queries, sniff, storage
from tequio.files.models import Blob, File
from tequio.files.publiccopy.blackout import Boxes
from tequio.kit.locking import lock_row
from tequio.record import queries as record


def lock_file(file: File) -> File:
    """Return a file as it is now, and make others wait."""
    return lock_row(File.objects.select_related("original"), file.pk)


def name_file(file: File, tenant: str) -> dict[str, Any]:
    """Return what each trace says of a file."""
    return {"tenant": tenant or record.urn("site", record.site()), "subject": record.urn("file", file.public_id)}


def share_copy(
    file: File, copy: bytes | None, *, is_private: bool, left_out: dict[str, list[str]], boxes: Boxes | None = None
) -> None:
    """Set whether everybody may read a file's public copy; a copy that is replaced is erased.

    `boxes` are those that the new copy has.
    """
    old = file.public_copy_id
    if copy is not None:
        with storage.incoming() as incoming:
            incoming.write(copy)
            file.public_copy = place_blob(incoming, sniff.BY_MEDIA_TYPE[file.original.media_type].copy_kind)
            file.cleaner, file.is_unclean, file.boxes = publiccopy.CLEANER, False, boxes or {}
    file.is_private, file.left_out = is_private or file.is_unclean, left_out
    file.save(update_fields=["is_private", "left_out", "public_copy", "cleaner", "is_unclean", "boxes"])
    if old != file.public_copy_id and not queries.named_bytes([old]):
        Blob.objects.filter(pk=old).delete()


def place_blob(incoming: storage.Incoming, kind: sniff.Kind) -> Blob:
    """Store bytes, and return their row."""
    incoming.place()
    blob, _made = Blob.objects.get_or_create(
        sha256=incoming.sha256, defaults={"size": incoming.size, "media_type": kind.media_type}
    )
    return blob


def remove_unclaimed(hashes: Collection[str]) -> None:
    """Remove bytes under a row of our own: whoever keeps the same ones meanwhile has it first, or waits for it."""
    for sha256 in hashes:
        with transaction.atomic():
            claim, is_ours = Blob.objects.get_or_create(sha256=sha256, defaults={"size": 1})
            if is_ours:
                storage.remove([sha256], placed_before=datetime.max.replace(tzinfo=UTC))
                claim.delete()
