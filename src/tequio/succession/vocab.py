"""The words of a succession."""

from __future__ import annotations

from django.db import models
from django.utils.translation import pgettext_lazy


class SuccessionState(models.TextChoices):
    """How far a succession is."""

    DRAFT = "draft", pgettext_lazy("succession", "Draft")
    ANNOUNCED = "announced", pgettext_lazy("succession", "Announced")
    IN_EFFECT = "in-effect", pgettext_lazy("succession", "In effect")
    CALLED_OFF = "called-off", pgettext_lazy("succession", "Called off")


# What is said of the decree, and can be corrected in public.
CITATION = ("decree_title", "gazette", "published_on", "decree_url", "note")
MOST_SUCCESSORS = 20
ITEMS_PER_PAGE = 300
EARLIEST_YEAR = 1900
