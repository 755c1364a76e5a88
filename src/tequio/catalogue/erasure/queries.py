"""Where else the rows of a version stand, and what an erasure has left."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime

from django.db.models import Q

from tequio.catalogue.models import Version
from tequio.catalogue.queries.datasets import public_versions, with_same_rows
from tequio.catalogue.vocab import Shape, Standing
from tequio.files import queries as files
from tequio.files.models import Blob
from tequio.kit.actor import Actor
from tequio.kit.slot import Slot

# Filled by the rooms above that keep words of a version's rows. They forget them in the transaction of its erasure,
# told whether a restore repeats it; and name their tables, for PostgreSQL to write anew.
forgetters: Slot[[Version, bool, Actor, datetime], None] = Slot("catalogue.forgetters")
quoting_tables: Slot[[], Iterable[str]] = Slot("catalogue.quoting_tables")


def find_twins(version: Version) -> list[Version]:
    """Return the public versions, of any dataset, that have the rows of one or were made of the same file."""
    same = Q(pk__in=with_same_rows(version).values("pk"))
    if version.source_sha256:  # none is kept of a file that held more than was published
        same |= Q(source_sha256=version.source_sha256)
    found = public_versions().filter(same).exclude(pk=version.pk).exclude(standing=Standing.ERASED)
    return list(found.order_by("dataset", "number"))


def find_siblings(version: Version) -> list[Version]:
    """Return the other public versions of its dataset that still have their rows, the newest first."""
    found = public_versions().filter(dataset=version.dataset_id).exclude(pk=version.pk)
    return list(found.exclude(standing=Standing.ERASED).defer("quality", "changes"))


def list_hashes(version: Version) -> set[str]:
    """Return the hashes of all files of a version, and that of the file which it was made of, if it is kept."""
    return {version.sha256, version.source_sha256, *version.distributions.values_list("sha256", flat=True)} - {""}


def is_kept_elsewhere(version: Version) -> bool:
    """Tell whether the rows of an erased version are still stored, because something else has the same bytes."""
    whole = version.distributions.filter(shape__in=(Shape.PARQUET, Shape.CSV)).values_list("sha256", flat=True)
    return bool(files.named_bytes([version.source_sha256, *whole]))


def is_left_in_store(version: Version) -> bool:
    """Tell whether the store still has bytes of a version that nothing names. Raises OSError if it does not answer."""
    hashes = list_hashes(version)
    return any(files.holds(Blob(sha256=one)) for one in hashes - files.named_bytes(hashes))
