"""A letter on paper: as it is sent, and the copy with its stamps. Its paragraphs have the styles of `letter.typ`."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace

from django.conf import settings
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from tequio.formalities.correspondence import queries, words
from tequio.formalities.correspondence.models import Letter
from tequio.kit.clock import now
from tequio.paper.writing import Letterhead, Paper, Paragraph
from tequio.people.queries import make_letterhead
from tequio.web.printouts import Printout


def build_letter(letter: Letter, *, is_whole: bool) -> Paper:
    """Return a letter, whole or in its public version. What is not a letter in force says so on every page."""
    title = _("Letter %(number)s") % {"number": letter.number} if letter.number else _("Letter without a number")
    said = queries.read_words(letter, is_whole=is_whole)
    marks = [
        _("Draft: it has no folio and is not valid.") if letter.is_draft else "",
        _("Voided: %(reason)s") % {"reason": " ".join(said["reason"].split())[:200]} if letter.is_voided else "",
        "" if letter.unit else _("Copied from the letter by whoever registered it; this is not the original."),
        _("Public version") if said != queries.read_words(letter, is_whole=True) else "",
    ]
    return Paper(
        title=title,
        language=get_language() or settings.LANGUAGE_CODE,
        dated=(letter.dated_on or letter.jurisdiction.day_of(now())).isoformat(),
        header=" · ".join(filter(None, marks)),
        footer=letter.number,
        subject=said["subject"],
        letterhead=_build_letterhead(letter),
        blocks=tuple(one for one in _write_paragraphs(letter, said, is_whole=is_whole) if one.text),
        address=f"{settings.BASE_URL}{letter.get_absolute_url()}" if letter.is_public else "",
    )


def build_stamped_copy(letter: Letter, *, is_whole: bool) -> Paper:
    """Return the acknowledgement of a letter: its stamps and routings, also the corrected ones, and then its words."""
    paper, say = build_letter(letter, is_whole=is_whole), str if is_whole else words.cut_private
    notes = [
        Paragraph(say("\n".join(lines)), "corrected" if is_wrong else "stamp")
        for lines, _note, is_wrong in queries.describe_notes(letter)
    ]
    if letter.scan:
        notes.append(Paragraph(_("SHA-256 of its scan: %(sha256)s") % {"sha256": letter.scan.original_id}, "note"))
    blocks = (*notes, Paragraph(paper.title, "number"), *paper.blocks)
    return replace(paper, title=_("Acknowledgement of receipt"), blocks=blocks)


def _write_paragraphs(letter: Letter, said: dict[str, str], *, is_whole: bool) -> list[Paragraph]:
    """Return a letter below its number. One that was written here has a line to sign on; a copy says who is who."""
    if not letter.unit_id:
        labels = {"addressee": _("Addressed to: %(addressee)s"), "sender": _("Sent by: %(sender)s")}
        said = said | {name: label % said for name, label in labels.items() if said[name]}
    found = [
        Paragraph(_("Subject: %(subject)s") % said, "reference"),
        Paragraph(queries.write_dateline(letter, said["place"]), "reference"),
        Paragraph(said["addressee"], "addressee"),
        *(Paragraph(one.strip()) for one in re.split(r"\n\s*\n", said["text"])),
    ]
    if said["legal_basis"] not in said["text"]:
        found.append(Paragraph(_("Legal basis: %(legal_basis)s") % said))
    if letter.unit_id:
        found.append(Paragraph(_("Sincerely"), "closing"))
    found.append(Paragraph(said["sender"], "signature" if letter.unit_id else "addressee"))
    if titles := [(str if is_whole else words.cut_private)(one.file.title) for one in letter.annexes.all()]:
        found.append(Paragraph("\n".join([_("Annexes"), *(f"{n}. {one}" for n, one in enumerate(titles, 1))]), "note"))
    copies = [_("Cc: %(who)s") % {"who": one} for one in words.list_copies(said["copies"])]
    return [*found, Paragraph("\n".join(copies), "note"), Paragraph(said["initials"], "note")]


def _build_letterhead(letter: Letter) -> Letterhead | None:
    """Return the head of a letter that was written here; a copy from paper does not pass for its sender's."""
    if letter.unit is None:
        return None
    return replace(make_letterhead(letter.jurisdiction, institution=letter.unit.institution), motto=letter.unit.name)


def print_letter(asked: Mapping[str, str]) -> Printout | None:
    """Return the public version of a letter, with its stamps and routings, as an annex of another paper."""
    letter = Letter.objects.select_related("jurisdiction").filter(public_id=asked["public_id"], is_public=True).first()
    if letter is None:
        return None
    paper = build_letter(letter, is_whole=False)
    notes = (words.cut_private(" · ".join(lines)) for lines, _note, _is_wrong in queries.describe_notes(letter))
    said = (Paragraph(paper.header, "note"), *paper.blocks, *(Paragraph(one, "note") for one in notes))
    return Printout(paper.title, letter.get_absolute_url(), said, may_be_kept=False)
