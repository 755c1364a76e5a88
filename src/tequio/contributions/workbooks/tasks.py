"""The work on a long workbook, a few rows at a time, and the end of what is kept of it."""

from __future__ import annotations

import time
from collections.abc import Sequence

from django.db import connection

from tequio.contributions.workbooks import actions, queries
from tequio.contributions.workbooks.models import Workbook
from tequio.contributions.workbooks.vocab import KEPT_FOR, TURNS_AT_ONCE, TURNS_OF_JOB
from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.web import keeper

# Whoever waits to write in SQLite looks again every 100 ms at most, and has no place in any line.
PAUSE = 0.11  # seconds


def work_on(workbook: Workbook, turns: int = TURNS_AT_ONCE) -> None:
    """Take some turns at a workbook now, and leave the rest to a job, behind those that wait."""
    for _turn in range(turns):
        at = now()
        if (actor := queries.find_bringer(workbook, at)) is None:
            actions.discard_workbook(workbook=workbook, actor=SYSTEM, at=at)
            return
        if not actions.advance_workbook(workbook=workbook, actor=actor, at=at):
            return
        if connection.vendor == "sqlite":
            time.sleep(PAUSE)
    continue_workbook.enqueue(workbook=workbook.public_id)


@job()
def continue_workbook(workbook: str) -> None:
    """Go on with a workbook, unless it was discarded."""
    for one in queries.workbooks().filter(public_id=workbook):
        work_on(one, TURNS_OF_JOB)


@job()
def sweep_workbooks() -> None:
    """Forget old workbooks and files, and take up again the work that a crash cut short."""
    keeper.sweep_copies(queries.mark_taken_back())
    for one in queries.workbooks():
        if (one.confirmed_at or one.brought_at) + KEPT_FOR < now():
            actions.discard_workbook(workbook=one, actor=SYSTEM, at=now())
        elif one.is_moving:
            continue_workbook.enqueue(workbook=one.public_id)


def timetable() -> Sequence[Appointment]:
    """Say when this subject's jobs recur."""
    return [Appointment(sweep_workbooks, every(minutes=30))]
