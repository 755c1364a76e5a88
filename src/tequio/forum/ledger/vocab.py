"""The words of attendance (R080)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _


class SeatPresence(models.TextChoices):
    """How a seat was at a session."""

    TITULAR = "titular", _("Its titular attended")
    SUBSTITUTE = "substitute", _("Its substitute attended")
    EXCUSED = "excused", _("Justified absence")
    ABSENT = "absent", _("Absence")
    VACANT = "vacant", _("The seat was vacant")


# What stands in a thread, so that colour alone says nothing.
SIGNS = {"titular": "T", "substitute": "S", "excused": "J", "absent": "×", "vacant": "–"}
SHOWN_SESSIONS = 24  # threads of a seat; its figures count all
