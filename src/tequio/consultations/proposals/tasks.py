"""The upkeep of proposals: whose a support is, is known only as long as it is needed."""

from __future__ import annotations

from collections.abc import Sequence

from tequio.consultations.proposals import actions, queries
from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now


@job()
def forget_old_supporters() -> None:
    """Forget who supported in the consultations that ended long enough ago."""
    for consultation in queries.with_expired_keys(now().date()):
        actions.forget_supporters(consultation=consultation, actor=SYSTEM, at=now())


def timetable() -> Sequence[Appointment]:
    """Say when this subject's jobs recur."""
    return [Appointment(forget_old_supporters, every(minutes=24 * 60))]
