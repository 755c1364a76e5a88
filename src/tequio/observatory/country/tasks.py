"""Counting again, so that no visitor waits for it."""

from __future__ import annotations

from collections.abc import Sequence

from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import every
from tequio.kit.clock import now
from tequio.observatory.country.tally import renew_tally
from tequio.observatory.models import Observatory


@job(attempts=1)
def count_observatories() -> None:
    """Renew the tally of each observatory that changed."""
    for place in Observatory.objects.values_list("jurisdiction", flat=True):
        renew_tally(place, now())


def timetable() -> Sequence[Appointment]:
    """Say when this subject's jobs recur."""
    return [Appointment(count_observatories, every(minutes=1))]
