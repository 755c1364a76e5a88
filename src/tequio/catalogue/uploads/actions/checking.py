"""What the job that checks a file writes down. Only the check of an upload's last turn is heard."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db import transaction

from tequio.catalogue.actions import keep_version
from tequio.catalogue.actions.versions import discard_version
from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.uploads.events.checking import CheckAdvanced, UploadChecked, UploadCompared
from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.uploads.policies.checking import can_run_check
from tequio.catalogue.uploads.queries.checking import find_precedent, uploads
from tequio.catalogue.uploads.vocab import Stage, Step
from tequio.files import actions as files
from tequio.kit.actor import Actor
from tequio.kit.policy import require
from tequio.record.actions import audit
from tequio.tables.store.apart import PASSING, Outcome


@transaction.atomic
def begin_check(*, upload: Upload, actor: Actor, at: datetime) -> Upload | None:
    """Begin the check of a file, also one that a killed worker left; return nothing if none is wanted."""
    require(can_run_check(actor))
    found = lock_upload(upload)
    if found is None or not found.is_at_work:
        return None
    for name, value in (find_precedent(found) if not found.turn else {}).items():
        setattr(found, name, value)
    found.stage, found.step, found.turn, found.tries = Stage.CHECKING, Step.READING, found.turn + 1, found.tries + 1
    found.compared_with = found.dataset.current
    found.save()
    audit(CheckAdvanced(**name_upload(found), step=Step.READING), actor=actor, at=at)
    return found


@transaction.atomic
def note_step(*, upload: Upload, step: str, actor: Actor, at: datetime) -> None:
    """Say which step a check is at."""
    require(can_run_check(actor))
    if not Upload.objects.filter(pk=upload.pk, turn=upload.turn, stage=Stage.CHECKING).update(step=step):
        return
    audit(CheckAdvanced(**name_upload(upload), step=step), actor=actor, at=at)


@transaction.atomic
def keep_check(*, upload: Upload, outcome: Outcome, actor: Actor, at: datetime) -> None:
    """Keep the report of a check, and its version if there is one; a file that can never be read is forgotten."""
    require(can_run_check(actor))
    found = lock_upload(upload)
    if found is None or (found.stage, found.turn) != (Stage.CHECKING, upload.turn):
        return
    found.report, found.step, found.tries, found.checked_at = dict(outcome.report), "", 0, at
    found.faults = found.report.pop("faults", {})
    outdated, found.version = found.version, None
    if outcome.prepared:
        found.stage = Stage.READY
        found.version = keep_version(dataset=found.dataset, prepared=outcome.prepared, actor=actor, at=at)
    else:
        found.stage = Stage.REFUSED if "refusal" in found.report else Stage.UNDECIDED
    found.save()
    if outdated and not outdated.is_public:
        discard_version(version=outdated, actor=actor, at=at)
    if found.refusal and found.report["refusal"]["code"] not in PASSING and len(found.report.get("sheets", ())) < 2:
        forget_delivered(found, actor, at)
    audit(UploadChecked(**name_upload(found), stage=found.stage), actor=actor, at=at)


@transaction.atomic
def keep_comparison(
    *, upload: Upload, changes: Mapping[str, Any], examples: Sequence[Any], actor: Actor, at: datetime
) -> None:
    """Keep how a version that waits differs from the one that its dataset had when `upload` was read."""
    require(can_run_check(actor))
    found = lock_upload(upload)
    if found is None or (found.stage, found.turn) != (Stage.READY, upload.turn):
        return
    if found.dataset.current_id != upload.dataset.current_id:
        return
    found.compared_with = found.dataset.current
    found.report |= {"changes": changes, "changed": examples}
    found.save()
    Version.objects.filter(upload=found, number=None).update(changes=changes)
    audit(UploadCompared(**name_upload(found)), actor=actor, at=at)


def lock_upload(upload: Upload) -> Upload | None:
    """Return an upload as it is now, under the lock of its dataset; nothing if that was deleted."""
    Dataset.objects.select_for_update().filter(pk=upload.dataset_id).first()
    return uploads().filter(pk=upload.pk).first()


def name_upload(upload: Upload) -> dict[str, Any]:
    """Return what every trace says of an upload."""
    return {"tenant": upload.dataset.jurisdiction.urn, "subject": upload.dataset.urn, "upload": upload.public_id}


def forget_delivered(upload: Upload, actor: Actor, at: datetime) -> None:
    """Remove the file as it was delivered, unless another upload has the same."""
    if sha256 := upload.blob_id:
        upload.blob = None
        upload.save(update_fields=["blob"])
        files.drop_bytes(hashes=[sha256], actor=actor, at=at)
