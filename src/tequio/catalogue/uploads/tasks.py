"""The check of a file, as a job: the engine works in a child, and this process only waits, tells, and keeps."""

from __future__ import annotations

import errno
import logging
import shutil
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from datetime import datetime, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory

from django.db import DatabaseError

from tequio.catalogue.policies.datasets import can_change_dataset
from tequio.catalogue.queries.copies import provide_database
from tequio.catalogue.uploads import actions
from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.uploads.queries import checking as queries
from tequio.catalogue.uploads.queries.receiving import expired_transfers
from tequio.catalogue.uploads.vocab import MOST_TRIES, Stage
from tequio.catalogue.vocab import Shape
from tequio.files import queries as files
from tequio.jobs.actions import give_way, job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import CHECKS, every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.tables.store import apart
from tequio.tables.store.preparing import Asked

log = logging.getLogger("tequio.catalogue")

_FOLDER = "check-"
_DEAD_AFTER = timedelta(seconds=2 * apart.SECONDS)


@job(queue=CHECKS, wait=timedelta(seconds=10))
def run_check(upload: str) -> None:
    """Check the file of an upload, unless that was done or is wanted no more."""
    for one in queries.uploads().filter(public_id=upload):
        _check_file(one, now)


def check_upload(upload: Upload, *, at: datetime | None = None) -> Upload:
    """Check a file at once, as its job would, and return its upload as it is then."""
    _check_file(upload, (lambda: at) if at else now)
    return queries.uploads().get(pk=upload.pk)


def _check_file(waiting: Upload, clock: Callable[[], datetime]) -> None:
    upload = actions.begin_check(upload=waiting, actor=SYSTEM, at=clock())
    if upload is None:
        return
    for left in files.incoming_folder().glob(f"{_FOLDER}{upload.public_id}-*"):
        shutil.rmtree(left, ignore_errors=True)
    try:
        with _open_folder(upload.public_id) as folder:
            _keep_outcome(upload, _prepare_file(upload, folder, clock), clock())
    except apart.Abandoned:
        return
    except DatabaseError:
        raise
    except Exception as error:
        is_full = (
            getattr(error, "errno", None) in (errno.ENOSPC, errno.EDQUOT) or getattr(error, "code", "") == "no-disk"
        )
        log.warning("upload %s could not be checked", upload.public_id, exc_info=error)
        _keep_outcome(upload, apart.refuse_passing("no-disk" if is_full else "crashed"), clock())


@contextmanager
def _open_folder(name: str) -> Iterator[Path]:
    prefix, within = f"{_FOLDER}{name}-", files.incoming_folder()
    with TemporaryDirectory(prefix=prefix, dir=within, ignore_cleanup_errors=True) as folder:
        yield Path(folder).resolve()


def _prepare_file(upload: Upload, folder: Path, clock: Callable[[], datetime]) -> apart.Outcome:
    if upload.tries > MOST_TRIES or upload.blob is None:
        return apart.refuse_passing("crashed", "its checks never ended")

    def is_wanted(step: str) -> bool:
        with suppress(DatabaseError):  # it is busy or away for a moment: the child need not begin again for that
            if step != upload.step:
                actions.note_step(upload=upload, step=step, actor=SYSTEM, at=clock())
                upload.step = step
            give_way()
            return Upload.objects.filter(pk=upload.pk, turn=upload.turn, stage=Stage.CHECKING).exists()
        return True

    before = provide_database(upload.compared_with).resolve() if upload.compared_with else None
    asked = Asked(
        upload.sheet, upload.decisions, upload.seen, queries.key_of(upload.dataset), upload.sha256, totals=upload.totals
    )
    with files.hold_path(upload.blob) as path:
        return apart.prepare_apart(path.resolve(), folder, before=before, asked=asked, is_wanted=is_wanted)


def _keep_outcome(upload: Upload, outcome: apart.Outcome, at: datetime) -> None:
    if outcome.failure:
        log.warning("the check of upload %s broke down: %s", upload.public_id, outcome.failure)
    for fresh in queries.uploads().filter(pk=upload.pk):
        if not can_change_dataset(SYSTEM, fresh.dataset):
            actions.cancel_upload(upload=fresh, actor=SYSTEM, at=at)
        elif made := outcome.prepared:
            for shape in Shape:
                files.send_ahead(made.find_file(shape), made.hashes[shape])
    actions.keep_check(upload=upload, outcome=outcome, actor=SYSTEM, at=at)


@job(queue=CHECKS)
def compare_again(upload: str) -> None:
    """Compare a version that waits with the one that stands published now, if that is another."""
    found = queries.uploads().filter(public_id=upload).first()
    if found is None or found.version is None or not found.is_stale:
        return
    current, key = found.dataset.current, queries.key_of(found.dataset)
    if current is None:
        actions.keep_comparison(upload=found, changes={}, examples=[], actor=SYSTEM, at=now())
        return
    with _open_folder("again") as folder:
        both = [provide_database(one).resolve() for one in (current, found.version)]
        changes, examples = apart.compare_apart(both[0], both[1], key, folder, meanwhile=give_way)
    actions.keep_comparison(upload=found, changes=changes, examples=examples, actor=SYSTEM, at=now())


def follow_dataset(public_id: str) -> None:
    """Bring the uploads that wait to be published up to what became of the versions of their dataset."""
    for upload in queries.uploads().filter(dataset__public_id=public_id, stage=Stage.READY):
        if upload.version is None or upload.version.is_public:
            actions.settle_upload(upload=upload, actor=SYSTEM, at=now())
        elif upload.is_stale:
            compare_again.enqueue(upload=upload.public_id)


@job()
def forget_left() -> None:
    """Forget the files that nobody came back to, and what killed checks left; try failed comparisons again."""
    at = now()
    for public_id in set(Upload.objects.filter(stage=Stage.READY).values_list("dataset__public_id", flat=True)):
        follow_dataset(public_id)
    for upload in queries.left_uploads(at):
        actions.expire_upload(upload=upload, actor=SYSTEM, at=at)
    for folder in files.incoming_folder().glob(f"{_FOLDER}*"):
        with suppress(FileNotFoundError):
            if folder.stat().st_mtime < (at - _DEAD_AFTER).timestamp():
                shutil.rmtree(folder, ignore_errors=True)


@job()
def sweep_transfers() -> None:
    """Remove the pieces of files whose time is over."""
    for transfer in expired_transfers(now()):
        actions.drop_transfer(transfer=transfer, actor=SYSTEM, at=now())


def timetable() -> Sequence[Appointment]:
    """Say when the jobs of uploads recur."""
    return [Appointment(forget_left, every(minutes=60)), Appointment(sweep_transfers, every(minutes=60))]
