"""The mail of a call, with its invitation for the calendar."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from email.utils import parseaddr

from django.conf import settings
from django.utils import translation

from tequio.forum.sessions import exports, queries
from tequio.forum.sessions.models import Dispatch, Session
from tequio.jobs.actions import queue_letter
from tequio.paper import ical
from tequio.web.letters import write_letter


def mail_call(session: Session, at: datetime) -> int:
    """Mail the call as it reads now to the holders who lack it, once to each address; return to how many holders."""
    if session.is_retold or session.ends_at <= at:
        return 0
    owed = [one for one in queries.read_addressees(session, at=at) if one.is_owed]
    points, loose = queries.read_agenda(session)
    changes = list(session.amendments.select_related("item__parent"))
    context = {"session": session, "points": points, "loose": loose, "changes": changes}
    with translation.override(settings.LANGUAGE_CODE):
        meeting = exports.make_meeting(session, is_for_seats=True)
    organizer = parseaddr(settings.DEFAULT_FROM_EMAIL)[1]
    for address in dict.fromkeys(address for one in owed for address in one.addresses):
        letter = write_letter(to=address, template="forum/sessions/call", context=context, place=session.jurisdiction)
        invitation = ical.write_invitation(meeting, organizer=organizer, attendee=address)
        queue_letter(replace(letter, calendar=invitation), until=session.ends_at)
    sent = [
        Dispatch(session=session, holder=one.holder, sequence=session.sequence, at=at) for one in owed if one.holder
    ]
    return len(Dispatch.objects.bulk_create(sent))
