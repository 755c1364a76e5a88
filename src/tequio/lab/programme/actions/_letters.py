"""The mails of bookings and teams. Each is written when it leaves, so no address or link waits in line."""

from __future__ import annotations

from dataclasses import replace
from email.utils import parseaddr

from django.conf import settings

from tequio.jobs.actions import deliver_letter, mail_job
from tequio.kit.clock import now
from tequio.lab.programme.models import Booking, Team
from tequio.paper import ical
from tequio.people.models import User
from tequio.record import queries as record
from tequio.web.letters import write_letter


@mail_job
def send_booking(booking_id: int) -> None:
    """Tell somebody how their booking stands, with its entry for their calendar."""
    booking = Booking.objects.select_related("account", "space__jurisdiction").filter(pk=booking_id).first()
    if booking is None:
        return
    space, to = booking.space, booking.account.email
    meeting = ical.Meeting(
        uid=record.urn("booking", booking.public_id),
        starts_at=booking.starts_at,
        ends_at=booking.ends_at,
        title=space.title,
        changed_at=now(),
        text=booking.link,
        where=space.venue or booking.link,
        url=settings.BASE_URL + space.get_absolute_url(),
        revision=booking.revision,
        is_cancelled=booking.is_cancelled,
    )
    letter = write_letter(
        to=to,
        template="lab/programme/mail/booking",
        context={"booking": booking, "space": space},
        language=booking.language,
        place=space.jurisdiction,
    )
    calendar = ical.write_invitation(meeting, organizer=parseaddr(settings.DEFAULT_FROM_EMAIL)[1], attendee=to)
    deliver_letter(replace(letter, calendar=calendar), is_asked=not booking.revision)


@mail_job
def send_team_news(team_id: int, account_id: int, news: str) -> None:
    """Tell somebody news of a team: asked, admitted, declined, removed, mentored, unnamed."""
    team, account = Team.objects.filter(pk=team_id).first(), User.objects.filter(pk=account_id).first()
    if team and account:
        told = {"team": team, "news": news}
        deliver_letter(
            write_letter(to=account.email, template="lab/programme/mail/team", context=told, place=team.jurisdiction)
        )
