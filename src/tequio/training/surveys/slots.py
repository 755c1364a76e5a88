"""What this subject says in the pages of others."""

from __future__ import annotations

from datetime import datetime

from django.conf import settings
from django.utils.translation import gettext as _

from tequio.gatherings.queries import REPORT, Panel
from tequio.jobs.queries import Appointment, timetables
from tequio.jobs.vocab import every
from tequio.kit.actor import Actor
from tequio.kit.figures import write_amount
from tequio.paper.writing import Block, Heading, Paragraph, Table
from tequio.questionnaires.queries import owners, reserved
from tequio.questionnaires.results.queries import results_of
from tequio.training.models import Workshop
from tequio.training.queries import panels, report_sections, tools
from tequio.training.surveys import queries, tasks
from tequio.training.surveys.models import Survey
from tequio.web.ways import Link


def fill() -> None:
    """Speak in the slots below."""
    tools.add(lambda workshop: [Link(_("Survey of the workshop"), workshop.address("survey"))])
    panels.add(lead_to_survey)
    report_sections.add(report_survey)
    owners.add(queries.find_owner)
    reserved.add(lambda: Survey.objects.values("questionnaire"))
    timetables.add(lambda: [Appointment(tasks.close_surveys, every(minutes=60))])


def lead_to_survey(workshop: Workshop, actor: Actor, at: datetime) -> Panel | None:
    """Lead from a workshop's page to its survey."""
    del actor
    if (survey := queries.survey_of(workshop)) is None:
        return None
    return Panel(
        REPORT + 14, "training/surveys/_panel.html", {"survey": survey, "is_open": queries.takes_answers(survey, at)}
    )


def report_survey(workshop: Workshop) -> list[Block]:
    """Tell in the report what the public reads of the survey, once there is something."""
    survey = queries.survey_of(workshop)
    results = results_of(survey.questionnaire, None) if survey else None
    if results is None or results.is_empty:
        return []
    rows = tuple(
        (table.row or table.text, "\n".join(told))
        for table in results.tables
        if (told := [f"{one.label}: {write_amount(one.people)}" for one in table.cells if one.count])
    )
    note = _("%(n)s anonymous responses. Counts are ranges, and small ones left out: %(address)s")
    batch = _("Answers are counted in batches: the results are of the first %(n)s.") % {"n": f"{results.counted:,}"}
    return [
        Heading(_("How was the workshop?")),
        Paragraph(note % {"n": write_amount(results.crowd), "address": settings.BASE_URL + workshop.address("survey")}),
        *([Paragraph(batch)] if results.crowd and results.crowd.high != results.counted else []),
        *([Table((_("Question"), _("Answers")), rows)] if rows else []),
    ]
