"""What this subject says in the pages of others."""

from __future__ import annotations

from django.urls import reverse

from tequio.jobs import queries as jobs
from tequio.observatory.witnessing import tasks
from tequio.record import queries as record


def fill() -> None:
    """Speak in the slots below."""
    jobs.timetables.add(tasks.timetable)
    record.partner_pages.add(lambda: reverse("observatory:partners"))
