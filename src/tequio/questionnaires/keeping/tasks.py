"""Each night: warn of what is about to be erased, and erase what was warned of."""

from __future__ import annotations

from collections.abc import Sequence

from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import daily
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.questionnaires.keeping import actions, queries
from tequio.questionnaires.models import Questionnaire

_BATCHES = 20  # of one job: then other work has a turn


@job()
def purge_questionnaires() -> None:
    """Renew the warnings, and leave a job for each questionnaire that has something to erase."""
    for one in queries.questionnaires_retained().iterator():
        notice = actions.announce_purge(questionnaire=one, actor=SYSTEM, at=now())
        if notice and notice.starts_on <= one.jurisdiction.day_of(now()):
            purge_questionnaire.enqueue(one.pk)


@job()
def purge_questionnaire(key: int) -> None:
    """Erase some batches, each in a transaction of its own; what is left is the next job's."""
    found = Questionnaire.objects.get(pk=key)
    if all(actions.erase_responses(questionnaire=found, actor=SYSTEM, at=now()) for _batch in range(_BATCHES)):
        purge_questionnaire.enqueue(key)


def timetable() -> Sequence[Appointment]:
    """Say when this subject's job recurs."""
    return [Appointment(purge_questionnaires, daily("03:10", zone="America/Mexico_City"))]
