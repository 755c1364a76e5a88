"""How long before a session its seats are told, and whether they are told where."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, timedelta

from django.utils.translation import gettext as _

from tequio.forum.sessions.models import Session
from tequio.forum.sessions.vocab import CALENDAR_NOTICE, WORKING_NOTICE, SessionKind, SessionMode
from tequio.kit.policy import Refused

_LONGEST = 3660  # days: where no day is a working day, a count still ends


@dataclass(frozen=True)
class Notice:
    """The days that a body's rule asks for, those that a call gives, and the last day on which one is in time."""

    owed: int
    given: int
    last_day: date
    in_working_days: bool

    def __str__(self) -> str:
        return (WORKING_NOTICE if self.in_working_days else CALENDAR_NOTICE) % {"given": self.given, "owed": self.owed}

    @property
    def is_short(self) -> bool:
        return self.given < self.owed


def reckon_notice(session: Session, *, on: date) -> Notice:
    """Reckon the notice of a call that leaves on a day: that day does not count, and the day of the session does."""
    body, day = session.body, session.on
    owed = body.urgent_notice_days if session.kind == SessionKind.EXTRAORDINARY else body.notice_days
    owed = body.second_notice_days if session.first_call_id else owed
    counted, given, last_day = 0, 0, day
    for _turn in range(_LONGEST):
        if day <= on and counted >= owed:
            break
        counts = not body.notice_in_working_days or body.jurisdiction.is_working_day(day)
        given += counts and day > on
        day -= timedelta(days=1)
        if counted < owed:
            counted, last_day = counted + counts, day
    return Notice(owed, given, last_day, body.notice_in_working_days)


def find_lacking_place(session: Session) -> Refused | None:
    """Return why a call would not tell the seats where to go."""
    if session.mode != SessionMode.REMOTE and not session.where:
        return Refused("venue", _("Say where the session takes place."))
    if session.mode != SessionMode.IN_PERSON and not session.remote_url:
        return Refused("remote_url", _("Give the link that members use to take part remotely."))
    return None
