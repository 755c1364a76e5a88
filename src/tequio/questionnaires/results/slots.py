"""What this subject says in the pages of others."""

from __future__ import annotations

from tequio.jobs import queries as jobs
from tequio.kit.dictionary import dictionaries, in_files
from tequio.questionnaires.results import tasks
from tequio.questionnaires.results.exports import RESULT_FIELDS


def fill() -> None:
    """Speak in the slots below."""
    jobs.timetables.add(tasks.timetable)
    dictionaries.add(lambda: in_files("cuestionarios/*/resultados.csv", RESULT_FIELDS))
