"""The report of a gathering on paper: the minute of a meeting (R082), the rapporteur's report of a dialogue (R064)."""

from __future__ import annotations

from collections.abc import Iterator

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.gatherings import queries
from tequio.gatherings.models import Gathering
from tequio.gatherings.queries.laying import lay_what, lay_when, lay_who
from tequio.kit.days import write_digits
from tequio.paper import typeset
from tequio.paper.writing import Block, Heading, Items, Paper, table
from tequio.people.queries import make_letterhead


def write_report(gathering: Gathering) -> bytes:
    """Return what the page of a reported gathering says as a PDF, in the reader's language."""
    paper = Paper(
        title=gathering.title,
        language=translation.to_locale(translation.get_language() or settings.LANGUAGE_CODE).replace("_", "-"),
        dated=gathering.on.isoformat(),
        header=f"{gathering.jurisdiction.name} · {gathering.report_name}",
        footer=gathering.report_name,
        letterhead=make_letterhead(gathering.jurisdiction, institution=gathering.answerer),
        blocks=(*lay_when(gathering), *lay_who(gathering), *lay_what(gathering), *_lay_leavings(gathering)),
        address=f"{settings.BASE_URL}{gathering.get_absolute_url()}",
    )
    return typeset.pdf(paper)


def _lay_leavings(gathering: Gathering) -> Iterator[Block]:
    tasks, lessons = queries.split_tasks(gathering)
    if tasks:
        yield Heading(_("Who does what"))
        rows = [(one.text, one.owner.name, write_digits(one.due_on)) for one in tasks if one.owner]
        yield table((_("Task"), _("Who has to see to it"), _("By when")), rows, (3, 2, 1.5))
    for heading, found in queries.group_by_kind(lessons):
        yield from (Heading(str(heading)), Items(tuple(one.text for one in found)))
    if gathering.addresses:
        yield from (Heading(_("Photographs, recordings and documents")), Items(tuple(gathering.addresses)))
