"""What this room says in the pages of others."""

from __future__ import annotations

from tequio.files import intake, queries, tasks
from tequio.jobs import queries as jobs
from tequio.record.queries import beside


def fill() -> None:
    """Speak in the slots of the rooms below."""
    beside.copies.add(queries.public_copies)
    jobs.timetables.add(tasks.timetable)
    queries.cleaners.fill(intake.clean_brought)
    queries.gists.fill(intake.read_gist)
