"""The report of a workshop on paper, from what the site knows of it."""

from __future__ import annotations

from collections.abc import Sequence

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.files.vocab import LICENCE_URL, Licence
from tequio.gatherings.queries.laying import lay_lessons, lay_what, lay_when, lay_who
from tequio.paper import typeset
from tequio.paper.writing import Block, Heading, Paper, Paragraph, table
from tequio.people.queries import make_letterhead
from tequio.training.queries import report_sections
from tequio.training.reporting.models import Report
from tequio.training.reporting.queries import lay_materials, lay_programme, lay_terms, list_figures
from tequio.web.templatetags.tequio import day


def lay_report(report: Report) -> list[Block]:
    """Return all that a report says but its version, in the site's language whoever asks."""
    workshop, met = report.workshop, report.workshop.gathering
    with translation.override(settings.LANGUAGE_CODE):
        values, words = zip(*list_figures(workshop), strict=True)
        return [
            *lay_when(met),
            lay_terms(workshop),
            table(words, [values]),
            *lay_who(met),
            *lay_programme(workshop),
            *lay_what(met),
            *lay_lessons(met.lessons.select_related("owner")),
            *(block for section in report_sections.ask(workshop) for block in section),
            *lay_materials(workshop),
            Heading(_("Credit and licence")),
            Paragraph(
                f"{report.credit}\n{report.get_licence_display()}\n{LICENCE_URL[Licence(report.licence)]}".strip()
            ),
        ]


def typeset_report(report: Report, blocks: Sequence[Block]) -> bytes:
    """Return the PDF of a version."""
    met = report.workshop.gathering
    with translation.override(settings.LANGUAGE_CODE):
        version = _("Version %(n)s, issued on %(day)s.") % {"n": report.number, "day": day(report.issued_on)}
        paper = Paper(
            title=met.title,
            language=translation.to_locale(settings.LANGUAGE_CODE).replace("_", "-"),
            dated=report.issued_on.isoformat(),
            header=" · ".join(
                (met.jurisdiction.name, report.workshop.get_activity_display(), _("Report of the activity"))
            ),
            footer=version,
            letterhead=make_letterhead(met.jurisdiction, institution=met.answerer),
            blocks=(*blocks, Paragraph(f"{version} {report.reason}".strip(), "note")),
            address=f"{settings.BASE_URL}{met.get_absolute_url()}",
        )
        return typeset.pdf(paper)
