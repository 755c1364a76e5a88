"""A letter on paper: as it is sent, and the copy with its stamps."""

from __future__ import annotations

from dataclasses import replace

from django.conf import settings
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from tequio.formalities.correspondence import queries
from tequio.formalities.correspondence.models import Letter
from tequio.formalities.correspondence.words import cut_private
from tequio.kit.clock import now
from tequio.paper.writing import Block, Heading, Letterhead, Paper, Paragraph


def build_letter(letter: Letter, *, is_whole: bool) -> Paper:
    """Return a letter, whole or in its public version. What is not a letter in force says so on every page."""
    title = _("Letter %(number)s") % {"number": letter.number} if letter.number else _("Letter without a number")
    said = queries.read_words(letter, is_whole=is_whole)
    marks = [
        _("Draft: it has no folio and no value.") if letter.is_draft else "",
        _("Voided: %(reason)s") % {"reason": said["reason"][:200]} if letter.is_voided else "",
        "" if letter.unit else _("Copied from the letter by whoever registered it; this is not the original."),
        _("Public version") if said != queries.read_words(letter, is_whole=True) else "",
    ]
    head = Letterhead(
        authority=letter.unit.institution.name if letter.unit else said["sender"].partition("\n")[0],
        motto=letter.unit.name if letter.unit else "",
        place_and_day=queries.write_dateline(letter, is_whole=is_whole),
    )
    return Paper(
        title=title,
        language=get_language() or settings.LANGUAGE_CODE,
        dated=(letter.dated_on or letter.jurisdiction.day_of(now())).isoformat(),
        header=" · ".join(filter(None, marks)),
        footer=letter.number,
        subject=said["subject"],
        letterhead=head,
        blocks=tuple(queries.write_blocks(letter, is_whole=is_whole)),
        address=f"{settings.BASE_URL}{letter.get_absolute_url()}" if letter.is_public else "",
    )


def build_stamped_copy(letter: Letter, *, is_whole: bool) -> Paper:
    """Return the acknowledgement of a letter: its stamps and routings, also the corrected ones, and then its words."""
    paper = build_letter(letter, is_whole=is_whole)
    notes = ["\n".join(lines) for lines, _note, _is_wrong in queries.describe_notes(letter)]
    blocks: list[Block] = [Paragraph(one if is_whole else cut_private(one), "aside") for one in notes]
    if letter.scan:
        blocks.append(Paragraph(_("SHA-256 of its scan: %(sha256)s") % {"sha256": letter.scan.original_id}, "note"))
    title = _("Acknowledgement of receipt")
    return replace(paper, title=title, blocks=(*blocks, Heading(paper.title), *paper.blocks))
