"""The words of the library (R109)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _


class MaterialKind(models.TextChoices):
    """What a material is."""

    SLIDES = "slides", _("Slides")
    SHEET = "sheet", _("Worksheet")
    INFOGRAPHIC = "infographic", _("Infographic")
    VIDEO = "video", _("Video")
    GUIDE = "guide", _("Guide")
    OTHER = "other", _("Other")


# What people write of a material.
WORDS = ("title", "kind", "topic", "credit", "licence", "link")
