"""The words and limits of data cards and of the gallery (R116)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _

FEWEST_VALUES, USUAL_VALUES, MOST_VALUES = 2, 6, 12  # on a card: what a team builds in some minutes
MOST_CARDS, MOST_PICTURES = 40, 100
LONGEST_TOPIC, LONGEST_QUESTION, LONGEST_LABEL = 80, 240, 120
PREVIEW = (900, 900)  # pixels
ON_THE_PAGE = 3  # pictures on the page of their workshop


class Consent(models.TextChoices):
    """Who agreed that a picture be public. Without either, it is not taken."""

    MAKERS = "makers", _("Nobody appears in it, and whoever made it agreed to publish it")
    EVERYBODY = "everybody", _("Whoever made it and everybody who appears agreed; for minors, their guardians")
