"""Keeping what the engine made of a file, as a version that waits to be published."""

from __future__ import annotations

import shutil
from collections.abc import Mapping
from datetime import datetime

from django.db import transaction

from tequio.catalogue.actions.shelving import lock_dataset
from tequio.catalogue.events.versions import VersionKept
from tequio.catalogue.models import Column, Dataset, Distribution, Version
from tequio.catalogue.policies.datasets import can_change_dataset
from tequio.catalogue.queries.copies import database_path
from tequio.catalogue.vocab import MEDIA_TYPES, Role, Shape, Standing
from tequio.files import actions as files
from tequio.kit.actor import Actor
from tequio.kit.policy import require
from tequio.record.actions import audit
from tequio.tables.store.preparing import Prepared


@transaction.atomic
def keep_version(*, dataset: Dataset, prepared: Prepared, actor: Actor, at: datetime) -> Version:
    """Keep a version, private until it is published. Its files, made in `files.queries.incoming_folder()`, move."""
    dataset = lock_dataset(dataset.pk)
    require(can_change_dataset(actor, dataset))
    version = Version.objects.create(
        dataset=dataset,
        sha256=prepared.sha256,
        source_sha256=prepared.source,
        rows=prepared.rows,
        quality=prepared.quality,
        changes=prepared.changes,
        created_at=at,
    )
    columns = [Column(version=version, position=position, **one) for position, one in enumerate(prepared.columns)]
    _inherit_words(dataset, {one.name: one for one in columns})
    Column.objects.bulk_create(columns)
    for shape in Shape:
        path, sha256 = prepared.find_file(shape), prepared.hashes[shape]
        blob = files.keep_bytes(path=path, sha256=sha256, media_type=MEDIA_TYPES[shape], actor=actor, at=at)
        Distribution.objects.create(version=version, shape=shape, sha256=sha256, size=blob.size, blob=blob)
    database_path(version).parent.mkdir(parents=True, exist_ok=True)
    shutil.move(prepared.find_file("duckdb"), database_path(version))
    audit(VersionKept(tenant=dataset.jurisdiction.urn, subject=dataset.urn), actor=actor, at=at)
    return version


def _inherit_words(dataset: Dataset, columns: Mapping[str, Column]) -> None:
    """Give columns the words that they had in the last public version, and then in the drafts that followed it."""
    last = dataset.current or dataset.versions.filter(standing=Standing.WITHDRAWN).order_by("number").last()
    known = Column.objects.filter(version__dataset=dataset, name__in=columns).defer("summary")
    public = list(known.filter(version=last))
    drafted = known.filter(version__number=None, version__gt=last.pk if last else 0).order_by("version_id")
    for one in (*public, *drafted):
        for word in ("title", "description", "unit"):
            setattr(columns[one.name], word, getattr(one, word) or getattr(columns[one.name], word))
    # The roles of a draft are mostly guesses. That a column has none stands until the table is mended.
    is_retyped = any(one.kind != columns[one.name].kind for one in public)
    for one in public:
        if (one.role or not is_retyped) and Role.TOTAL not in (one.role, columns[one.name].role):
            columns[one.name].role = one.role
