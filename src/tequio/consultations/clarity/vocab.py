"""The words of the survey of plain language (R141, 001-DU Parlamento)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _


class Quality(models.TextChoices):
    """The three questions."""

    CLEAR = "clear", _("Is it clear? You understood it the first time.")
    SIMPLE = "simple", _("Is it simple? It uses words that you know.")
    DIRECT = "direct", _("Is it direct? It gets to the point.")


class Rating(models.TextChoices):
    """What a reader says to each."""

    YES = "yes", _("Yes")
    PARTLY = "partly", _("More or less")
    NO = "no", _("No")


class Channel(models.TextChoices):
    """Where the reader met the survey."""

    WEB = "web", _("On a web page")
    NETWORKS = "networks", _("On social networks")


NAMES = {Quality.CLEAR: _("Clear language"), Quality.SIMPLE: _("Simple language"), Quality.DIRECT: _("Direct language")}
FROM_NETWORKS = "redes"  # what `?canal=` says in the link for social networks
MOST_PER_HOUR = 20  # ratings of one text from one address
FRAME_HEIGHT = 460
