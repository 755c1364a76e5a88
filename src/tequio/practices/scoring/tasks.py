"""The upkeep of juries: what is personal is kept as long as jurors were told, and no longer."""

from __future__ import annotations

from collections.abc import Sequence

from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.practices.scoring import actions, queries


@job()
def erase_past_jurors() -> None:
    """Erase who sat in the juries whose time is over."""
    for jury in queries.find_expired_juries(now()):
        actions.erase_jurors(jury=jury, actor=SYSTEM, at=now())


def timetable() -> Sequence[Appointment]:
    """Say when this subject's jobs recur."""
    return [Appointment(erase_past_jurors, every(minutes=24 * 60))]
