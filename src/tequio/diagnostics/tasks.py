"""Reminders that leave by themselves."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from tequio.diagnostics import actions
from tequio.diagnostics.models import Area, Diagnosis
from tequio.diagnostics.vocab import DiagnosisState
from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import daily
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.part import leads_on
from tequio.kit.policy import Denied


@job()
def remind_institutions() -> None:
    """Remind who has not answered a diagnosis, on the working days of its place.

    Of one that was withdrawn while it asked, erase the addresses once nobody could answer it any more.
    """
    at = now()
    for gone in Diagnosis.objects.filter(state=DiagnosisState.WITHDRAWN):
        actions.forget_addresses(diagnosis=gone, actor=SYSTEM, at=at)
    areas = Area.objects.filter(diagnosis__state=DiagnosisState.ASKING, diagnosis__reminder_days__gt=0)
    for area in areas.exclude(activated_on=None).select_related("diagnosis__jurisdiction"):
        place = area.diagnosis.jurisdiction
        if place.is_working_day(place.day_of(at)) and leads_on(area.get_absolute_url()):
            with suppress(Denied):  # its time to answer is over
                actions.remind_recipients(area=area, actor=SYSTEM, at=at)


def timetable() -> Sequence[Appointment]:
    """Say when this room's job recurs."""
    return [Appointment(remind_institutions, daily("08:10", zone="America/Mexico_City"))]
