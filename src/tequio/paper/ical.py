"""Days with something due, and meetings, as an iCalendar (RFC 5545) that telephones and mail programs subscribe to."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from icalendar import Calendar, Event

AGAIN = timedelta(hours=6)
_UTC = """BEGIN:VTIMEZONE
TZID:UTC
BEGIN:STANDARD
DTSTART:19700101T000000
TZOFFSETFROM:+0000
TZOFFSETTO:+0000
END:STANDARD
END:VTIMEZONE"""


@dataclass(frozen=True)
class Day:
    """Something due on a day. `uid` is its name for ever; `revision` grows with each change, at `changed_at`."""

    uid: str
    on: date
    title: str
    text: str = ""
    url: str = ""
    revision: int = 0
    changed_at: datetime | None = None
    is_done: bool = False


@dataclass(frozen=True)
class Meeting:
    """People meet from one instant to another. It is written in UTC, which needs no VTIMEZONE; the rest as a Day."""

    uid: str
    starts_at: datetime
    ends_at: datetime
    title: str
    changed_at: datetime
    text: str = ""
    where: str = ""
    url: str = ""
    revision: int = 0
    is_cancelled: bool = False
    is_all_day: bool = False  # its hours are not known: only the days of its instants are written


def ics(days: Iterable[Day | Meeting], *, name: str, at: datetime) -> bytes:
    """Write the days as whole-day events, and meetings at their hour; `at` is when it is written."""
    from icalendar import Timezone, vDuration, vText

    calendar = _begin_calendar("PUBLISH")
    calendar.add("x-wr-calname", vText(" ".join(name.split())), parameters={"VALUE": "TEXT"})
    calendar.add("refresh-interval", vDuration(AGAIN), parameters={"VALUE": "DURATION"})
    calendar.add("x-published-ttl", vDuration(AGAIN))
    for day in days:
        calendar.add_component(_event(day, at) if isinstance(day, Day) else _meeting_event(day))
    if not calendar.subcomponents:
        # A calendar has at least one component (3.6), and people subscribe before the first meeting is called.
        calendar.add_component(Timezone.from_ical(_UTC))
    return bytes(calendar.to_ical())


def write_invitation(meeting: Meeting, *, organizer: str, attendee: str) -> str:
    """Write what a mail carries to one address: a REQUEST, or the CANCEL of it (RFC 5546, 3.2.2 and 3.2.5)."""
    calendar, event = _begin_calendar("CANCEL" if meeting.is_cancelled else "REQUEST"), _meeting_event(meeting)
    event.add("organizer", f"mailto:{organizer}")
    # Nobody reads answers: who came is noted at the meeting.
    event.add("attendee", f"mailto:{attendee}", parameters={"RSVP": "FALSE"})
    calendar.add_component(event)
    return bytes(calendar.to_ical()).decode()


def _begin_calendar(method: str) -> Calendar:
    from icalendar import Calendar

    calendar = Calendar()
    calendar.add("prodid", "-//Tequio//ES")
    calendar.add("version", "2.0")
    calendar.add("method", method)
    return calendar


def _meeting_event(meeting: Meeting) -> Event:
    from icalendar import Event

    event = Event()
    event.add("uid", meeting.uid)
    instants = {"dtstart": meeting.starts_at, "dtend": meeting.ends_at}
    for name, instant in (instants | dict.fromkeys(("dtstamp", "last-modified"), meeting.changed_at)).items():
        event.add(name, instant.date() if meeting.is_all_day and name in instants else instant.astimezone(UTC))
    event.add("summary", meeting.title)
    event.add("sequence", meeting.revision)
    event.add("status", "CANCELLED" if meeting.is_cancelled else "CONFIRMED")
    for name, said in (("description", meeting.text), ("location", meeting.where), ("url", meeting.url)):
        if said:
            event.add(name, said)
    return event


def _event(day: Day, at: datetime) -> Event:
    from icalendar import Event

    event = Event()
    event.add("uid", day.uid)
    event.add("dtstamp", day.changed_at or at)
    event.add("dtstart", day.on)
    # The end of a whole day is the next one, and does not belong to it.
    event.add("dtend", day.on + timedelta(days=1))
    event.add("summary", day.title)
    event.add("sequence", day.revision)
    event.add("transp", "TRANSPARENT")
    if day.changed_at:
        event.add("last-modified", day.changed_at)
    if day.text:
        event.add("description", day.text)
    if day.url:
        event.add("url", day.url)
    if day.is_done:
        event.add("categories", ["done"])
    return event
