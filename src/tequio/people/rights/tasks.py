"""Requests lose who made them a year after their answer."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.people.rights import actions
from tequio.people.rights.models import RightsRequest
from tequio.people.rights.vocab import KEPT_DAYS


@job()
def clear_old_requests() -> None:
    """Erase the addresses and words of requests that were answered long ago."""
    old = RightsRequest.objects.filter(answered_on__lt=(now() - timedelta(days=KEPT_DAYS)).date())
    actions.clear_requests(requests=old, actor=SYSTEM, at=now())


def timetable() -> Sequence[Appointment]:
    """Say when this job recurs."""
    return [Appointment(clear_old_requests, every(minutes=24 * 60))]
