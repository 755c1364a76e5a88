"""The limits of files that leave and come back, and the words for what a file has and a document cannot hold."""

from __future__ import annotations

import re
from dataclasses import dataclass

from django.utils.translation import gettext_lazy as _

LANGUAGE = "es-MX"
MOST_IN_FILE = 2000  # contributions; the matrix has them all
MOST_AT_ONCE = 200  # contributions that one look at a file brings: others wait to write meanwhile
MOST_SHOWN = 100  # changed paragraphs in the look at a text
MOST_PDFS = 120  # in an hour, for one network without an account
PDF_SECONDS = 45  # for one that is brought: it is not kept, so its sender waits

# What each comment and answer ends with in a file of ours, so that it never comes back as somebody's new words.
SIGN = "[#{}]"
SIGNED = re.compile(r"\[#([0-9a-z]{10})\]")

LOSSES = {
    "scan-read": _("Pages that were read from a scan, whose every word needs checking"),
    "scan-unread": _("Pages that are pictures, which are left out"),
    "picture-not-read": _("Pictures and drawings, which are left out"),
    "cropped-picture": _("Pictures that were cropped, which come in whole"),
    "embedded-not-read": _("Objects of other programs, which are left out"),
    "note": _("Footnotes and endnotes, which are left out"),
    "hidden-words": _("Words that are hidden or crossed out, which are left out"),
    "index": _("Tables of contents, which are left out"),
    "page-head": _("Headers or footers of the pages, which are left out"),
    "macros-ignored": _("Macros, which are never run"),
    "formula-as-text": _("Formulas, of which only the letters stay"),
    "text-box": _("Text boxes, whose words go below their paragraph"),
    "deep-heading": _("Headings below the third level, which become of the third"),
    "nested-list": _("Items of a list inside another, which lose their indent"),
    "nested-table": _("Tables inside a table, which become the words of their cell"),
    "merged-cells": _("Merged cells, which are set apart"),
}
# What a reviewer may have meant, and no contribution says.
UNSAID = {
    "hidden-words": _("Words that are hidden, or crossed out by hand"),
    "format-change": _("Tracked changes of format"),
    "blank-change": _("Tracked changes of spaces or breaks alone"),
    "picture-not-read": LOSSES["picture-not-read"],
    "note": LOSSES["note"],
}


@dataclass(frozen=True)
class Said:
    """A comment or a tracked change on its way to being a contribution.

    `digest` is the same in every copy of its file; `voice` for all that one person wrote there.
    """

    digest: str
    kind: str
    text: str
    voice: int
    anchor: str = ""
    quote: str = ""
    is_resolved: bool = False
