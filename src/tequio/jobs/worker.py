"""The worker: takes tasks, tries failed ones again, rescues those of killed workers, keeps appointments.

`run()` is the child of `tequio serve`; tests call `run_once()` or `drain()`. Any number may run beside each other.
Its main thread does reactions and short jobs. Each queue of `APART` has another, only while it has work.
"""

from __future__ import annotations

import logging
import math
import os
import signal
import sys
import threading
import time
from contextlib import closing
from datetime import datetime
from traceback import format_exception
from types import FrameType
from typing import Any

from django.db import DatabaseError, Error, close_old_connections, connection, transaction
from django.db.models import Q
from django.tasks.base import TASK_MIN_PRIORITY, TaskContext, TaskResultStatus
from django.utils import translation

from tequio.jobs import queries
from tequio.jobs.models import Due, Pulse
from tequio.jobs.queries import Row
from tequio.jobs.vocab import APART, BEAT, KILLED, KILLS, LONG, MAIL, POSTPONED, SILENCE, Patience, Postponed
from tequio.kit import ids
from tequio.kit.clock import now
from tequio.kit.memory import release_memory
from tequio.kit.renames import present_address

log = logging.getLogger("tequio.jobs")

ROUND = 0.25  # seconds between two looks at an empty queue
UPKEEP = 60.0  # seconds between two looks at appointments and dead workers
# Seconds that a thread computes while another waits. The other waits so long for each row that it reads, also under the
# write lock: Python's own 5 ms would make seconds of a short transaction.
SWITCH = 0.0002


class WorkerKilled(Exception):
    """The worker died in the middle of the task, as often as is borne."""


class _Interrupted(BaseException):
    """The worker must stop. Not an Exception, so that no job takes it for a failure of its own."""


def run(*, with_parent: bool = False, grace: float = math.inf) -> None:
    """Work until SIGTERM or SIGINT, finishing the tasks at hand; `with_parent` also stops when the parent is gone.

    A long job that has not ended `grace` seconds after that goes back in line.
    """
    sys.setswitchinterval(SWITCH)
    translation.deactivate()  # the terminal's language: what jobs write is kept in the site's, by every thread
    _Loop(parent=os.getppid() if with_parent else None, grace=grace).run()


def run_once(worker: str = "once") -> bool:
    """Do one round of chores and one task; tell whether there was anything to do."""
    done = sum(_do_chores())
    task = _claim(worker)
    if task is not None:
        if task.queue_name in LONG:
            queries.meanwhile.fill(_Timekeeper(), lambda: _run_others(worker, LONG))
        try:
            _attempt(task)
        finally:
            queries.meanwhile.fill()
    return bool(done) or task is not None


class _Timekeeper:
    """Keeps the appointments that fall due during a heavy job, which may take hours."""

    def __init__(self) -> None:
        self.looked = now()

    def __call__(self) -> bool:
        if (now() - self.looked).total_seconds() < UPKEEP:
            return False
        self.looked = now()
        return bool(keep_appointments(self.looked))


def _run_others(worker: str, queues: tuple[str, ...]) -> bool:
    done = sum(_do_chores())
    task = _claim(worker, ~Q(queue_name__in=queues))
    if task is not None:
        _attempt(task)
    return bool(done) or task is not None


def drain(limit: int = 1000) -> int:
    """Work until nothing is due, and return the number of rounds; what is retried later stays."""
    for rounds in range(limit):
        if not run_once():
            return rounds
    raise RuntimeError(f"still busy after {limit} rounds: something puts itself in line again")


def upkeep() -> None:
    """Put in line what has fallen due, and take their tasks from the dead."""
    keep_appointments(now())
    rescue(now())


def keep_appointments(at: datetime) -> int:
    """Put in line the jobs that are due, each once however many workers look; return how many."""
    rows = list(Due.objects.all())
    known = {present_address(due.name): due for due in rows} | {due.name: due for due in rows}
    kept = 0
    for appointment in (one for timetable in queries.timetables.ask() for one in timetable):
        rhythm, coming = str(appointment.rhythm), appointment.rhythm.next(at)
        due = known.get(appointment.name)
        if due is None or due.rhythm != rhythm:
            Due.objects.update_or_create(name=appointment.name, defaults={"rhythm": rhythm, "next_at": coming})
        elif due.next_at <= at:
            with transaction.atomic():
                # Only one worker moves the instant that both have read; it also puts the job in line.
                mine = Due.objects.filter(pk=due.pk, next_at=due.next_at).update(
                    name=appointment.name, next_at=coming, last_at=at
                )
                if mine:
                    appointment.job.enqueue()
                    kept += 1
    return kept


