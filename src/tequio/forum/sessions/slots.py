"""What this subject says in the pages of others."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, date, datetime, time, timedelta

from django.db.models import Q
from django.utils.translation import gettext as _

from tequio.copies.queries import Citation, citations
from tequio.files import queries as files
from tequio.forum import queries as bodies
from tequio.forum.models import Body
from tequio.forum.sessions import exports, queries
from tequio.forum.sessions.lists import SESSIONS
from tequio.forum.sessions.models import Paper, Session
from tequio.forum.sessions.vocab import BADGES, ENDED, SessionState
from tequio.kit import finding
from tequio.kit.actor import Actor
from tequio.kit.aspect import Invitation, take_first
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.duty import Duty
from tequio.paper.ical import Meeting
from tequio.people import queries as people
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer
from tequio.record import queries as record
from tequio.web import page

_SHOWN = 8  # sessions on the page of their body
_DAY = timedelta(days=1)


def fill() -> None:
    """Speak in the slots below."""
    bodies.body_panels.add(list_sessions)
    bodies.unfinished.add(list_unended)
    page.place_agenda.add_if_used(list_called)
    record.resolvers.add(queries.resolve_sessions)
    finding.sources.add(queries.findable_sessions)
    people.duties.add_if_used(list_session_duties)
    people.appointments.add_if_used(list_appointments)
    files.visibility.add(queries.paper_files_visible)
    files.originals.add(queries.paper_files_kept)
    files.judges.add(queries.paper_files_kept)
    files.uses.add(queries.sessions_of_files)
    dictionaries.add(lambda: SESSIONS.fields)
    open_tables.add(lambda: [SESSIONS.open_table(part="forum")])
    citations.add(
        lambda: [
            Citation(Paper.objects.exclude(session__state=SessionState.DRAFT), "url", "session", "body__jurisdiction")
        ]
    )


def list_called(place: Jurisdiction | None, on: date) -> list[Invitation]:
    """Put the sessions that are called, or are being held, in the agenda."""
    since = datetime.combine(on, time(), UTC) - _DAY
    found = queries.public_sessions().filter(state__in=(SessionState.CALLED, SessionState.OPEN), starts_at__gte=since)
    return [
        Invitation(
            _("Session"),
            one.title,
            one.get_absolute_url(),
            None,
            one.urn,
            place=one.jurisdiction,
            is_guarded=False,
            on=one.on,
            hours=one.hour,
            where=one.where or _("From afar"),
            meeting=exports.make_meeting(one),
        )
        for one in take_first(found, place, "starts_at", "pk", field="body__jurisdiction")
    ]


def list_sessions(body: Body, actor: Actor, at: datetime) -> queries.Panel:
    """Name the latest sessions of a body on its page; to whoever keeps it, the drafts too."""
    del at
    is_kept = bodies.keeps(actor, body)
    found = (queries.sessions_at_hand() if is_kept else queries.public_sessions()).filter(body=body)[:_SHOWN]
    may_add = is_kept and not body.dissolved_on
    told = {"body": body, "sessions": [(one, BADGES[one.state]) for one in found], "may_add": may_add}
    told["may_copy"] = may_add and any(one.is_public for one in found)
    return queries.Panel(10, "forum/sessions/_sessions.html", told)


def list_unended(body: Body) -> list[str]:
    """Name the sessions that were called and have not ended: a body is not dissolved before."""
    return [one.name for one in body.sessions.exclude(state__in=(*ENDED, SessionState.DRAFT))]


def list_session_duties(officer: Officer, at: datetime) -> Sequence[Duty]:
    """Say which sessions an office is called to, and which it has to call."""
    today = datetime.combine(officer.office.institution.jurisdiction.day_of(at), time(), UTC)
    is_open = ~Q(state__in=ENDED) & Q(is_retold=False)
    lacked = Q(state=SessionState.NOT_HELD, first_call=None, second_call=None)
    recent = queries.sessions_near(officer, at=at).filter(is_open | lacked, starts_at__gt=today - 31 * _DAY)
    found = [one for one in recent if at < one.starts_at + (30 if one.state == SessionState.NOT_HELD else 1) * _DAY]
    return [duty for one in found if (duty := _find_duty(one, at, is_kept=one.is_kept))]


def list_appointments(officer: Officer, at: datetime) -> Sequence[Meeting]:
    """Put the sessions of an office in its calendar, with the address that is for the seats."""
    found = queries.sessions_near(officer, at=at).exclude(state=SessionState.DRAFT)
    return [exports.make_meeting(one, is_for_seats=True) for one in found]


def _find_duty(session: Session, at: datetime, *, is_kept: bool) -> Duty | None:
    today, kind, url = session.jurisdiction.day_of(at), _("Session"), session.get_absolute_url()
    if session.state not in (SessionState.DRAFT, SessionState.NOT_HELD):
        what = _("Attend the %(session)s, at %(hour)s") % {"session": session.name, "hour": session.hour}
        duty = Duty(session.urn, kind, what, url, session.on, session.body, _("See the agenda"))
        return duty if today <= session.on else None
    if not is_kept:
        return None
    if session.state == SessionState.NOT_HELD:
        what = _("The %(session)s lacked quorum") % {"session": session.name}
        return Duty(f"{session.urn}:again", kind, what, url, None, session.body, _("Prepare the second call"))
    what, due = (
        _("Send the call to the %(session)s") % {"session": session.name},
        queries.reckon_notice(session, on=today),
    )
    return Duty(f"{session.urn}:call", kind, what, url, due.last_day, session.body, _("Review and send the call"))
