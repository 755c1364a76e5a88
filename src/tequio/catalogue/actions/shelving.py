"""What the actions on datasets and their versions share. Each runs in the transaction of its action."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from functools import partial

from django.db import transaction
from django.db.models import ForeignKey, Model
from django.db.models.deletion import Collector

from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.periods import find_due_day
from tequio.catalogue.queries.leftovers import drop_spare_copies
from tequio.catalogue.vocab import Standing, State
from tequio.files import actions as files
from tequio.files.models import Blob
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row, reload_row


def lock_dataset(pk: int) -> Dataset:
    """Return a dataset as it is now; nobody else changes it or its versions until the transaction ends."""
    # Alone: whoever waited for the lock would find a join to a current version that changed meanwhile empty.
    return lock_row(Dataset.objects, pk)


def lock_version(version: Version) -> Version:
    """Return a version as it is now, under the lock of its dataset."""
    return reload_row(lock_dataset(version.dataset_id).versions, version.pk)


def settle_current(dataset: Dataset) -> None:
    """Save a dataset with the newest version that stands as its current one, and the day when the next is due."""
    dataset.current = dataset.versions.filter(standing=Standing.PUBLISHED).order_by("-number").first()
    if dataset.current:
        dataset.updated_at = dataset.current.published_at
    if dataset.updated_at and dataset.state == State.PUBLISHED:
        dataset.due_on = find_due_day(dataset.frequency, dataset.jurisdiction.day_of(dataset.updated_at))
    dataset.save()


def delete_with_files(things: Iterable[Model], *, actor: Actor, at: datetime) -> None:
    """Delete some rows, one after the other, with all that cascades from them, its stored bytes and its copies."""
    hashes: set[str] = set()
    for thing in things:
        collector = Collector(using="default")
        collector.collect([thing])
        keys = {kind: [row.pk for row in rows] for kind, rows in collector.data.items()}
        for rows in (*collector.fast_deletes, *(kind._base_manager.filter(pk__in=keys[kind]) for kind in keys)):
            for field in rows.model._meta.concrete_fields:
                if isinstance(field, ForeignKey) and field.related_model is Blob:
                    hashes.update(filter(None, rows.values_list(field.attname, flat=True)))
        thing.delete()
    files.drop_bytes(hashes=hashes, actor=actor, at=at)
    transaction.on_commit(partial(drop_spare_copies, among=hashes), robust=True)
