"""An import as a job, and the end of whatever one leaves behind."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import IO

from django.db.models import Exists, OuterRef, Q

from tequio.diagnostics.requests import actions, intake
from tequio.diagnostics.requests.models import InformationRequest, RequestImport
from tequio.diagnostics.requests.sealing import seal_matching, seal_pieces
from tequio.diagnostics.requests.vocab import LONGEST_SILENCE, LONGEST_WAIT, Failure, Matching, Stage
from tequio.files.actions import hold_bytes
from tequio.files.queries import open_incoming
from tequio.jobs.actions import give_way, job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import HEAVY, every
from tequio.kit import secret
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.clock import now
from tequio.people.models import Jurisdiction


def queue_import(
    *, jurisdiction: Jurisdiction, file: IO[bytes], actor: Actor, at: datetime, institution: str = ""
) -> RequestImport:
    """Seal a file, leave it where every machine finds it and no backup does, and put its reading in line.

    A crash leaves bytes whose key is lost, or an import that waits in vain: sweeps end both.
    """
    salt = secret.make()
    with open_incoming() as sealed:
        for line in seal_pieces(salt, file):
            sealed.write(line)
        sealed.settle()
        hold_bytes(path=sealed.path, sha256=sealed.sha256, actor=actor, at=at)
    said = seal_matching(salt, Matching(institution=institution))
    batch = actions.open_import(
        jurisdiction=jurisdiction, sealed=sealed.sha256, salt=salt, actor=actor, at=at, matching=said
    )
    run_import.enqueue(batch=batch.public_id)
    return batch


def queue_again(*, batch: RequestImport, matching: Matching, actor: Actor, at: datetime) -> RequestImport:
    """Put the file of an import that asks in line again, with the answer."""
    intake.clear_import(batch)
    batch = actions.match_columns(batch=batch, matching=seal_matching(batch.salt, matching), actor=actor, at=at)
    run_import.enqueue(batch=batch.public_id)
    return batch


@job(queue=HEAVY)
def run_import(batch: str) -> None:
    """Read a sealed file."""
    for one in RequestImport.objects.filter(public_id=batch):
        intake.read_import(one, tell=lambda _count: give_way())


@job()
def sweep_imports() -> None:
    """End the imports that nobody works on, and remove the rows and files of all that do not count."""
    at = now()
    unanswered = Q(stage__in=(Stage.WAITING, Stage.FAILED), begun_at__lt=at - LONGEST_WAIT) & ~Q(matching="")
    forgotten = unanswered | Q(stage=Stage.WAITING, moved_at__lt=at - LONGEST_WAIT)
    for one in RequestImport.objects.filter(forgotten | Q(stage=Stage.READING, moved_at__lt=at - LONGEST_SILENCE)):
        actions.end_import(batch=one, failure=Failure.INTERRUPTED, actor=SYSTEM, at=at)
    intake.remove_scratches()
    has_rows = Exists(InformationRequest.objects.filter(batch=OuterRef("pk")))
    for one in RequestImport.objects.filter(has_rows, stage__in=(Stage.FAILED, Stage.UNDONE)):
        intake.clear_import(one)


def timetable() -> Sequence[Appointment]:
    """Say when the sweep recurs."""
    return [Appointment(sweep_imports, every(minutes=15))]
