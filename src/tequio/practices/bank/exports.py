"""A sheet on paper."""

from __future__ import annotations

from django.conf import settings
from django.utils.translation import gettext as _

from tequio.paper.writing import Block, Heading, Items, Paper, Paragraph
from tequio.people.queries import make_letterhead
from tequio.practices.bank import queries
from tequio.practices.bank.models import PracticeSheet
from tequio.web.templatetags.tequio import day


def build_sheet(sheet: PracticeSheet, language: str) -> Paper:
    """Lay out what the page of a sheet says; `language` is the one in force."""
    title, *passages = queries.read_passages(sheet, language)
    marks = (sheet.whose.text, sheet.get_kind_display(), sheet.honour, "" if sheet.is_public else _("Draft"))
    blocks: list[Block] = [Paragraph(" · ".join(filter(None, marks)), "lede")]
    if any(one.language != language for one in (title, *passages)):
        blocks.append(Paragraph(_("What nobody has written in English yet is shown in Spanish."), "aside"))
    blocks.append(Items(tuple(f"{heading}: {link.text}" for heading, link, _language in queries.list_facts(sheet))))
    for one in passages:
        blocks += [Heading(str(one.heading)), Paragraph(one.text, language=one.language)]
    if copies := tuple(str(one) for one in sheet.copies.all() if one.is_accepted):
        blocks += [Heading(_("Who copied it")), Items(copies)]
    return Paper(
        title.text,
        language,
        sheet.changed_on.isoformat(),
        header=" · ".join((_("Bank of practices"), sheet.jurisdiction.name)),
        footer=day(sheet.changed_on),
        letterhead=make_letterhead(sheet.jurisdiction),
        blocks=tuple(blocks),
        address=f"{settings.BASE_URL}{sheet.get_absolute_url()}?idioma={language}",
    )
