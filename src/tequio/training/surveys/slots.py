"""What this subject says in the pages of others."""

from __future__ import annotations

from collections.abc import Iterator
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
from tequio.questionnaires.results.queries import Table as Counts
from tequio.questionnaires.results.queries import results_of
from tequio.questionnaires.vocab import Kind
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
        if (told := list(_say_answers(table, results.counted)))
    )
    note = _("%(n)s anonymous responses. So that nobody is recognised, counts are ranges and small ones left out.")
    batch = _("Answers are counted in batches: the results are of the first %(n)s.") % {"n": f"{results.counted:,}"}
    return [
        Heading(_("How was the workshop?")),
        Paragraph(note % {"n": write_amount(results.crowd)}),
        *([Paragraph(batch)] if results.crowd and results.crowd.high != results.counted else []),
        *([Table((_("Question"), _("Answers")), rows, (2, 3))] if rows else []),
        Paragraph("\n".join((_("Results of the survey"), settings.BASE_URL + workshop.address("survey"))), "note"),
    ]


def _say_answers(table: Counts, counted: int) -> Iterator[str]:
    """A sentence for each answer that is not withheld, a scale's from its top; the first says among how many."""
    is_scale = table.kind == Kind.SCALE
    cells = table.cells[::-1] if is_scale else table.cells
    for place, (cell, people) in enumerate((one, one.people) for one in cells if one.count and one.people):
        who = write_amount(people)
        if people.low < counted <= people.high:
            who = _("At least %(least)s") % {"least": f"{people.low:,}"}
        elif people.low != people.high:
            who = _("Between %(least)s and %(most)s") % {"least": f"{people.low:,}", "most": f"{people.high:,}"}
        if not place:
            who = _("%(some)s of %(all)s people") % {"some": who, "all": f"{counted:,}"}
        if not is_scale:
            said = _("%(who)s answered “%(answer)s”.")
        elif cell is cells[0]:
            said = _("%(who)s gave the highest mark.")
        else:
            said = _("%(who)s gave %(mark)s out of %(top)s.")
        yield said % {"who": who, "answer": cell.label, "mark": cell.code, "top": cells[0].code}
