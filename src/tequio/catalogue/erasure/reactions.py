"""What follows from an erasure."""

from __future__ import annotations

from tequio.catalogue.erasure import queries, tasks
from tequio.catalogue.erasure.events import ErasureRepeated
from tequio.catalogue.events.versions import VersionErased
from tequio.catalogue.models import Version
from tequio.files import actions as files
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.heard import Heard, Reactions
from tequio.kit.journal import find_horizon
from tequio.kit.urn import parse


def finish_erasure(heard: Heard) -> None:
    """Remove the bytes that a crash or a store that was away left behind; fail, to be told again, while any stay."""
    version = Version.objects.get(public_id=parse(heard.data["version"]).id)
    if queries.is_left_in_store(version):
        files.drop_bytes(hashes=queries.list_hashes(version), actor=SYSTEM, at=now())
    if queries.is_left_in_store(version):
        raise OSError(f"the store still holds files of the erased version {version.public_id}")


def clear_tables(heard: Heard) -> None:
    """Have PostgreSQL forget the rows that an erasure deleted or changed."""
    if horizon := find_horizon():
        tasks.drop_dead_rows.enqueue(horizon=horizon)


REACTIONS: Reactions = {VersionErased: [finish_erasure, clear_tables], ErasureRepeated: [clear_tables]}
