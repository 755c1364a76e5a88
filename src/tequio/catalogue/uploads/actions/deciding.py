"""What people do with a file that was checked: decide on its columns, publish it, or give it up."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.catalogue.actions import discard_version, publish_version
from tequio.catalogue.models import Version
from tequio.catalogue.uploads.actions.checking import forget_delivered, lock_upload, name_upload
from tequio.catalogue.uploads.events.checking import CheckAsked, UploadClosed
from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.uploads.policies import checking as policies
from tequio.catalogue.uploads.queries.checking import left_uploads, uploads
from tequio.catalogue.uploads.vocab import OPEN, Stage
from tequio.kit.actor import Actor
from tequio.kit.policy import Denied, Refused, require
from tequio.record.actions import audit
from tequio.tables.limits import Unreadable
from tequio.tables.personal.decisions import parse
from tequio.tables.reading.sheet import ALL_SHEETS
from tequio.tables.totals.choice import Totals


@transaction.atomic
def decide_upload(*, upload: Upload, decisions: Sequence[Mapping[str, Any]], actor: Actor, at: datetime) -> Upload:
    """Say what becomes of the columns of a file, as tables/personal/decisions.py reads it; another check follows."""
    upload = _require_upload(upload)
    require(policies.can_decide_upload(actor, upload))
    try:
        decided = parse(list(decisions))
    except Unreadable as refusal:
        raise Refused(None, refusal.say(translation)) from refusal
    if unknown := sorted({*(one.column for one in decided.columns), *decided.by} - set(upload.report["columns"])):
        raise Refused(None, _("The file has no column “%(name)s”.") % {"name": unknown[0]})
    upload.decisions = list(decisions)
    upload.seen = {one["column"]: one["kinds"] for one in upload.report["suspects"]}
    return _ask_check(upload, actor, at)


@transaction.atomic
def recheck_upload(*, upload: Upload, sheet: str = "", actor: Actor, at: datetime, totals: str | None = None) -> Upload:
    """Have a file checked again; of a workbook, another sheet if one is named, or ALL_SHEETS of its table.

    `totals` is a word of `Totals`; without it, what was chosen stays.
    """
    upload = _require_upload(upload)
    require(policies.can_recheck_upload(actor, upload))
    if sheet and sheet not in (*upload.report.get("sheets", ()), ALL_SHEETS):
        raise Refused("sheet", _("Choose one of its sheets."))
    if totals not in (None, *Totals):
        raise Refused("totals", _("Choose what becomes of the totals."))
    upload.sheet, upload.totals = sheet or upload.sheet, upload.totals if totals is None else totals
    return _ask_check(upload, actor, at)


@transaction.atomic
def publish_upload(
    *, upload: Upload, note: str = "", accepts_losses: bool = False, actor: Actor, at: datetime
) -> Version:
    """Publish the version of a file, and forget the file; what the version lacks of it has to be accepted."""
    upload = _require_upload(upload)
    require(policies.can_publish_upload(actor, upload))
    losses = tuple(sorted({one["code"] for one in upload.losses}))
    if losses and not accepts_losses:
        raise Refused(
            "accepts_losses", _("Part of your file would not be published. Accept that, or correct the file.")
        )
    version = upload.version = publish_version(version=upload.version, note=note, actor=actor, at=at)  # type: ignore[arg-type]
    _close_published(upload, actor, at)
    audit(UploadClosed(**name_upload(upload), stage=upload.stage, losses=losses), actor=actor, at=at)
    return version


@transaction.atomic
def settle_upload(*, upload: Upload, actor: Actor, at: datetime) -> None:
    """End an upload whose version was published or discarded by another way."""
    require(policies.can_run_check(actor))
    found = lock_upload(upload)
    if found is None or found.stage != Stage.READY or (found.version and not found.version.is_public):
        return
    if found.version:
        _close_published(found, actor, at)
    else:
        _close_upload(found, Stage.CANCELLED, actor, at)
    audit(UploadClosed(**name_upload(found), stage=found.stage), actor=actor, at=at)


@transaction.atomic
def cancel_upload(*, upload: Upload, actor: Actor, at: datetime) -> Upload:
    """Give up a file, with its report and its version; a check that runs is stopped. Once more changes nothing."""
    upload = _require_upload(upload)
    require(policies.can_cancel_upload(actor, upload))
    if not upload.is_open:
        return upload
    _close_upload(upload, Stage.CANCELLED, actor, at)
    audit(UploadClosed(**name_upload(upload), stage=upload.stage), actor=actor, at=at)
    return upload


@transaction.atomic
def expire_upload(*, upload: Upload, actor: Actor, at: datetime) -> None:
    """Forget a file that was left alone for too long; a version that was made of it can still be published."""
    require(policies.can_run_check(actor))
    found = lock_upload(upload)
    if found is None or not left_uploads(at).filter(pk=found.pk).exists():
        return
    if found.stage == Stage.READY:
        forget_delivered(found, actor, at)
    else:
        _close_upload(found, Stage.EXPIRED, actor, at)
    audit(UploadClosed(**name_upload(found), stage=found.stage), actor=actor, at=at)


def _require_upload(upload: Upload) -> Upload:
    if (found := lock_upload(upload)) is None:
        raise Denied(_("Its dataset was deleted."))
    return found


def _ask_check(upload: Upload, actor: Actor, at: datetime) -> Upload:
    """Its version stays until the check ends, for the next one to take its dictionary; it cannot be published."""
    upload.stage, upload.asked_at, upload.report, upload.faults = Stage.WAITING, at, {}, {}
    upload.save()
    audit(CheckAsked(**name_upload(upload)), actor=actor, at=at)
    return upload


def _close_published(upload: Upload, actor: Actor, at: datetime) -> None:
    """End an upload, and those that its office sent before: this one corrected them."""
    _close_upload(upload, Stage.PUBLISHED, actor, at)
    for earlier in uploads().filter(dataset=upload.dataset, office=upload.office, stage__in=OPEN, pk__lt=upload.pk):
        _close_upload(earlier, Stage.REPLACED, actor, at)


def _close_upload(upload: Upload, stage: Stage, actor: Actor, at: datetime) -> None:
    _discard_draft(upload, actor, at)
    upload.stage, upload.step, upload.report, upload.faults = Stage.PUBLISHED if upload.version else stage, "", {}, {}
    upload.save()
    forget_delivered(upload, actor, at)


def _discard_draft(upload: Upload, actor: Actor, at: datetime) -> None:
    if (version := upload.version) and not version.is_public:
        upload.version = None
        discard_version(version=version, actor=actor, at=at)
