"""A filled form as a file."""

from __future__ import annotations

from collections.abc import Iterator

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.paper.opendocument import write_odt
from tequio.paper.typeset import pdf
from tequio.paper.word import write_docx
from tequio.paper.writing import Block, Heading, Items, Paper, Paragraph
from tequio.people.queries import make_letterhead
from tequio.reports.partnership.queries import Entry, Filled
from tequio.web.templatetags.tequio import day

_WRITERS = {"docx": write_docx, "odt": write_odt, "pdf": pdf}


def write_form(filled: Filled, shape: str) -> bytes:
    """Return the bytes of a form, all in its own language."""
    with translation.override(filled.tag):
        return _WRITERS[shape](_build_paper(filled))


def _build_paper(filled: Filled) -> Paper:
    blank, place = filled.blank, filled.plan.jurisdiction.name
    address = settings.BASE_URL + filled.get_absolute_url()
    made = _("Filled in from public data of %(day)s. Where each heading was read: %(address)s")
    return Paper(
        title=str(blank),
        language=filled.tag,
        dated=filled.on.isoformat(),
        header=f"{place} · {filled.plan.name}",
        footer=_("Data of %(day)s") % {"day": day(filled.on)},
        letterhead=make_letterhead(filled.plan.jurisdiction, day=filled.on),
        subject=str(filled.thing),
        keywords=(place, "OGP"),
        blocks=(
            Paragraph(f"{blank.warning} {made % {'day': day(filled.on), 'address': address}}", "note"),
            *(block for entry in filled.entries for block in _write_entry(entry)),
        ),
    )


def _write_entry(entry: Entry) -> Iterator[Block]:
    marks = [_("heading not confirmed")] if entry.is_unconfirmed else []
    if entry.field and entry.is_over:
        marks.append(_("%(n)s characters; the limit is %(limit)s") % {"n": entry.length, "limit": entry.field.limit})
    yield Heading(entry.heading + (f" ({'; '.join(marks)})" if marks else ""), entry.level)
    if entry.table:
        yield entry.table
    elif entry.field and entry.is_open:
        yield Paragraph(_("[For the monitoring body to answer]") if entry.field.is_judgement else _("[To fill in]"))
    else:
        yield from (Paragraph(line) for line in entry.text.splitlines() if line.strip())
    if entry.facts:
        yield Paragraph(_("Facts and references, which are no part of the answer:"), "note")
        yield Items(tuple(str(one).removeprefix("– ") for one in entry.facts))
