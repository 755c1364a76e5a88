"""What waits to be done, and who does it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, TypeAlias

from django.db.models import Count, Max, Min, Q, QuerySet
from django.tasks.base import Task, TaskResultStatus
from django.utils.crypto import salted_hmac
from django_tasks_db.models import DBTaskResult, get_date_max

from tequio.jobs.models import Pulse, SuspendedAddress
from tequio.jobs.vocab import MAIL, POSTPONED, SECOND_TRY, Rhythm
from tequio.kit import clock
from tequio.kit.slot import Slot
from tequio.web.letters import Letter

Row: TypeAlias = DBTaskResult[Any, Any]  # noqa: UP040 — also used as the class


@dataclass(frozen=True)
class Appointment:
    """A job that recurs. It takes no arguments: it looks for itself what there is to do."""

    job: Task[[], Any]
    rhythm: Rhythm

    @property
    def name(self) -> str:
        return str(self.job.module_path)


# Filled by the rooms. Chores: what the worker does on each round; each returns how many things it did.
chores: Slot[[], int] = Slot("jobs.chores")
# Filled by the worker: what it does when a long job pauses. See `actions.give_way`.
meanwhile: Slot[[], bool] = Slot("jobs.meanwhile")
# Filled by the rooms: each may keep a letter from leaving now, by raising Postponed.
mail_gates: Slot[[Letter], None] = Slot("jobs.mail_gates")
# Timetables: the appointments of each room.
timetables: Slot[[], Sequence[Appointment]] = Slot("jobs.timetables")


@dataclass(frozen=True)
class State:
    """How the work stands, for whoever looks after the installation."""

    waiting: int
    running: int
    failed: int
    oldest_at: datetime | None
    last_beat_at: datetime | None


def state() -> State:
    """Count what waits (due or retried later), runs and failed; tell since when, and the workers' last beat."""
    of = {name: Count("pk", filter=Q(status=name)) for name in ("READY", "RUNNING", "FAILED")}
    rows = Row.objects.exclude(status=TaskResultStatus.READY, exception_class_path=POSTPONED)  # those are not late
    counts = rows.aggregate(**of, oldest=Min("enqueued_at", filter=Q(status="READY")))
    beat = Pulse.objects.aggregate(last=Max("beat_at"))["last"]
    return State(counts["READY"], counts["RUNNING"], counts["FAILED"], counts["oldest"], beat)


def count_failing_mails() -> int:
    """Count the mails that were tried, did not leave, and are tried again."""
    return _failing_mails().count()


def find_mail_failure() -> str:
    """Return the most frequent error of the newest mails that did not leave: mostly, the server's own answer."""
    newest = _failing_mails().order_by("-enqueued_at").values_list("traceback", flat=True)[:100]
    errors = Counter(one.strip().rpartition("\n")[2].split(": ", 1)[-1][:300] for one in newest)
    return max(errors, key=errors.__getitem__, default="")


def _failing_mails() -> QuerySet[Row]:
    waiting = Row.objects.filter(queue_name=MAIL, status=TaskResultStatus.READY)
    return waiting.exclude(exception_class_path__in=("", POSTPONED))


def hash_address(address: str) -> str:
    """Return what is kept of an address that takes no mail: with another secret key it is tried anew."""
    return salted_hmac("tequio.jobs.address", address.strip().lower(), algorithm="sha256").hexdigest()


def suspended_since(addresses: Iterable[str]) -> dict[str, datetime]:
    """Return which of some addresses get no mail because a server refused them, and since when."""
    hashes = {one: hash_address(one) for one in addresses}
    rows = SuspendedAddress.objects.filter(pk__in=hashes.values()).exclude(status=SuspendedAddress.Status.DOUBTED)
    found = dict(rows.values_list("pk", "since")) if hashes else {}
    return {one: found[key] for one, key in hashes.items() if key in found}


def list_new_refusals() -> list[str]:
    """Return the code with which each address was refused whose mails wait for their second try."""
    rows = SuspendedAddress.objects.filter(status=SuspendedAddress.Status.NEW, since__gt=clock.now() - SECOND_TRY)
    return list(rows.values_list("code", flat=True))


def due(now: datetime) -> QuerySet[Row]:
    """Return the tasks that may run now, in their order: by priority, which each failure lowers."""
    at_once = Q(run_after=get_date_max()) | Q(run_after__lte=now)
    return Row.objects.filter(at_once, status=TaskResultStatus.READY)


def failures() -> QuerySet[Row]:
    """Return the tasks that nobody will try again, newest first, with their tracebacks."""
    return Row.objects.filter(status=TaskResultStatus.FAILED).order_by("-finished_at")
