"""The files' own upkeep: what cut uploads and failed transactions left on the disk."""

from __future__ import annotations

import logging
from collections.abc import Sequence
from datetime import datetime, timedelta
from time import monotonic

from django.db.models import Q, QuerySet

from tequio.files import actions, publiccopy, queries, screening, sniff, storage
from tequio.files.models import Blob, File
from tequio.files.screening.finding import WHOLE
from tequio.files.screening.hints import Hinted, find_hints
from tequio.files.vocab import Cause, Reading
from tequio.jobs.actions import give_way, job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.policy import Refused
from tequio.paper.package import Unreadable
from tequio.paper.pdfs.reader import find_tesseract

log = logging.getLogger("tequio.files")

# An upload that has been quiet for so long was cut; bytes without a row for so long belong to nothing.
CUT_AFTER = timedelta(hours=2)
ORPHAN_AFTER = timedelta(hours=24)
# How many files one round searches at most, and for how many seconds it begins another.
AT_ONCE, LONGEST = 50, 40


@job()
def sweep() -> None:
    """Remove cut uploads, and bytes left without a row."""
    removed = remove_leftovers(now())
    if removed:
        log.info("removed %d files that nothing refers to", removed)


def remove_leftovers(at: datetime) -> int:
    """Remove what nothing has referred to for a while; return how many."""
    removed = storage.sweep_temporaries(at - CUT_AFTER)
    old = storage.hashes_placed_before(at - ORPHAN_AFTER)
    known = set(Blob.objects.filter(sha256__in=old).values_list("sha256", flat=True))
    return removed + storage.remove(set(old) - known, placed_before=at - ORPHAN_AFTER)


@job()
def screen_stored() -> None:
    """Search files for personal data: the large ones that came, and all that was stored before it was looked for."""
    began = monotonic()
    for file in files_to_screen()[:AT_ONCE]:
        screen_stored_file(file, now())
        if monotonic() - began > LONGEST:
            break


def files_to_screen() -> QuerySet[File]:
    """Return the files that were not searched yet, wholly and by the present rules; what came last is first."""
    done = Q(screening__rules=screening.RULES) & ~Q(screening__cause=Cause.WAITING)
    return File.objects.filter(is_inherited=False).exclude(done).select_related("original").order_by("-pk")


def screen_stored_file(file: File, at: datetime) -> None:
    """Search one file, outside any transaction: it may take minutes."""
    kind, copy = sniff.BY_MEDIA_TYPE[file.original.media_type], None
    lists_people = bool(queries.people_lists_among([file.pk]))
    with storage.hold_path(file.original_id) as path:
        found = screening.screen(kind, path, WHOLE, lists_people=lists_people)
        if found.left_out != file.left_out:
            with path.open("rb") as original:
                found, copy = publiccopy.make_screened(kind, original, found)
    actions.keep_screening(file=file, found=found, copy=copy, actor=SYSTEM, at=at)


@job()
def read_scans() -> None:
    """Propose black boxes for the files that were searched: some each time, newest first."""
    began = monotonic()
    tesseract = (find_tesseract() or "") if files_to_read(has_tesseract=True).exists() else ""
    for file in files_to_read(has_tesseract=bool(tesseract))[:AT_ONCE]:
        read_stored_scans(file, tesseract, now())
        give_way()
        if monotonic() - began > LONGEST:
            break


def files_to_read(*, has_tesseract: bool) -> QuerySet[File]:
    """Return the files with scans, and the PDFs with findings, that no machine has read as well as it can now."""
    has_scans = Q(screening__scans__0__isnull=False)
    has_findings = Q(screening__found__0__isnull=False, public_copy__media_type="application/pdf")
    unread = Q(screening__reading__in=["", Reading.TEXT] if has_tesseract else [""], screening__rules=screening.RULES)
    found = File.objects.filter(unread, has_scans | has_findings).exclude(screening__cause=Cause.WAITING)
    return found.select_related("original", "public_copy", "screening").order_by("-pk")


def read_stored_scans(file: File, tesseract: str, at: datetime) -> None:
    """Read one file, outside any transaction: it may take minutes."""
    scans = file.screening.scans or []
    typed = [str(one["page"]) for one in file.screening.found if "page" in one and file.has_pages]
    try:
        hinted = find_hints(queries.read_unboxed(file), {one: one in scans for one in typed + scans}, tesseract)
    except FileNotFoundError, Refused, Unreadable:
        hinted = Hinted({}, is_whole=False)
    reading = Reading.TEXT if scans and not tesseract else Reading.WHOLE if hinted.is_whole else Reading.PART
    actions.keep_hints(file=file, hinted=hinted, reading=reading, actor=SYSTEM, at=at)


@job()
def renew_copies() -> None:
    """Make the public copies again that an older cleaner made, as after an upgrade: some each time, newest first."""
    began = monotonic()
    for file in files_to_renew().iterator():
        renew_stored_copy(file, now())
        if monotonic() - began > LONGEST:
            break


def files_to_renew() -> QuerySet[File]:
    """Return the files whose public copy was not made by the present cleaner."""
    older = File.objects.filter(is_inherited=False, cleaner__lt=publiccopy.CLEANER)
    return older.select_related("original").order_by("-pk")


def renew_stored_copy(file: File, at: datetime) -> None:
    """Make one public copy again, outside any transaction: it may take a minute."""
    try:
        with storage.hold_path(file.original_id) as path, path.open("rb") as original:
            copy = publiccopy.make(sniff.BY_MEDIA_TYPE[file.original.media_type], original, file.left_out, file.boxes)
    except Refused as refusal:
        if _is_passing(refusal.__cause__):
            log.warning("the public copy of file %s is made again later", file.public_id, exc_info=refusal)
            return
        copy = None
    except OSError as error:
        log.warning("the bytes of file %s cannot be read: its public copy stays", file.public_id, exc_info=error)
        return
    actions.renew_copy(file=file, copy=copy, actor=SYSTEM, at=at)


def _is_passing(cause: BaseException | None) -> bool:
    """Tell whether the machine failed and not the file: a full disk must not hide every document."""
    return isinstance(cause, MemoryError) or (isinstance(cause, OSError) and cause.errno is not None)


def timetable() -> Sequence[Appointment]:
    """Say when this room's jobs recur."""
    return [
        Appointment(sweep, every(minutes=60)),
        Appointment(screen_stored, every(minutes=1)),
        Appointment(read_scans, every(minutes=1)),
        Appointment(renew_copies, every(minutes=1)),
    ]
