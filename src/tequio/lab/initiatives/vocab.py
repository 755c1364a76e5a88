"""The words of initiatives (R138)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _

MOST_SOURCES = 20


class Sort(models.TextChoices):
    """What was made."""

    APPLICATION = "application", _("An application or a site")
    REPORTING = "reporting", _("A piece of journalism")
    RESEARCH = "research", _("A study or a thesis")
    TEACHING = "teaching", _("Teaching material")
    CAUSE = "cause", _("An action of neighbours or of a group")
    OTHER = "other", _("Something else")
