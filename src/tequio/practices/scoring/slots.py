"""What scoring says to others. It gives nothing to search, nor to the download of everything."""

from __future__ import annotations

from typing import Any

from tequio.jobs import queries as jobs
from tequio.people import queries as people
from tequio.people.models import User
from tequio.practices.juries.models import Juror
from tequio.practices.scoring import tasks


def fill() -> None:
    """Speak in the slots below."""
    jobs.timetables.add(tasks.timetable)
    people.personal_data.add(describe_own_seats)


def describe_own_seats(user: User) -> dict[str, Any]:
    """Return what is kept of an account as a juror, for its owner."""
    members = Juror.objects.filter(account=user).select_related("seat").prefetch_related("cards__application")
    seats = [
        {
            "seat": one.seat.urn,
            "conflicts": one.conflicts,
            "explanation": one.explanation,
            "scorecards": [
                {
                    "application": card.application.urn,
                    "marks": card.marks,
                    "for_applicant": card.for_applicant,
                    "for_jury": card.for_jury,
                }
                for card in one.cards.all()
            ],
        }
        for one in members
    ]
    return {"juries": seats} if seats else {}
