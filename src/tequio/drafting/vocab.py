"""The words of documents that are written together (R105-R108, R111)."""

from __future__ import annotations

from dataclasses import dataclass

from django.db import models
from django.utils.translation import gettext_lazy as _


class Genre(models.TextChoices):
    """What a document is for."""

    GUIDELINES = "guidelines", _("Guidelines or rules of operation")
    GUIDE = "guide", _("Practical guide")
    ORIENTATION = "orientation", _("Orientation guide")
    METHODOLOGY = "methodology", _("Methodology")
    OTHER = "other", _("Another document")


class Phase(models.TextChoices):
    """Where a document stands; it says who may comment."""

    DRAFT = "draft", _("Being written")
    REVIEW = "review", _("Under public review")
    FOCUS = "focus-group", _("With focus groups")
    CLOSED = "closed", _("Closed to comments")
    FINAL = "final", _("Final version")


class Style(models.TextChoices):
    """What a paragraph is. The cells of a row are joined by tabs; the first of some rows is their header."""

    HEADING = "heading", _("Heading")
    SUBHEADING = "subheading", _("Subheading")
    MINOR = "minor", _("Heading of the third level")
    TEXT = "text", _("Paragraph")
    ITEM = "item", _("Item of a list")
    STEP = "step", _("Numbered item")
    ROW = "row", _("Row of a table")
    EXERCISE = "exercise", _("Exercise")
    PICTURE = "picture", _("Picture")


HEADINGS = (Style.HEADING, Style.SUBHEADING, Style.MINOR)  # from the first level to the third


@dataclass(frozen=True)
class Line:
    """A paragraph on its way into or out of a draft. `anchor` is its public id; empty while it has none.

    `text` is plain, and ends with its footnotes: what is quoted, searched and compared. One that is more than plain
    words is also `shaped`, cell by cell in the notation of `paper/richtext.py`; its text then follows from that.
    """

    style: str
    text: str
    anchor: str = ""
    shaped: str = ""


LONGEST_TITLE = 250
LONGEST_PARAGRAPH = 6000  # code points
MOST_PARAGRAPHS = 5000
LONGEST_DOCUMENT = 1_000_000  # code points: what one form can still send
LONGEST_SUMMARY = 2000
LONGEST_CHANGES = 6000
MOST_ALIASES = 10
LONGEST_PHASE = 366  # days: a mistyped year is refused

# The phases in which the thread of a document is open.
LISTENING = (Phase.REVIEW, Phase.FOCUS)
# What can still be said of a final document: it is printed, and people give it their own names, afterwards.
OF_THE_EDITION = ("aliases", "isbn", "print_run")
