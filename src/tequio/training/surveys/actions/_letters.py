"""The mail that asks how it went. It is written when it leaves, so no address waits in line."""

from __future__ import annotations

from tequio.gatherings.registration.models import Registration
from tequio.jobs.actions import deliver_letter, mail_job
from tequio.kit.clock import now
from tequio.kit.locking import reload_row
from tequio.training.surveys import queries
from tequio.web.letters import write_letter


@mail_job
def send_survey(survey_id: int, registration_id: int) -> None:
    """Ask somebody to answer, unless they were erased or it has closed meanwhile."""
    survey = reload_row(queries.all_surveys(), survey_id)
    person = Registration.objects.exclude(email="").filter(pk=registration_id).first()
    if person and queries.takes_answers(survey, now()):
        context, place = {"survey": survey}, survey.workshop.jurisdiction
        deliver_letter(
            write_letter(
                to=person.email, template="training/mail/survey", context=context, language=person.language, place=place
            )
        )
