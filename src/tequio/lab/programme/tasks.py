"""The programme keeps personal data no longer than it said."""

from __future__ import annotations

from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.lab.programme import actions


@job()
def erase_expired_participants() -> None:
    """Erase the bookings, requests and members whose time is over."""
    actions.sweep_programme(actor=SYSTEM, at=now())


def timetable() -> list[Appointment]:
    """Say when it recurs."""
    return [Appointment(erase_expired_participants, every(minutes=24 * 60))]
