"""The upkeep of expressions of interest: what is private is kept as long as people were told, and no longer."""

from __future__ import annotations

from collections.abc import Sequence

from tequio.forum.joining import actions, queries
from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now


@job()
def erase_expired_contacts() -> None:
    """Erase whom to write to; and all of what never entered the register."""
    for interest in queries.find_expired(now()):
        erase = actions.erase_contact if interest.is_listed else actions.remove_interest
        erase(interest=interest, actor=SYSTEM, at=now())


def timetable() -> Sequence[Appointment]:
    """Say when this subject's jobs recur."""
    return [Appointment(erase_expired_contacts, every(minutes=24 * 60))]
