"""What this subject says in the pages of others."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.jobs import queries as jobs
from tequio.kit.duty import Duty
from tequio.people import queries as people
from tequio.people.vocab import COORDINATION
from tequio.questionnaires.keeping import actions, queries, tasks
from tequio.questionnaires.queries import replacers


def fill() -> None:
    """Speak in the slots below."""
    jobs.timetables.add(tasks.timetable)
    people.duties.add_if_used(warn_of_purges)
    replacers.add(lambda sent, actor, at: actions.replace_response(correction=sent, actor=actor, at=at))


def warn_of_purges(officer: people.Officer, at: datetime) -> Sequence[Duty]:
    """Tell coordination which answers begin to be erased soon; one query."""
    if officer.role != COORDINATION:
        return []
    return [
        Duty(
            uid=f"{asked.urn}:purge:{one.starts_on}",
            kind=_("Answers to be erased"),
            what=_("People's oldest answers begin to be erased. The totals stay; what they wrote does not."),
            url=reverse("questionnaires:received", args=[asked.jurisdiction.slug, asked.public_id]),
            due=one.last_day,
            about=asked.title,
            step=_("Read the answers"),
        )
        for one in queries.notices_in(officer.jurisdiction_id)
        for asked in [one.questionnaire]
        if one.starts_on > asked.jurisdiction.day_of(at)
    ]
