"""The words of a body's rules and of their reform (R067, R081)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import pgettext_lazy


class CharterState(models.TextChoices):
    """Where a version of the rules stands. From the second on it is public, and its words never change."""

    DRAFT = "draft", pgettext_lazy("rules", "Draft")
    PROPOSED = "proposed", pgettext_lazy("rules", "Waiting for approval")
    ENACTED = "enacted", pgettext_lazy("rules", "Approved")
    WITHDRAWN = "withdrawn", pgettext_lazy("rules", "Withdrawn")


class ReformState(models.TextChoices):
    """How far the work on a reform is."""

    STUDY = "study", pgettext_lazy("reform", "Under study")
    PRESENTED = "presented", pgettext_lazy("reform", "Presented to the body")
    CONCLUDED = "concluded", pgettext_lazy("reform", "Concluded")
    DROPPED = "dropped", pgettext_lazy("reform", "Given up")


class TopicState(models.TextChoices):
    """What became of a topic of a reform."""

    OPEN = "open", pgettext_lazy("reform", "To be discussed")
    TAKEN = "taken", pgettext_lazy("reform", "It goes into the rules")
    SET_ASIDE = "set-aside", pgettext_lazy("reform", "Set aside")


UNDER_WAY = (CharterState.DRAFT, CharterState.PROPOSED)
LONGEST_RULES, LONGEST_TOPIC, MOST_TOPICS = 200_000, 4000, 100
