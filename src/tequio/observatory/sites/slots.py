"""What this subject says in the pages of others."""

from __future__ import annotations

from tequio.jobs.queries import timetables
from tequio.kit.dictionary import dictionaries
from tequio.observatory.sites import tasks
from tequio.observatory.sites.lists import LISTS


def fill() -> None:
    """Speak in the slots below."""
    timetables.add(tasks.timetable)
    dictionaries.add(lambda: [field for one in LISTS for field in one.fields])
