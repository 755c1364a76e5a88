"""The words of pilots (R132 to R135; 000§21)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.people.vocab import Sector


class Sort(models.TextChoices):
    """What a prototype is."""

    APPLICATION = "application", _("Application or website")
    BOARD = "board", _("Map or dashboard")
    SERVICE = "service", _("Service or way of working")
    DEVICE = "device", _("Object or sensor")
    MATERIAL = "material", _("Printed or audiovisual material")


class Answer(models.TextChoices):
    """What an institution says to a hand-over."""

    ACCEPTED = "accepted", _("We adopt it")
    DECLINED = "declined", _("We do not adopt it")


# For programs, beside the licences of files. Codes follow SPDX.
CODE_LICENCES = (
    ("mit", "MIT"),
    ("apache-2.0", "Apache 2.0"),
    ("bsd-3-clause", "BSD-3"),
    ("mpl-2.0", "MPL 2.0"),
    ("gpl-3.0-or-later", "GPL 3.0+"),
    ("agpl-3.0-or-later", "AGPL 3.0+"),
)
# The days of a pilot, in the order of its stages.
DAYS = ("starts_on", "prototype_by", "report_by", "evaluation_by", "handover_by")
# Who can receive a pilot, and the roles that answer for them: those that write commitments.
PUBLIC_BODIES = (Sector.GOVERNMENT, Sector.AUTONOMOUS, Sector.OVERSIGHT)
RECEIVERS = ("liaison", "coordination")
USUAL_CRITERIA = (
    _("It solves the problem"),
    _("Anybody can use it"),
    _("It uses the data well"),
    _("An institution can keep it going"),
)
DAYS_TO_ANSWER = 30  # what the form of a hand-over suggests
MOST_MATERIALS = 10  # datasets of a pilot, and as many maps
MOST_EDITIONS = 50
