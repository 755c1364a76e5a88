"""The words of seating (R115)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _

LEAST_SEATS, MOST_SEATS, TEAMS = 6, 8, 2  # of a table, unless a workshop says otherwise (003-Taller)
LARGEST_TABLE = 30
SIDES = "ABCDEF"  # the teams of a table


class Crowd(models.TextChoices):
    """Who is given a seat."""

    EXPECTED = "expected", _("Everybody who has a place or has arrived")
    ARRIVED = "arrived", _("Only those who have arrived")
