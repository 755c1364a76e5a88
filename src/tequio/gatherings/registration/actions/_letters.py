"""The mails to whoever registered. Each is written when it leaves, so no name, address or link waits in line."""

from __future__ import annotations

from dataclasses import replace
from email.utils import parseaddr

from django.conf import settings
from django.urls import reverse

from tequio.gatherings.registration import exports, queries
from tequio.gatherings.registration.models import Registration, RegistrationLink
from tequio.gatherings.registration.vocab import Standing
from tequio.gatherings.vocab import State
from tequio.jobs.actions import deliver_letter, mail_job
from tequio.kit import secret
from tequio.kit.clock import now
from tequio.paper import ical
from tequio.web.letters import write_letter


def write_link(registration: Registration) -> str:
    """Make the secret of one more private link, which nobody keeps."""
    token = secret.make()
    RegistrationLink.objects.create(registration=registration, token_hash=secret.hash_of(token))
    return token


@mail_job
def send_standing(registration_id: int, news: str) -> None:
    """Tell somebody who is still listed how they stand, after some news.

    That is one of: registered, moved-up, changed, restored, reminder.
    """
    listed = Registration.objects.exclude(email="").select_related("seating__gathering__jurisdiction", "table")
    person = listed.filter(pk=registration_id).first()
    if person is None:
        return
    gathering = person.seating.gathering
    place = gathering.jurisdiction
    is_as_planned = gathering.state == State.ANNOUNCED and gathering.on == person.seating.reminded_of
    if news == "reminder" and (gathering.on < place.day_of(now()) or not is_as_planned):
        return
    context = {
        "news": news,
        "person": person,
        "gathering": gathering,
        "turn": queries.waiting_list(person.seating).filter(pk__lte=person.pk).count(),
        "link": reverse("gatherings:ticket", args=[place.slug, write_link(person)]),
    }
    letter = write_letter(
        to=person.email,
        template="gatherings/mail/standing",
        context=context,
        language=person.language,
        place=place,
        promotes=(place.urn, gathering.urn) if news == "reminder" else None,
    )
    if person.standing == Standing.PLACED:
        meeting, organizer = exports.make_meeting(gathering), parseaddr(settings.DEFAULT_FROM_EMAIL)[1]
        letter = replace(letter, calendar=ical.write_invitation(meeting, organizer=organizer, attendee=person.email))
    deliver_letter(letter, is_asked=news == "registered")
