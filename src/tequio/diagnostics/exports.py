"""A diagnosis as files: its figures, who answered, the links of an area, and the whole as a PDF."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from tequio.diagnostics import queries
from tequio.diagnostics.models import Area, Diagnosis, Recipient
from tequio.diagnostics.queries import Figure
from tequio.diagnostics.queries.laying import chart_figure, lay_areas, lay_figure
from tequio.diagnostics.vocab import NoteKind
from tequio.paper import typeset, writing
from tequio.people.queries import make_letterhead
from tequio.questionnaires.vocab import Channel
from tequio.web.lists import Code, Column, describe_columns
from tequio.web.templatetags.tequio import day

_CAVEAT = Column("caveat", gettext_lazy("Before you trust its figures"))
_WHO = (Column("jurisdiction", gettext_lazy("Jurisdiction")), Column("institution", gettext_lazy("Institution")))
_ANSWERED = Column("has_answered", gettext_lazy("It answered"), bool)
FIGURE_FIELDS = describe_columns(
    (
        Column("table", gettext_lazy("Table: participation, topics, reasons or annex"), Code),
        Column("question", gettext_lazy("Question")),
        Column("label", gettext_lazy("Answer")),
        Column("count", gettext_lazy("Institutions"), int),
        Column("of", gettext_lazy("Out of how many"), int),
        Column("rank", gettext_lazy("Place in the ranking"), int | None),
        _CAVEAT,
    )
)
RECIPIENT_FIELDS = describe_columns(
    (
        *_WHO,
        _ANSWERED,
        Column("channel", gettext_lazy("How it answered"), Channel),
        Column("duplicates", gettext_lazy("Repeated answers that were merged"), int),
        _CAVEAT,
    )
)
LINK_FIELDS = describe_columns(
    (*_WHO, _ANSWERED, Column("email", gettext_lazy("Email address")), Column("link", gettext_lazy("Private link")))
)


def list_figures(diagnosis: Diagnosis) -> Iterator[dict[str, Any]]:
    """Yield each row of each public table; until it is published, only those of who answered."""
    for table in diagnosis.figures or [queries.tell_participation(diagnosis)]:
        for row in table["rows"]:
            counted = {name: row[name] for name in ("label", "count", "of", "rank")}
            yield {"table": table["role"], "question": table["title"], **counted, "caveat": diagnosis.caveat}


def list_recipients(diagnosis: Diagnosis) -> Iterator[dict[str, Any]]:
    """Yield each institution that was asked, and whether it answered."""
    asked = Recipient.objects.filter(area__diagnosis=diagnosis, area__activated_on__isnull=False)
    for one in asked.select_related("area").order_by("area_id", "pk"):
        yield _name_recipient(one) | {"channel": one.channel, "duplicates": one.duplicates, "caveat": diagnosis.caveat}


def list_links(area: Area) -> Iterator[dict[str, Any]]:
    """Yield each institution of an area with its address and private link, to write letters with."""
    for one in area.recipients.all():
        yield _name_recipient(one) | {"email": one.email, "link": queries.write_link(one, area.diagnosis.jurisdiction)}


def _name_recipient(one: Recipient) -> dict[str, Any]:
    return {"jurisdiction": one.area.name, "institution": one.name, "has_answered": one.answered_on is not None}


def write_report(diagnosis: Diagnosis) -> bytes:
    """Return the whole diagnosis as a PDF, in the reader's language."""
    place, figures = diagnosis.jurisdiction, queries.say_figures(diagnosis)
    paper = writing.Paper(
        title=diagnosis.title,
        language=translation.to_locale(translation.get_language() or settings.LANGUAGE_CODE).replace("_", "-"),
        dated=diagnosis.closes_on.isoformat(),
        header=" · ".join((place.name, _("Diagnosis") if diagnosis.is_published else _("Draft"))),
        footer=diagnosis.title,
        letterhead=make_letterhead(place),
        blocks=(*_lay_opening(diagnosis), *_lay_practice(diagnosis, figures), *_lay_ending(diagnosis, figures)),
        address=f"{settings.BASE_URL}{diagnosis.get_absolute_url()}",
    )
    return typeset.pdf(paper)


def _lay_opening(diagnosis: Diagnosis) -> Iterator[writing.Block]:
    yield writing.Paragraph(diagnosis.scope, "lede")
    period, corrected = _("Period that is studied"), _("This diagnosis was corrected")
    yield writing.Paragraph(f"{period}: {day(diagnosis.starts_on)} – {day(diagnosis.ends_on)}")
    if diagnosis.caveat:
        yield writing.Paragraph(f"{_CAVEAT.heading}: {diagnosis.caveat}", "aside")
    if diagnosis.reason:
        yield writing.Paragraph(f"{corrected}: {diagnosis.reason}", "aside")
    if diagnosis.theory:
        yield writing.Heading(_("Theoretical part"))
        yield from (writing.Paragraph(one.strip()) for one in diagnosis.theory.split("\n\n") if one.strip())
    yield from _lay_notes(diagnosis, NoteKind.SOURCE, _("Sources that were reviewed"))


def _lay_practice(diagnosis: Diagnosis, figures: Sequence[Figure]) -> Iterator[writing.Block]:
    yield writing.Heading(_("Practical part: who answered"))
    yield lay_areas(diagnosis)
    for role, heading in (("topics", _("What people ask for most")), ("reasons", _("The reasons, in their order"))):
        for table in figures:
            if table["role"] == role and table["rows"]:
                yield writing.Heading(heading)
                yield writing.Paragraph(table["title"], "note")
                yield lay_figure(table)


def _lay_ending(diagnosis: Diagnosis, figures: Sequence[Figure]) -> Iterator[writing.Block]:
    yield from _lay_notes(diagnosis, NoteKind.FINDING, _("Its findings"))
    yield from _lay_notes(diagnosis, NoteKind.PRACTICE, _("Good practices"))
    if recommendations := diagnosis.recommendations.all():
        yield writing.Heading(_("Recommendations"))
    for one in recommendations:
        addressee = ": ".join((_("Addressed to"), one.get_order_display()))
        told = (one.get_state_display(), addressee, one.institution.name if one.institution else "")
        yield writing.Heading(one.topic, 2)
        yield writing.Paragraph(one.text)
        yield writing.Paragraph(" · ".join(filter(None, told)), "note")
    yield writing.Heading(_("Annex: charts and their tables"))
    for table in figures:
        if table["rows"]:
            yield writing.Heading(table["title"], 2)
            yield from chart_figure(table)
            yield lay_figure(table)
    if lists := list(queries.list_silent(diagnosis)):  # last: they may fill many pages
        yield writing.Heading(_("Who has not answered"))
    for area, silent in lists:
        yield writing.Heading(area.name, 2)
        yield writing.Items(tuple(one.name for one in silent))


def _lay_notes(diagnosis: Diagnosis, kind: str, heading: str) -> Iterator[writing.Block]:
    if notes := [one for one in diagnosis.notes.all() if one.kind == kind]:
        yield writing.Heading(heading)
        yield writing.Items(tuple("\n".join(filter(None, (one.title, one.text, one.url))) for one in notes), True)
