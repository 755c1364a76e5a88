"""What this room says in the pages of others."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from functools import partial

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from tequio.evidence import policies, queries
from tequio.files import queries as files
from tequio.kit.cache import cached
from tequio.kit.duty import Duty
from tequio.people import queries as people
from tequio.people.queries import Ability, Officer
from tequio.people.vocab import COORDINATION
from tequio.record import queries as record

ABILITIES = [
    Ability(gettext_lazy("Review the evidence that other institutions hand in"), policies.can_review_work_of),
    Ability(
        gettext_lazy("Review the evidence that the coordination hands in"),
        partial(policies.can_review_work_of, role=COORDINATION),
    ),
]


def fill() -> None:
    """Speak in the slots of the rooms below."""
    people.duties.add(sharing_duties)
    people.abilities.add(lambda: ABILITIES)


def sharing_duties(officer: Officer, at: datetime) -> Sequence[Duty]:
    """Say of which files with personal data an officer still has to decide who reads them."""
    waiting = cached(files.undecided, officer)
    if asked := {file.pk for file in waiting if file.screening.needs_answer}:
        asked &= {one.piece.file_id for one in queries.pieces_to_review(officer)}  # their review asks it
        waiting = [file for file in waiting if file.pk not in asked]
    uses = files.uses_of([file.pk for file in waiting])
    return [
        Duty(
            uid=f"{record.urn('file', file.public_id)}:sharing",
            kind=_("Who may read it"),
            what=_("Decide who may read “%(title)s”") % {"title": file.title},
            url=file.screening.get_absolute_url(),
            about=uses[file.pk].title if file.pk in uses else "",
            step=_("Decide"),
            is_awaited=True,
        )
        for file in waiting
    ]