def rescue(at: datetime) -> int:
    """Put back in line the tasks of workers that fell silent; give up those that killed too many."""
    alive = set(Pulse.objects.filter(beat_at__gte=at - SILENCE).values_list("worker", flat=True))
    # A task just claimed by a worker without a pulse (run_once in a shell) has the same time to finish.
    running = Row.objects.filter(status=TaskResultStatus.RUNNING, started_at__lt=at - SILENCE)
    dead = [row.pk for row in running if not row.worker_ids or row.worker_ids[-1] not in alive]
    for pk in dead:
        with transaction.atomic():
            row = running.select_for_update().filter(pk=pk).first()
            if row is not None:
                _take_back(row, at)
    return len(dead)


def _take_back(row: Row, at: datetime) -> None:
    workers = row.worker_ids or [""]
    row.worker_ids = [*workers[:-1], f"{KILLED}{workers[-1]}"]
    kills = sum(worker.startswith(KILLED) for worker in row.worker_ids)
    if kills >= KILLS:
        _give_up(row, WorkerKilled(f"killed {kills} workers"))
    else:
        log.warning("rescuing %s from a dead worker", row.task_path)
        _schedule_retry(row, at)


def _do_chores() -> list[int]:
    try:
        return queries.chores.ask()
    except DatabaseError:
        raise
    except Exception:
        # A chore that fails must not keep tasks from running; it is tried again on the next round.
        log.exception("a chore failed")
        return []


def _claim(worker: str, *among: Q) -> Row | None:
    """Take the next task that is due, so that no other worker does."""
    due = queries.due(now()).filter(*among)
    if not due.exists():  # a read first: looking with a lock in each round would make every writer wait
        return None
    with transaction.atomic():
        row: Row | None = due.select_for_update(skip_locked=True).first()
        if row is not None:
            row.claim(worker)
            # started_at is what rescue() judges by: the same clock as everything else.
            Row.objects.filter(pk=row.pk).update(started_at=now())
        return row


def _attempt(row: Row) -> None:
    """Run a claimed task. A crash here leaves it RUNNING, and rescue() puts it back."""
    patience = Patience()
    try:
        task = row.task
        patience = getattr(task, "patience", patience)
        result: Any = row.task_result
        given: Any = (TaskContext(task_result=result),) if task.takes_context else ()
        answer = task.call(*given, *result.args, **result.kwargs)
        if row.queue_name == MAIL:
            row.delete()  # it may hold an address and a secret link: nothing is kept of a mail that left
        else:
            row.set_successful(answer)
    except _Interrupted:
        row.worker_ids = row.worker_ids[:-1]
        _schedule_retry(row, now())
    except Postponed as wait:
        row.worker_ids, row.exception_class_path = row.worker_ids[:-1], POSTPONED
        _schedule_retry(row, wait.until)
    except Exception as error:
        failures = sum(not worker.startswith(KILLED) for worker in row.worker_ids)
        if failures >= patience.attempts:
            _give_up(row, error)
        else:
            log.warning("%s failed, attempt %d of %d: %s", row.task_path, failures, patience.attempts, error)
            _schedule_retry(row, now() + patience.wait_after(failures), error)


def _schedule_retry(row: Row, at: datetime, error: Exception | None = None) -> None:
    row.status, row.started_at, row.run_after = TaskResultStatus.READY, None, at
    row.priority = max(TASK_MIN_PRIORITY, row.priority - 1)  # what was never tried goes first
    if error is not None:
        row.exception_class_path = f"{type(error).__module__}.{type(error).__qualname__}"
        row.traceback = "".join(format_exception(error))
    row.save()


def _give_up(row: Row, error: Exception) -> None:
    log.error("giving up %s: %s", row.task_path, error)
    row.save(update_fields=["worker_ids"])
    row.set_failed(error)


