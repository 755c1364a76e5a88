"""The upkeep of deliveries: folios and comments are kept as long as their programme said."""

from __future__ import annotations

from collections.abc import Sequence

from tequio.consultations.deliveries import actions, policies
from tequio.consultations.deliveries.models import Programme
from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now


@job()
def forget_deliveries() -> None:
    """Erase what ran out of its time."""
    at = now()
    for one in Programme.objects.filter(is_erased=False, closes_on__lte=at.date()).select_related("jurisdiction"):
        if policies.can_erase_deliveries(SYSTEM, one, on=one.jurisdiction.day_of(at)):
            actions.erase_deliveries(programme=one, actor=SYSTEM, at=at)


def timetable() -> Sequence[Appointment]:
    """Say when this subject's jobs recur."""
    return [Appointment(forget_deliveries, every(minutes=24 * 60))]
