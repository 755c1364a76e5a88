"""The words of diagnoses (R098 to R100, R103)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.questionnaires.vocab import CHOICES, TEXTS, Kind


class DiagnosisState(models.TextChoices):
    """How far a diagnosis is. While it asks, everybody sees who has answered; what it found waits for the end."""

    DRAFT = "draft", _("Draft")
    ASKING = "asking", _("Receiving answers")
    PUBLISHED = "published", _("Published")
    WITHDRAWN = "withdrawn", pgettext_lazy("diagnosis", "Withdrawn")


class NoteKind(models.TextChoices):
    """R098: what a diagnosis lists."""

    SOURCE = "source", _("Source that was reviewed")
    FINDING = "finding", _("Finding")
    PRACTICE = "practice", _("Good practice")


class Order(models.TextChoices):
    """R103: the order of government that a recommendation is addressed to."""

    FEDERAL = "federal", _("Federal government")
    STATE = "state", _("State government")
    MUNICIPAL = "municipal", _("Municipal government")


class Uptake(models.TextChoices):
    """R103: what became of a recommendation."""

    MADE = "made", pgettext_lazy("recommendation", "Made")
    ACCEPTED = "accepted", pgettext_lazy("recommendation", "Accepted")
    STARTED = "in-progress", _("In progress")
    FULFILLED = "fulfilled", pgettext_lazy("recommendation", "Fulfilled")
    DECLINED = "declined", pgettext_lazy("recommendation", "Declined")


# How pages mark each: the kinds of web/states.py.
BADGES = {Uptake.MADE: "draft", Uptake.FULFILLED: "done", Uptake.DECLINED: "incomplete"}
# The questions whose answers are topics, and those whose options are reasons.
TOPIC_KINDS, REASON_KINDS = TEXTS, CHOICES
# The questions of the annex: nobody's own words can stand in their answers.
CHARTED = frozenset({*CHOICES, Kind.YES_NO, Kind.SCALE, Kind.RANKING, Kind.MATRIX})

LONGEST_LINE, LONGEST_TOPIC, LONGEST_TEXT, LONGEST_THEORY = 200, 120, 4000, 40_000
MOST_AREAS, MOST_RECIPIENTS, MOST_NOTES = 60, 2000, 200
REMINDER_DAYS = 7  # unless a diagnosis says otherwise
TOP = 3  # places of the ranking that stand out (R100)
WORDINGS_AT_ONCE = 100


# Briefs stand beside diagnoses, each on its page.
# By kind: its list in the API, and what the text says that the record cites.
BRIEFS = {
    "index": ("indices", ("title", "publisher", "description", "scale", "editions", "comparisons")),
    "panorama": (
        "panoramas",
        (
            "title",
            "as_of",
            "adopting",
            "plans",
            "commitments",
            "absent",
            "source",
            "source_url",
            "invitation",
            "invitation_url",
        ),
    ),
    "candidate": (
        "candidates",
        ("title", "verdict", "action", "diagnosis", "pledged", "judged_on", "weight", "weights", "sources", "matched"),
    ),
}
