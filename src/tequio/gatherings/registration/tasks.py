"""The upkeep of registration: people are reminded, and names are kept no longer than they were told."""

from __future__ import annotations

from collections.abc import Sequence

from tequio.gatherings.registration import actions, queries
from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now


@job()
def erase_expired_names() -> None:
    """Erase the names of whoever registered for a gathering that is long enough past."""
    for seating in queries.find_expired(now()):
        actions.erase_names(seating=seating, actor=SYSTEM, at=now())


@job()
def remind_of_gatherings() -> None:
    """Remind whoever has a place at a gathering that is near."""
    for seating in queries.find_unreminded(now()):
        actions.remind_registered(seating=seating, actor=SYSTEM, at=now())


def timetable() -> Sequence[Appointment]:
    """Say when this subject's jobs recur."""
    return [
        Appointment(erase_expired_names, every(minutes=24 * 60)),
        Appointment(remind_of_gatherings, every(minutes=60)),
    ]
