"""The words of letters (R084, R085, R087)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class Direction(models.TextChoices):
    """Whether the place got a letter or sent it."""

    IN = "in", _("Came in")
    OUT = "out", _("Went out")


class LetterState(models.TextChoices):
    """Whether a letter counts. Nothing that entered the register leaves it."""

    DRAFT = "draft", _("Draft")
    FILED = "filed", _("In the register")
    VOIDED = "voided", pgettext_lazy("letter", "Voided")


LONGEST_NUMBER, LONGEST_LINE, LONGEST_SUBJECT, LONGEST_NOTE, LONGEST_TEXT = 120, 250, 500, 2000, 30_000
LONGEST_PATTERN, MOST_ANNEXES, MOST_PLACEHOLDERS = 80, 30, 30
# What a letter says, each with the most characters that it may have.
WORDS = {
    "number": LONGEST_NUMBER,
    "subject": LONGEST_SUBJECT,
    "place": LONGEST_LINE,
    "sender": LONGEST_SUBJECT,
    "addressee": LONGEST_SUBJECT,
    "text": LONGEST_TEXT,
    "legal_basis": LONGEST_NOTE,
    "copies": LONGEST_NOTE,
    "initials": LONGEST_NUMBER,
}
# What a template says of them.
TEMPLATED = ("subject", "addressee", "text", "legal_basis", "copies")
# The placeholders of a folio's pattern, as words.py reads them.
FOLIO, YEAR = "folio", "ano"
