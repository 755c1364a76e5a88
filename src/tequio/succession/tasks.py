"""What happens to successions as days pass."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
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
    near = Succession.objects.filter(state=SuccessionState.ANNOUNCED, ends_on__lte=now().date() + timedelta(days=1))
    _do_by_place(actions.enact_succession, near)


@job()
def sweep_leftovers() -> None:
    """Pass on what came to name an institution after its end."""
    _do_by_place(actions.pass_leftovers, Succession.objects.filter(state=SuccessionState.IN_EFFECT))


def _do_by_place(action: Callable[..., object], successions: Iterable[Succession]) -> None:
    """Do each in its turn. One that fails holds back the later ones of its place, and no other."""
    failures: dict[int, Exception] = {}
    for one in (one for one in successions if one.jurisdiction_id not in failures):
        try:
            action(succession=one, actor=SYSTEM, at=now())
        except Exception as error:
            failures[one.jurisdiction_id] = error
    if failures:
        raise ExceptionGroup("successions that could not go on", list(failures.values()))


def timetable() -> Sequence[Appointment]:
    """Say when this room's jobs recur."""
    return [
        Appointment(enact_due, every(minutes=5)),
        Appointment(sweep_leftovers, daily("02:35", zone="America/Mexico_City")),
    ]
