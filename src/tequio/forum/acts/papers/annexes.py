"""The annexes of an act (R077), numbered as the act first names them."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from tequio.files.models import File
from tequio.formalities.correspondence import queries as letters
from tequio.formalities.correspondence.models import Letter
from tequio.forum.acts.papers import blocks
from tequio.forum.acts.papers.blocks import Block, Run
from tequio.forum.acts.papers.pages import PageText, write_page
from tequio.forum.queries.wording import join_numbers
from tequio.forum.sessions.models import Item, Paper
from tequio.web.printouts import find_printout


@dataclass(frozen=True)
class Annex:
    """A file, a letter or a page that an act names."""

    number: int
    title: str
    item: Item | None
    file: File | None
    letter: Letter | None
    url: str

    @property
    def label(self) -> str:
        return pgettext("act", "Annex %(n)s") % {"n": self.number}

    @property
    def anchor(self) -> str:
        return f"anexo-{self.number}"

    @property
    def link(self) -> Run:
        """The words that lead to it."""
        return blocks.make_link(f"{self.label}, {self.title.rstrip('.')}", self.anchor)

    @property
    def is_withdrawn(self) -> bool:
        """Whether it is a letter that was taken from the public."""
        return bool(self.letter and self.letter.is_withdrawn)

    @property
    def goes_out(self) -> bool:
        """Whether it is a letter that becomes public with the act."""
        return bool(self.letter and not (self.letter.is_public or self.is_withdrawn))

    @cached_property
    def page(self) -> PageText | None:
        """What is kept of a public page of this site."""
        printout = None if self.file or self.letter else find_printout(self.url)
        return write_page(printout) if printout and printout.may_be_kept else None

    @cached_property
    def text_sha256(self) -> str | None:
        """The hash of the text of a page, or of the public text of a letter that has no scan."""
        if self.page:
            return self.page.sha256
        return letters.write_text(self.letter)[1] if self.letter and not self.file else None

    @property
    def public_data(self) -> dict[str, Any]:
        """What is frozen of it. `sha256` is of the copy that everybody may have; a private file has none."""
        file = self.file
        return {
            "number": self.number,
            "title": self.title,
            "kind": "letter" if self.letter else "file" if file else "page",
            "item": self.item.public_id if self.item else None,
            "letter": self.letter.urn if self.letter else None,
            "url": self.url,
            "file": file.public_id if file else None,
            "sha256": file.public_copy_id if file and not file.is_private else self.text_sha256,
            "original_sha256": file.original_id if file else None,
        }


class Annexes:
    """Gives each document its number, once however often it is named."""

    def __init__(self) -> None:
        self.found: dict[tuple[str, int], Annex] = {}

    def name_paper(self, paper: Paper, item: Item | None) -> Annex:
        """Return the annex that a document of the session is."""
        if paper.letter:
            return self.name_letter(paper.letter, item, paper.title)
        url = paper.file.get_absolute_url() if paper.file else paper.url
        made = Annex(len(self.found) + 1, paper.title, item, paper.file, None, _write_whole(url))
        return self.found.setdefault(("paper", paper.pk), made)

    def name_letter(self, letter: Letter, item: Item | None, title: str = "") -> Annex:
        """Return the annex that a letter is."""
        title = title or pgettext("act", "Letter %(number)s") % {"number": letter.number}
        url = _write_whole(letter.get_absolute_url())
        made = Annex(len(self.found) + 1, title.strip(), item, letter.scan, letter, url)
        return self.found.setdefault(("letter", letter.pk), made)


def note_annexed(annexes: Iterable[Annex]) -> list[Block]:
    """Return the line that adds some documents to an act, in the order of their numbers."""
    found = sorted({one.number: one for one in annexes}.values(), key=lambda one: one.number)
    term = ngettext("Added as annex %(numbers)s", "Added as annexes %(numbers)s", len(found))
    titles = [blocks.make_link(one.title.rstrip("."), one.anchor) for one in found]
    return blocks.make_note(term % {"numbers": _list_numbers(found)}, titles)


def write_index(annexes: Iterable[Annex]) -> list[Block]:
    """Return the index of annexes, each with what proves that a file is that one; nothing without any."""
    annexes = list(annexes)
    rows = [
        {"label": one.label, "anchor": one.anchor, "title": one.title, "url": one.url}
        | {"notes": _describe_annex(one), "hashes": _list_hashes(one)}
        for one in annexes
    ]
    columns = [pgettext("act", "Annex"), pgettext("act", "Document")]
    index = {"kind": "annexes", "columns": columns, "widths": [1, 8], "rows": rows}
    heading = blocks.make_heading(pgettext("act", "Annexes"), "anexos")
    return [heading, blocks.make_paragraph(_introduce_annexes(annexes)), index] if rows else []


def _introduce_annexes(annexes: Sequence[Annex]) -> str:
    """Say which annexes a fingerprint fixes, and which are only an address."""
    linked = [one for one in annexes if not _list_hashes(one)]
    hashed = [one for one in annexes if one not in linked]
    fixed = ngettext(
        "Annex %(numbers)s is part of these minutes, and is identified by the fingerprint (SHA-256) stated here.",
        "Annexes %(numbers)s are part of these minutes, and are identified by the fingerprints (SHA-256) stated here.",
        len(hashed),
    )
    loose = ngettext(
        "Of annex %(numbers)s only the address is stated: it has no fingerprint, and what it says may change.",
        "Of annexes %(numbers)s only the addresses are stated: they have no fingerprint, and what they say may change.",
        len(linked),
    )
    return " ".join(
        said % {"numbers": _list_numbers(some)} for said, some in ((fixed, hashed), (loose, linked)) if some
    )


def _list_numbers(annexes: Sequence[Annex]) -> str:
    return join_numbers(one.number for one in annexes)


def _describe_annex(annex: Annex) -> list[str]:
    said = []
    if annex.letter and annex.letter.number and annex.letter.number not in annex.title:
        said.append(pgettext("act", "Letter %(number)s") % {"number": annex.letter.number})
    if annex.item:
        said.append(_("Agenda: %(cite)s") % {"cite": annex.item.cite})
    if annex.is_withdrawn:
        said.append(_("It is not published: the letter was withdrawn."))
    elif annex.page:
        said.append(_("Its text is kept with these minutes. It was taken from %(url)s") % {"url": annex.url})
    elif annex.file is None:
        said.append(_("It is read at %(url)s") % {"url": annex.url})
    elif annex.file.is_private:
        said.append(_("It is not published, for it may hold personal data."))
    return said


def _list_hashes(annex: Annex) -> list[list[str]]:
    if (file := annex.file) is None:
        return [[_("SHA-256 of its text"), annex.text_sha256]] if annex.text_sha256 else []
    if file.is_private or file.public_copy_id == file.original_id:
        return [["SHA-256", file.original_id]]
    return [[_("SHA-256, public copy"), file.public_copy_id], [_("SHA-256, original"), file.original_id]]


def _write_whole(url: str) -> str:
    return f"{settings.BASE_URL}{url}" if url.startswith("/") else url