class _Loop:
    def __init__(self, parent: int | None, grace: float = math.inf) -> None:
        self.worker = f"{os.getpid()}-{ids.public_id()}"
        self.parent = parent
        self.grace = grace
        self.stopping = False
        self.interrupt_at = math.inf
        self.threads: dict[str, threading.Thread] = {}
        self.next_upkeep = 0.0
        self.job_ended = threading.Event()  # in another thread: something may follow from it
        self.is_alone = False  # without a database

    def run(self) -> None:
        for name in (signal.SIGTERM, signal.SIGINT):
            signal.signal(name, self.stop)
        queries.meanwhile.fill(self.interrupt_late)
        heart = _Heart(self)
        heart.start()
        log.info("worker %s is ready", self.worker)
        while not self.stopping:
            self.job_ended.clear()
            if busy := self.round():
                heart.woken.set()
            if self.parent is not None and os.getppid() != self.parent:
                self.stop()
            if not busy and not self.stopping:
                self.job_ended.wait(ROUND)
        with heart.starting:
            begun = [one for one in self.threads.values() if one.is_alive()]
        for thread in begun:
            thread.join()
        heart.stop()
        log.info("worker %s leaves", self.worker)

    def round(self) -> bool:
        close_old_connections()
        try:
            if time.monotonic() >= self.next_upkeep:
                self.next_upkeep = time.monotonic() + UPKEEP
                upkeep()
            is_busy = _run_others(self.worker, APART)
        except DatabaseError as error:
            # The database is away or locked: wait for it, as for anything else.
            if not self.is_alone:
                log.warning("the database does not answer: %s", error)
            self.is_alone = True
            return False
        self.is_alone = False
        return is_busy

    def start_queues(self, waiting: set[str]) -> None:
        """Give a thread to each of these queues that has none."""
        for queue in waiting - {name for name, thread in self.threads.items() if thread.is_alive()}:
            self.threads[queue] = threading.Thread(target=self.work_off, args=[queue], name=queue, daemon=True)
            self.threads[queue].start()

    def work_off(self, queue: str) -> None:
        with closing(connection):
            try:
                while not self.stopping and (task := _claim(self.worker, Q(queue_name=queue))):
                    _attempt(task)
                    self.job_ended.set()
                    close_old_connections()
            except DatabaseError as error:
                log.info("the queue %s waits for the database: %s", queue, error)
        if queue in LONG:
            release_memory()

    def interrupt_late(self) -> bool:
        if time.monotonic() >= self.interrupt_at and threading.current_thread() in self.threads.values():
            raise _Interrupted
        return False

    def stop(self, signum: int = 0, frame: FrameType | None = None) -> None:
        self.stopping = True
        self.interrupt_at = min(self.interrupt_at, time.monotonic() + self.grace)


class _Heart(threading.Thread):
    """Beats while the worker's process lives, and starts the queues that have work, whatever the other threads do."""

    def __init__(self, loop: _Loop) -> None:
        super().__init__(name="heart", daemon=True)
        self.loop = loop
        self.starting = threading.Lock()
        self.stopped, self.woken = threading.Event(), threading.Event()

    def run(self) -> None:
        started, next_beat = now(), 0.0
        while not self.stopped.is_set():
            self.woken.clear()
            try:
                if time.monotonic() >= next_beat:
                    next_beat = time.monotonic() + BEAT.total_seconds()
                    Pulse.objects.update_or_create(
                        worker=self.loop.worker, defaults={"beat_at": now()}, create_defaults=_birth_times(started)
                    )
                self.start_queues()
            except (Error, RuntimeError) as error:  # no database, or no room for a thread
                log.debug("a beat or a look at the queues was missed: %s", error)
                connection.close()
            self.woken.wait(4 * ROUND)  # the main thread wakes it for new work
        connection.close()

    def start_queues(self) -> None:
        due = queries.due(now()).filter(queue_name__in=APART).order_by()
        waiting = set(due.values_list("queue_name", flat=True).distinct())
        with self.starting:
            if not self.loop.stopping:
                self.loop.start_queues(waiting)

    def stop(self) -> None:
        self.stopped.set()
        self.woken.set()
        self.join(timeout=BEAT.total_seconds())


def _birth_times(at: datetime) -> dict[str, datetime]:
    return {"started_at": at, "beat_at": at}
