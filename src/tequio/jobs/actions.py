"""Work done later: declared once, put in line in the caller's transaction, tried again when it fails.

    @jobs.job(attempts=8)
    def remind(commitment_id: int) -> None: ...

    remind.enqueue(commitment_id=7)      # runs only if the transaction commits

A job may run twice (its worker can be killed after the work and before the tick), so it must bear that.
"""

from __future__ import annotations

import logging
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, Any

from django.db.models import Q, TextField
from django.db.models.functions import Cast
from django.tasks.base import Task, TaskResultStatus

from tequio.jobs.models import SuspendedAddress
from tequio.jobs.queries import Row, hash_address, mail_gates, meanwhile
from tequio.jobs.vocab import ALIKE, ASKED, LONGEST_DOUBT, MAIL, POSTPONED, SECOND_TRY, Patience, Postponed
from tequio.kit.clock import now
from tequio.kit.journal import StillKept, empty_journal  # noqa: TID251 — its one caller
from tequio.kit.smtp import AddressRefused
from tequio.web.letters import Letter

log = logging.getLogger("tequio.jobs")

_Status = SuspendedAddress.Status


if TYPE_CHECKING:
    _Task = Task
else:

    class _Task[**P, T](Task):
        """Django's task takes type arguments only in its stubs."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Job[**P, T](_Task[P, T]):
    """A task with its patience."""

    patience: Patience = Patience()


def job[**P, T](
    *,
    attempts: int = 5,
    wait: timedelta = timedelta(seconds=30),
    longest: timedelta = timedelta(hours=6),
    queue: str = "default",
) -> Callable[[Callable[P, T]], Job[P, T]]:
    """Declare a function at the top of a module as a job; its arguments must be JSON."""

    def declare(function: Callable[P, T]) -> Job[P, T]:
        return Job(func=function, queue_name=queue, patience=Patience(attempts, wait, longest))

    return declare


def mail_job[**P, T](function: Callable[P, T]) -> Job[P, T]:
    """Declare a job that sends a mail: tried again for four days (RFC 5321, 4.5.4.1), at last every three hours."""
    return job(attempts=41, longest=timedelta(hours=3), queue=MAIL)(function)


def give_way() -> None:
    """Mark where a long job may be interrupted, outside any transaction.

    A worker that must stop ends the job here and puts it back in line. `run_once` does light jobs here.
    """
    meanwhile.ask()


def wake_postponed() -> None:
    """Let the jobs that were postponed ask again now."""
    Row.objects.filter(status=TaskResultStatus.READY, exception_class_path=POSTPONED).update(run_after=now())


def clear_journal() -> None:
    """Empty SQLite's journal after an erasure; if a reader is in the way, such as a backup, leave that to a job."""
    if not empty_journal():
        retry_journal.enqueue()


@job(attempts=60, longest=timedelta(minutes=30))
def retry_journal() -> None:
    """Empty SQLite's journal; tried for a day, which outlasts a backup."""
    if not empty_journal():
        raise StillKept("an older transaction, such as a backup, keeps erased rows in SQLite's files")


def deliver_letter(letter: Letter, *, is_asked: bool = False) -> None:
    """Hand a letter to the mail server, in a job that is tried again if this raises.

    An address that the server refuses for good is suspended: nothing goes there but what somebody asked for, until the
    server takes such a mail. No mail is dropped before the suspension is final.
    """
    suspension = SuspendedAddress.objects.filter(pk=hash_address(letter.to))
    if not is_asked and (known := suspension.first()):
        if known.status == _Status.FINAL:
            return
        if known.status == _Status.NEW and now() < known.since + SECOND_TRY:
            raise Postponed(known.since + SECOND_TRY)
    mail_gates.ask(letter)
    try:
        letter.send()
    except AddressRefused as refusal:
        refused = _save_refusal(letter.to, refusal.code)
        if refused.status == _Status.DOUBTED:
            raise
        log.warning("an address takes no mail, and is suspended: %s", refusal)
        if refused.status == _Status.NEW:
            raise Postponed(refused.since + SECOND_TRY) from None
    else:
        suspension.delete()
        SuspendedAddress.objects.filter(has_other_mail_left=False).update(has_other_mail_left=True)


def _save_refusal(address: str, code: str) -> SuspendedAddress:
    """Note that an address was refused, and judge whether the fault is its own."""
    at, rows = now(), SuspendedAddress.objects
    first = {"since": at, "status": _Status.NEW, "code": code}
    row, is_new = rows.get_or_create(pk=hash_address(address), defaults=first)
    alike = rows.filter(Q(has_other_mail_left=False) | Q(since__gt=at - SECOND_TRY), code=code)
    if is_new and alike.count() >= ALIKE:
        if alike.exclude(status=_Status.DOUBTED).update(status=_Status.DOUBTED) > 1:
            wake_postponed()
        row.status = _Status.DOUBTED
    elif row.status == _Status.NEW and at >= row.since + SECOND_TRY:
        row.status = _Status.FINAL
        row.save()
    elif row.status == _Status.DOUBTED and row.has_other_mail_left and at >= row.since + LONGEST_DOUBT:
        row.status, row.since, row.code = _Status.FINAL, at, ""
        row.save()
    return row


@mail_job
def send_mail(
    to: str,
    subject: str,
    text: str,
    html: str = "",
    headers: dict[str, Any] | None = None,
    sender: str = "",
    until: str | None = None,
    is_asked: bool = False,
    calendar: str = "",
    promotes: tuple[str, str] | None = None,
) -> None:
    """Send one mail, unless what it says is over."""
    if until is None or now() < datetime.fromisoformat(until):
        deliver_letter(Letter(to, subject, text, html, headers or {}, sender, calendar, promotes), is_asked=is_asked)


def queue_letter(letter: Letter, *, is_asked: bool = False, until: datetime | None = None) -> None:
    """Put a mail in line: it leaves if the caller's transaction is kept, and not after `until`.

    `is_asked`: somebody waits for it, mostly for its link. It goes first, and also to a suspended address.
    """
    send_mail.using(priority=ASKED if is_asked else 0).enqueue(
        to=letter.to,
        subject=letter.subject,
        text=letter.text,
        html=letter.html,
        headers=dict(letter.headers),
        sender=letter.sender,
        until=until.isoformat() if until else None,
        is_asked=is_asked,
        calendar=letter.calendar,
        promotes=letter.promotes,
    )


def forget_address(address: str) -> None:
    """Forget every mail to an address, and every finished job that names it."""
    forget_mails(to=address, is_about=lambda _text: True)
    finished = Row.objects.filter(status__in=(TaskResultStatus.SUCCESSFUL, TaskResultStatus.FAILED))
    finished.alias(text=Cast("args_kwargs", TextField())).filter(text__icontains=address).delete()


def forget_mails(*, to: str, is_about: Callable[[str], bool]) -> int:
    """Forget mails to somebody whose data is erased: those that are done, and those that wait and are about it.

    Return how many. A mail that is leaving at this moment is forgotten once it has left.
    """
    SuspendedAddress.objects.filter(pk=hash_address(to)).delete()
    mails = Row.objects.filter(task_path=send_mail.module_path, args_kwargs__kwargs__to__iexact=to)
    gone = [
        row.pk
        for row in mails.exclude(status=TaskResultStatus.RUNNING)
        if row.status != TaskResultStatus.READY or is_about(row.args_kwargs["kwargs"]["text"])
    ]
    count, _by_model = Row.objects.filter(pk__in=gone).delete()
    return count
