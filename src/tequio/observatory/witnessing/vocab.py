"""Words and limits of sites that watch each other (decision 0047)."""

from __future__ import annotations

from datetime import timedelta

from django.db import models
from django.utils.translation import gettext_lazy as _

DOOR = "/bitacora/testigos/"
CODE = "[0-9a-f]{32}"
LASTS = timedelta(days=7)  # an invitation
KEY_REST = timedelta(hours=6)  # between two new keys of a partner: each is an entry of this site's log
MOST_PARTNERS = 8
MOST_KEYS = 8
MOST_BYTES = 64_000  # of whatever a partner sends or shows
LONGEST_SITE = 80


class Stage(models.TextChoices):
    """How far two sites have come, in this order."""

    INVITED = "invited", _("Waiting for the other site to accept")
    ACCEPTED = "accepted", _("Waiting for the other site to confirm")
    ACTIVE = "active", _("Witnesses of each other")
    ENDED = "ended", _("No longer witnesses")


class Conduct(models.TextChoices):
    """What a partner's log did, as far as this site saw."""

    SOUND = "sound", _("Its log has only grown")
    UNREAD = "unread", _("Its log could not be checked")
    REPLACED = "replaced", _("It began another log")
    SHRANK = "shrank", _("It shows less than it signed before")
    REWROTE = "rewrote", _("It signed two different histories")
