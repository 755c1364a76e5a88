"""The upkeep of applications: they are kept as long as people were told."""

from __future__ import annotations

from collections.abc import Sequence

from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.practices.applications import actions, queries


@job()
def erase_expired_applications() -> None:
    """Erase the drafts and the personal data whose time is over."""
    for application in queries.find_expired(now()):
        actions.erase_application(application=application, actor=SYSTEM, at=now())


def timetable() -> Sequence[Appointment]:
    """Say when this subject's jobs recur."""
    return [Appointment(erase_expired_applications, every(minutes=24 * 60))]
