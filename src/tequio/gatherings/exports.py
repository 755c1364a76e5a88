"""The report of a gathering on paper: the minute of a meeting (R082), the rapporteur's report of a dialogue (R064)."""

from __future__ import annotations

from collections.abc import Iterator

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.gatherings import queries
from tequio.gatherings.models import Gathering
from tequio.gatherings.vocab import COUNTS
from tequio.paper import typeset
from tequio.paper.writing import Block, Heading, Items, Paper, Paragraph, table
from tequio.web.templatetags.tequio import day, period


def write_report(gathering: Gathering) -> bytes:
    """Return what the page of a reported gathering says as a PDF, in the site's language whoever asks."""
    with translation.override(settings.LANGUAGE_CODE):
        paper = Paper(
            title=gathering.title,
            language=translation.to_locale(settings.LANGUAGE_CODE).replace("_", "-"),
            dated=gathering.on.isoformat(),
            header=f"{gathering.jurisdiction.name} · {gathering.report_name}",
            footer=gathering.report_name,
            blocks=(*_lay_when(gathering), *_lay_who(gathering), *_lay_what(gathering), *_lay_leavings(gathering)),
            address=f"{settings.BASE_URL}{gathering.get_absolute_url()}",
        )
        return typeset.pdf(paper)


def _lay_when(gathering: Gathering) -> Iterator[Block]:
    if gathering.purpose:
        yield Paragraph(gathering.purpose, "lede")
    presence = gathering.how_to_attend
    said = (
        (_("Day"), ", ".join(filter(None, (period(gathering.on, gathering.precision), gathering.hours)))),
        (_("How people take part"), presence.label if presence else ""),
        (_("Region"), gathering.region),
        (_("Place"), gathering.venue),
        (_("Who calls it"), gathering.convener.name if gathering.convener else ""),
    )
    yield Paragraph("\n".join(f"{term}: {value}" for term, value in said if value))


def _lay_who(gathering: Gathering) -> Iterator[Block]:
    yield Heading(_("Who met"))
    if parties := gathering.minute.get("parties"):
        yield Items(tuple(parties))
    count = queries.headcount(gathering)
    rows = [(row.get_sector_display(), *(getattr(row, name) for name in COUNTS), row.total) for row in count.rows]
    rows.append((_("In all"), *count.totals.values(), count.total))
    columns = (_("Sector"), _("Women"), _("Men"), _("Another identity"), _("Not said"), _("In all"))
    yield table(columns, [[str(cell) for cell in row] for row in rows], (2, 1, 1, 1, 1, 1))


def _lay_what(gathering: Gathering) -> Iterator[Block]:
    moments, minute = gathering.moments.all(), gathering.minute
    if gathering.summary or moments:
        yield Heading(_("What happened"))
    yield from (Paragraph(one.strip()) for one in gathering.summary.split("\n\n") if one.strip())
    if moments:
        yield Items(tuple("\n".join(filter(None, (one.title, one.text))) for one in moments), is_numbered=True)
    if "practices" in minute:
        yield from (Heading(_("Practices that were shared")), Items(tuple(minute["practices"])))
    if "decisions" in minute:
        yield from (Heading(_("What was decided")), Items(tuple(minute["decisions"]), is_numbered=True))


def _lay_leavings(gathering: Gathering) -> Iterator[Block]:
    tasks, lessons = queries.split_tasks(gathering)
    if tasks:
        yield Heading(_("Who does what"))
        rows = [(one.text, one.owner.name, day(one.due_on)) for one in tasks if one.owner]
        yield table((_("Task"), _("Who has to see to it"), _("By when")), rows, (3, 2, 1.5))
    for heading, found in queries.group_by_kind(lessons):
        yield from (Heading(str(heading)), Items(tuple(one.text for one in found)))
    if gathering.addresses:
        yield from (Heading(_("Photographs, recordings and documents")), Items(tuple(gathering.addresses)))
