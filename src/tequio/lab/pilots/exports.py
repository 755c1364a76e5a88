"""The results of a pilot on paper, in the language of the site."""

from __future__ import annotations

from datetime import datetime

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.kit.days import spell_day
from tequio.lab.pilots.models import PilotReport
from tequio.lab.vocab import NAME
from tequio.paper import typeset
from tequio.paper.writing import Block, Heading, Paper, Paragraph
from tequio.people.queries import make_letterhead


def write_results_pdf(report: PilotReport, at: datetime) -> bytes:
    """Return a report after the question and the plan of its pilot. A draft says that it is one."""
    pilot, place = report.pilot, report.jurisdiction
    day = place.day_of(report.published_at or at)
    asked = [(_("The question"), pilot.summary), (_("Plan of work"), pilot.plan)] if pilot.stands else []
    blocks: list[Block] = [Paragraph(f"{pilot} · {pilot.team} · {spell_day(day)}", "note")]
    blocks += [Paragraph(report.summary, "lede")] if report.summary else []
    for heading, text in (*asked, *report.chapters, (_("This was corrected"), report.reason)):
        blocks += [Heading(str(heading)), Paragraph(text)] if text else []
    paper = Paper(
        title=report.title,
        language=translation.get_language() or settings.LANGUAGE_CODE,
        dated=day.isoformat(),
        header=f"{NAME} · {place.name}" if report.is_public else _("Draft"),
        address=settings.BASE_URL + report.get_absolute_url() if report.is_public else "",
        letterhead=make_letterhead(place),
        blocks=tuple(blocks),
    )
    return typeset.pdf(paper)
