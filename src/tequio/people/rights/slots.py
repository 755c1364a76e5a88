"""Requests on the coordination's desk, and erasures that are repeated after a restore."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from django.utils.translation import gettext as _

from tequio.jobs import queries as jobs
from tequio.kit.actor import SYSTEM
from tequio.kit.duty import Duty
from tequio.people import queries as people
from tequio.people.policies import holds
from tequio.people.queries import Ability, Officer
from tequio.people.rights import actions, policies, queries, tasks
from tequio.people.rights.events import PersonErased
from tequio.people.vocab import COORDINATION
from tequio.record.queries import beside


def fill() -> None:
    """Speak in the slots below."""
    jobs.timetables.add(tasks.timetable)
    beside.rebuilt.add(erase_again)
    people.duties.add(list_owed_answers)
    people.abilities.add(lambda: [Ability(_("Answer requests about personal data"), policies.can_answer_requests)])


def erase_again(returned: Any, at: datetime) -> None:
    """Repeat the erasures among the entries that came back."""
    if erasures := [one.stated.data for one in returned.filter(type=PersonErased.name)]:
        actions.erase_again(erasures=erasures, actor=SYSTEM, at=at)


def list_owed_answers(officer: Officer, at: datetime) -> list[Duty]:
    """Return the requests that a coordination has to answer, or to carry out."""
    if not holds(officer, COORDINATION):
        return []
    return [
        Duty(
            f"{one.urn}:answer",
            "rights",
            _("Do what was granted about personal data") if one.outcome else _("Answer a request about personal data"),
            one.get_absolute_url(),
            one.next_due_on,
            f"{one.right_name} · {one}",
            is_awaited=True,
        )
        for one in queries.list_open_requests(officer.office.institution.jurisdiction)
    ]
