"""The steps of a launch, and its limits."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

PER_PAGE = 200  # milestones: each has two fields, and a request holds 5,000
MOST_PERIODS = 40  # that are fixed at a time
PERIOD_LENGTHS = {3: _("Every three months"), 6: _("Every six months"), 12: _("Once a year")}


class Step(models.TextChoices):
    """In order; the value ends the name of its route."""

    INSTITUTIONS = "institutions", pgettext_lazy("launch", "Institutions")
    PROGRESS = "progress", pgettext_lazy("launch", "Progress so far")
    RULES = "rules", pgettext_lazy("launch", "Reporting")
    PEOPLE = "people", pgettext_lazy("launch", "People")
    PUBLISH = "publish", pgettext_lazy("launch", "Publish")
