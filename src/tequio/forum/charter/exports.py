"""Rules and the considerations of a reform, on paper; in the site's language whoever asks."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import date

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.forum.charter.models import Charter, Reform
from tequio.forum.charter.queries.clauses import read_clauses
from tequio.forum.charter.queries.reforms import reforms
from tequio.paper import typeset
from tequio.paper.writing import Block, Heading, Items, Paper, Paragraph, Signatures
from tequio.people.queries import make_letterhead
from tequio.web.printouts import Printout
from tequio.web.templatetags.tequio import day, period


def write_rules(charter: Charter, signers: Iterable[tuple[str, str]] = ()) -> bytes:
    """Return the clauses of a version as a PDF, with a line for each post and institution that signs."""
    with translation.override(settings.LANGUAGE_CODE):
        lines = tuple(signers)
        sheet = (Heading(_("The parties sign")), Signatures(lines)) if lines else ()
        return _typeset_paper(charter, charter.dated_on, (*_lay_clauses(charter), *sheet))


def write_considerations(reform: Reform) -> bytes:
    """Return the considerations of a reform as a PDF: its meetings, topics and proposals."""
    with translation.override(settings.LANGUAGE_CODE):
        return _typeset_paper(reform, reform.changed_on, tuple(_lay_reform(reform)))


def print_reform(asked: Mapping[str, str]) -> Printout | None:
    """Return the considerations of a public reform as an annex of another paper."""
    reform = reforms().filter(public_id=asked["public_id"], is_public=True).first()
    return Printout(reform.title, reform.get_absolute_url(), tuple(_lay_reform(reform))) if reform else None


def _typeset_paper(thing: Charter | Reform, dated: date, blocks: tuple[Block, ...]) -> bytes:
    paper = Paper(
        title=thing.title,
        language=translation.to_locale(settings.LANGUAGE_CODE).replace("_", "-"),
        dated=dated.isoformat(),
        header=thing.body.name if thing.is_public else " · ".join((thing.body.name, _("Draft"))),
        footer=day(dated),
        blocks=blocks,
        letterhead=make_letterhead(thing.jurisdiction, authority=thing.body.name, day=dated),
        address=f"{settings.BASE_URL}{thing.get_absolute_url()}",
    )
    return typeset.pdf(paper)


def _lay_clauses(charter: Charter) -> Iterator[Block]:
    yield Paragraph(_("Version %(number)s") % {"number": charter.number}, "note")
    for one in read_clauses(charter.clauses):
        yield Heading(one.text) if one.is_heading else Paragraph(f"{one.label} {one.text}".strip())


def _lay_reform(reform: Reform) -> Iterator[Block]:
    stands, wording = _("How it stands"), _("Proposed wording")
    yield Paragraph(f"{stands}: {reform.get_state_display()}", "note")
    yield from (Paragraph(line) for line in reform.considerations.splitlines() if line.strip())
    if meetings := reform.meetings.all():
        yield Heading(_("Working meetings"))
        yield Items(
            tuple(", ".join(filter(None, (one.title, period(one.on, one.precision), one.venue))) for one in meetings)
        )
    if topics := reform.topics.all():
        yield Heading(_("Topics of the reform"))
    for topic in topics:
        yield Paragraph(f"{topic.number}. {topic.text} ({topic.get_state_display()})")
        if topic.proposal:
            yield Paragraph(f"{wording}: {topic.proposal}", "aside")
