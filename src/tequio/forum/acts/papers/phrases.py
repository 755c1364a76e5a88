"""How an act says a day, an hour, a session and a person."""

from __future__ import annotations

from datetime import date, datetime
from zoneinfo import ZoneInfo

from django.utils.translation import pgettext

from tequio.forum.floor.models import Attendee
from tequio.forum.queries.wording import word_post
from tequio.forum.sessions.models import Session
from tequio.kit.days import spell_day
from tequio.kit.text import fold


def say_hour(session: Session, at: datetime, *, with_day: bool = False) -> str:
    """Write an hour of the place; with its day, where that is not the one on which the session began."""
    place = session.jurisdiction
    said = {"hour": at.astimezone(ZoneInfo(place.time_zone)).strftime("%H:%M"), "day": spell_day(place.day_of(at))}
    if with_day or place.day_of(at) != find_day(session):
        return pgettext("act", "at %(hour)s on %(day)s") % said
    return pgettext("act", "at %(hour)s") % said


def find_day(session: Session) -> date:
    """Return the day on which a session began, or was to."""
    return session.jurisdiction.day_of(session.opened_at or session.starts_at)


def spell_session(session: Session) -> str:
    """Name a session as a signature sheet does: décima octava sesión ordinaria."""
    return session.spelled


def name_attendee(one: Attendee) -> str:
    """Name somebody who came: by name where one was given, by post, and by institution unless the post says it."""
    post = one.title if fold(one.institution) in fold(one.title) else f"{one.title} ({one.institution})"
    return f"{one.name}, {post}" if one.name else post


def word_attendee(one: Attendee) -> str:
    """Return the same as a sentence says it."""
    post = word_post(one.title, one.institution)
    return f"{one.name}, {post}" if one.name else post


def close_apposition(message: str, name: str) -> str:
    """Put a comma after the post that follows a `name`, where the sentence goes on."""
    return message.replace("%(who)s ", "%(who)s, ") if name else message


def begin_sentence(words: str) -> str:
    """Give words a capital, and leave the others as they are."""
    return words[:1].upper() + words[1:]


def end_sentence(words: str) -> str:
    """Give words a full stop, unless they have one."""
    return words if words.endswith(".") else f"{words}."
