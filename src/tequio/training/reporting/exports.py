"""The report of a workshop on paper, from what the site knows of it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.files.vocab import LICENCE_URL, Licence
from tequio.gatherings.models import Gathering, Lesson
from tequio.gatherings.queries import group_by_kind
from tequio.gatherings.queries.laying import lay_what, lay_when, lay_who
from tequio.paper import typeset
from tequio.paper.writing import Block, Heading, Items, Paper, Paragraph, table
from tequio.training.library.queries import public_materials
from tequio.training.models import Workshop
from tequio.training.queries import report_sections
from tequio.training.queries.workshops import commitments_served, describe_workshop, read_programme, say_speakers
from tequio.training.reporting.models import Report
from tequio.training.reporting.queries import list_figures
from tequio.web.templatetags.tequio import day


def lay_report(report: Report) -> list[Block]:
    """Return all that a report says but its version, in the site's language whoever asks."""
    workshop, met = report.workshop, report.workshop.gathering
    with translation.override(settings.LANGUAGE_CODE):
        values, words = zip(*list_figures(workshop), strict=True)
        return [
            *lay_when(met),
            _lay_terms(workshop),
            table(words, [values]),
            *lay_who(met),
            *_lay_programme(workshop),
            *lay_what(met),
            *_lay_lessons(met),
            *(block for section in report_sections.ask(workshop) for block in section),
            *_lay_materials(workshop),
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
            blocks=(*blocks, Paragraph(f"{version} {report.reason}".strip(), "note")),
            address=f"{settings.BASE_URL}{met.get_absolute_url()}",
        )
        return typeset.pdf(paper)


def _lay_terms(workshop: Workshop) -> Block:
    said = describe_workshop(workshop)
    if stage := workshop.public_stage:
        said.append((_("Cycle and stage"), f"{stage.cycle} ({stage.order}. {stage})"))
    said += [(_("Commitment that it serves"), one.title) for one in commitments_served(workshop.gathering)]
    return Paragraph("\n".join(f"{term}: {words}" for term, words in said))


def _lay_programme(workshop: Workshop) -> Iterator[Block]:
    if not (lines := read_programme(workshop)):
        return
    rows = [
        (begins, one.title, ", ".join(filter(None, (one.role, one.organisation))), one.get_sector_display())
        for begins, one in ((line.begins, line.segment) for line in lines)
    ]
    yield Heading(_("Programme"))
    yield table((_("Time at which it begins"), _("What is done"), _("Who speaks"), _("Sector")), rows, (1, 4, 3, 1.5))
    if speakers := say_speakers(lines):
        yield Paragraph(speakers, "note")


def _lay_lessons(met: Gathering) -> Iterator[Block]:
    for heading, found in group_by_kind(met.lessons.select_related("owner")):
        yield from (Heading(str(heading)), Items(tuple(map(_say_lesson, found)), is_numbered=True))


def _say_lesson(lesson: Lesson) -> str:
    owner = lesson.owner.name if lesson.owner else ""
    said = ((_("For whom"), lesson.addressee), (_("Who has to see to it"), owner), (_("By when"), day(lesson.due_on)))
    return f"{lesson.text}\n{' · '.join(f'{term}: {words}' for term, words in said if words)}".strip()


def _lay_materials(workshop: Workshop) -> Iterator[Block]:
    told = tuple(
        f"{one.title}\n{one.credit} · {one.get_licence_display()}\n{settings.BASE_URL}{one.get_absolute_url()}"
        for one in public_materials().filter(workshops=workshop)
    )
    if addresses := workshop.gathering.addresses:
        yield from (Heading(_("Photographs, recordings and documents")), Items(tuple(addresses)))
    if told:
        yield from (Heading(_("Materials")), Items(told))
