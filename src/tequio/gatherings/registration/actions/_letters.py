"""The mails to whoever registered. Each is written when it leaves, so no name, address or link waits in line."""

from __future__ import annotations

from django.urls import reverse

from tequio.gatherings.registration import queries
from tequio.gatherings.registration.models import Registration, RegistrationLink
from tequio.jobs.actions import deliver_letter, mail_job
from tequio.kit import secret
from tequio.web.letters import write_letter


def write_link(registration: Registration) -> str:
    """Make the secret of one more private link, which nobody keeps."""
    token = secret.make()
    RegistrationLink.objects.create(registration=registration, token_hash=secret.hash_of(token))
    return token


@mail_job
def send_standing(registration_id: int, news: str) -> None:
    """Tell somebody how they stand now, after some news: registered, moved-up or changed. Nobody, if they are gone."""
    listed = Registration.objects.exclude(email="").select_related("seating__gathering__jurisdiction", "table")
    person = listed.filter(pk=registration_id).first()
    if person is None:
        return
    gathering = person.seating.gathering
    place = gathering.jurisdiction
    context = {
        "news": news,
        "person": person,
        "gathering": gathering,
        "turn": queries.waiting_list(person.seating).filter(pk__lte=person.pk).count(),
        "link": reverse("gatherings:ticket", args=[place.slug, write_link(person)]),
    }
    letter = write_letter(
        to=person.email, template="gatherings/mail/standing", context=context, language=person.language, place=place
    )
    deliver_letter(letter, is_asked=news == "registered")
