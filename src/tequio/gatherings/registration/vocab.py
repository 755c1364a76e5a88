"""The words of registration (R054)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _


class Standing(models.TextChoices):
    """How somebody stands with the places of a gathering."""

    PLACED = "placed", _("Has a place")
    WAITING = "waiting", _("On the waiting list")
    WALK_IN = "walk-in", _("Came without registering")


KEEP_DAYS, MOST_KEEP_DAYS = 30, 365  # after the gathering, until names are erased: the default, and the limit
MOST_REGISTRATIONS = 10_000  # of one gathering, with its waiting list
MOST_OF_ADDRESS = 5  # people who share one mail address
MOST_PER_HOUR = 30  # from one connection: an office registers from the same one
MOST_MAILS_PER_DAY = 10  # to one address
LONGEST_NAME, LONGEST_NEEDS = 120, 500
CODE_LENGTH = 6
PER_PAGE = 50
DOUBLES, MOST_DOUBLES = "repetidos", 3  # the word in the address of the door; how many are named beside one person
LONGEST_INSTITUTION = 200
REMIND_DAYS, MOST_REMIND_DAYS = 1, 30  # before the gathering: the default, and the limit
REMIND_HOUR = 9  # of the place: no reminder leaves earlier in the day
MOST_NOTES = 200  # that a telephone sends at once; `web/css/door.js` repeats it
