"""What happens to successions as days pass."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import daily, every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.succession import actions
from tequio.succession.models import Succession
from tequio.succession.vocab import SuccessionState


@job()
def enact_due() -> None:
    """Let the successions take effect whose day has begun in their place, the earliest first."""
    for one in Succession.objects.filter(
        state=SuccessionState.ANNOUNCED, ends_on__lte=now().date() + timedelta(days=1)
    ):
        actions.enact_succession(succession=one, actor=SYSTEM, at=now())


@job()
def sweep_leftovers() -> None:
    """Pass on what came to name an institution after its end."""
    for one in Succession.objects.filter(state=SuccessionState.IN_EFFECT):
        actions.pass_leftovers(succession=one, actor=SYSTEM, at=now())


def timetable() -> Sequence[Appointment]:
    """Say when this room's jobs recur."""
    return [
        Appointment(enact_due, every(minutes=5)),
        Appointment(sweep_leftovers, daily("02:35", zone="America/Mexico_City")),
    ]
