"""Reads of whole files: their checks, and what is taken over from the ones before."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from django.db.models import Q, QuerySet

from tequio.catalogue.models import Column, Dataset
from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.uploads.vocab import ANSWERED, KEPT_DAYS, Stage
from tequio.catalogue.vocab import Role, Standing
from tequio.jobs import queries as jobs
from tequio.jobs.vocab import SILENCE
from tequio.kit.urn import parse
from tequio.people.models import Tenure, User
from tequio.tables.personal.decisions import OFFICIALS


def uploads() -> QuerySet[Upload]:
    """Return every upload, with its dataset and version, and without its rows to mend."""
    found = Upload.objects.select_related("dataset__jurisdiction", "dataset__institution", "dataset__current")
    return found.select_related("version", "compared_with", "blob").defer("faults")


def list_uploads(dataset: Dataset) -> QuerySet[Upload]:
    """Return the uploads of a dataset, newest first, without their reports."""
    return dataset.uploads.select_related("version").defer("faults", "report", "decisions", "seen")


def is_unattended(upload: Upload, at: datetime) -> bool:
    """Tell whether a file has waited for its check a while, and no worker lives that could make it."""
    if not upload.is_at_work or at - (upload.asked_at or upload.created_at) <= SILENCE:
        return False
    beat_at = jobs.state().last_beat_at
    return beat_at is None or at - beat_at > SILENCE


def key_of(dataset: Dataset) -> list[str]:
    """Return the columns that tell the rows of its present version apart."""
    return list(Column.objects.filter(version=dataset.current_id, role=Role.KEY).values_list("name", flat=True))


def find_precedent(upload: Upload) -> dict[str, Any]:
    """Return the sheet and the decisions that a new upload takes over from the last one that was read and not given up.

    What was kept before a leak was erased is asked again.
    """
    earlier = upload.dataset.uploads.filter(pk__lt=upload.pk).defer("faults", "report")
    last = earlier.filter(stage__in=(Stage.UNDECIDED, Stage.READY, Stage.PUBLISHED)).first()
    if last is None:
        return {}
    published = earlier.filter(stage=Stage.PUBLISHED).values_list("version__standing", flat=True).first()
    decisions = [one for one in last.decisions if one["do"] not in ("keep", OFFICIALS) or published != Standing.ERASED]
    return {"sheet": last.sheet, "decisions": decisions, "seen": last.seen, "totals": last.totals}


def left_uploads(at: datetime) -> QuerySet[Upload]:
    """Return the uploads that were left alone for too long, with a file or a report that is to be forgotten."""
    old = uploads().filter(stage__in=ANSWERED, checked_at__lt=at - timedelta(days=KEPT_DAYS))
    return old.exclude(Q(stage=Stage.READY) & Q(blob=None))


def waiting_for_office(handle: str) -> QuerySet[Upload]:
    """Return what an office sent, and still has to decide on or to publish."""
    found = Upload.objects.filter(office=handle, stage__in=(Stage.UNDECIDED, Stage.READY))
    return found.select_related("dataset__jurisdiction", "dataset__institution").defer("faults", "report")


def senders_of(upload: Upload, at: datetime) -> Sequence[User]:
    """Return who holds the office that sent a file."""
    if ":office:" not in upload.office:
        return []
    held = Tenure.objects.in_force(on=upload.dataset.jurisdiction.day_of(at))
    held = held.filter(office__public_id=parse(upload.office).id, user__is_active=True)
    return [one.user for one in held.select_related("user")]
