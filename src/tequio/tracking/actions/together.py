"""Saying how many milestones stand at once: each row is kept whole, with its evidence, or not at all."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from typing import Any

from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.files.queries import examine_ahead, is_archive, read_archive
from tequio.kit.actor import Actor
from tequio.kit.policy import Denied, Refused, require
from tequio.plans.models import Milestone
from tequio.record.actions import audit
from tequio.tracking import policies, queries
from tequio.tracking.actions import _telling
from tequio.tracking.actions.archives import submit_archive
from tequio.tracking.actions.evidence import submit_evidence
from tequio.tracking.actions.statuses import report_status
from tequio.tracking.events import StatusesReported
from tequio.tracking.models import Standing


@dataclass(frozen=True)
class Attachment:
    """A piece of evidence that comes with a report. A refusal of it names its field after `name`: `minutes-upload`."""

    name: str
    kind: str
    title: str
    credit: str
    licence: str
    upload: UploadedFile[bytes] | None = None
    url: str = ""
    dated_on: date | None = None
    value: Decimal | None = None
    consent: str | None = None


@dataclass(frozen=True)
class Report:
    """What is said of one milestone. `seen` is the number of the last change that whoever says it knew of.

    Without a status, it only hands in its evidence.
    """

    milestone: Milestone
    status: str
    seen: int
    value: Decimal | None = None
    note: str = ""
    happened_on: date | None = None
    evidence: Sequence[Attachment] = ()


class RowsRefused(Refused):
    """Some rows do not hold. `rows` says why, by the milestone's public id; `kept` are the others, which are saved."""

    def __init__(self, rows: dict[str, Refused], kept: Sequence[Standing] = ()) -> None:
        nothing = _("Nothing was saved: correct what is marked, and save again.")
        super().__init__(
            None, _("The other rows are saved: correct what is marked, and save again.") if kept else nothing
        )
        self.rows = rows
        self.kept = kept


class Rehearsed(Exception):
    """Everything would have been kept; nothing was."""


def report_statuses(
    *, reports: Sequence[Report], way: str, actor: Actor, at: datetime, is_rehearsal: bool = False
) -> list[Standing]:
    """Say how many milestones stand: each is judged as report_status judges it, and states its own fact.

    Each row that holds is kept in a transaction of its own, so that nobody waits for all of them; then RowsRefused is
    raised for the others, with every reason at once, also for a milestone that changed since it was seen. A rehearsal
    goes all the way, then raises Rehearsed, or RowsRefused, and nothing of it stays.
    """
    require(policies.can_report_together(actor))
    if not reports:
        return []
    refused: dict[str, Refused] = {}
    kept: list[Standing] = []
    for one in reports:
        for upload in filter(None, (piece.upload for piece in one.evidence)):
            with suppress(Refused):  # its row says so
                (read_archive if is_archive(upload) else examine_ahead)(upload)
        try:
            kept.append(_keep_row(one, is_rehearsal, actor=actor, at=at))
        except Refused as refusal:
            refused[one.milestone.public_id] = refusal
        except Denied as denial:
            refused[one.milestone.public_id] = Refused(None, denial.reason)
    if refused and (is_rehearsal or not kept):
        raise RowsRefused(refused)
    if is_rehearsal:
        raise Rehearsed
    with transaction.atomic():
        audit(StatusesReported(**_event_fields(actor), way=way, count=len(kept)), actor=actor, at=at)
    if refused:
        raise RowsRefused(refused, kept)
    return kept


@transaction.atomic
def _keep_row(one: Report, is_rehearsal: bool, *, actor: Actor, at: datetime) -> Standing:
    """Keep one row: its evidence first, because what is finished needs it."""
    milestone = _telling.lock_milestone(one.milestone)
    _check_seen(milestone, one.seen)
    for piece in one.evidence:
        _attach(piece, milestone, actor=actor, at=at)
    standing = _telling.load_standing(milestone)
    if one.status:
        said: Mapping[str, Any] = {"note": one.note, "value": one.value, "happened_on": one.happened_on}
        standing = report_status(milestone=milestone, status=one.status, **said, actor=actor, at=at)
    transaction.set_rollback(is_rehearsal)
    return standing


def _attach(piece: Attachment, milestone: Milestone, *, actor: Actor, at: datetime) -> None:
    said: Mapping[str, Any] = {
        "kind": piece.kind,
        "title": piece.title,
        "credit": piece.credit,
        "licence": piece.licence,
        "upload": piece.upload,
        "url": piece.url,
        "dated_on": piece.dated_on,
        "value": piece.value,
        "consent": piece.consent,
    }
    mended = queries.returned_to(actor).filter(milestone=milestone, kind=piece.kind).first()
    said = {**said, "milestone": milestone, "supersedes": mended}
    try:
        if piece.upload and is_archive(piece.upload):
            submit_archive(submit=submit_evidence, members=read_archive(piece.upload), said=said, actor=actor, at=at)
        else:
            submit_evidence(**said, actor=actor, at=at)
    except Refused as refusal:
        raise Refused(f"{piece.name}-{refusal.field}", refusal.reason) from refusal


def _check_seen(milestone: Milestone, seen: int) -> None:
    now = queries.last_changes([milestone.pk]).get(milestone.pk, 0)
    if now != seen:
        standing = _telling.load_standing(milestone)
        raise Refused(
            "seen",
            _("It changed since you opened it: now it says “%(status)s”. Look at it again before you report.")
            % {"status": standing.get_status_display()},
        )


def _event_fields(actor: Actor) -> dict[str, Any]:
    office = _telling.officer(actor).office
    return {"tenant": office.institution.jurisdiction.urn, "subject": office.urn}
