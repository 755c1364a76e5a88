"""The words and limits of keeping answers."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _


class Sign(models.TextChoices):
    """Why some responses look like one."""

    INSTITUTION = "institution", _("From the same institution")
    FINGERPRINT = "fingerprint", _("The same answers, seemingly from the same person")
    NAME = "name", _("With the same name")
    CHOSEN = "chosen", _("The answers that you chose")


class Sort(models.TextChoices):
    """Which of the responses that were received."""

    COUNTED = "", _("All that count")
    PAPER = "papel", _("On paper, typed in by staff")
    WEB = "sitio", _("On the site")
    DISTINCT = "distintas", _("Marked as not duplicates")
    MERGED = "fusionadas", _("Merged as duplicates")
    CORRECTED = "corregidas", _("Replaced by a correction")


WARNING_DAYS = 14  # between the warning on the desk and the first erasure
BATCH = 500  # responses that one statement changes
SIDE_BY_SIDE = 4  # responses of a group that a page compares
