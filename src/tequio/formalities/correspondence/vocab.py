"""The words of letters (R084, R085, R087)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _


class Direction(models.TextChoices):
    """Whether the place got a letter or sent it."""

    IN = "in", _("Came in")
    OUT = "out", _("Went out")
