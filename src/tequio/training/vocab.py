"""The words of training (003, 002-Soc, 004-AC3)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.kit.ids import PUBLIC_ID


class Activity(models.TextChoices):
    """What is offered. Indicators count each by itself (R118, R155, R164)."""

    WORKSHOP = "workshop", _("Workshop")
    WEBINAR = "webinar", _("Webinar")
    AWARENESS = "awareness", _("Awareness session")
    PLAIN = "plain-language", _("Session in plain language")
    TABLE = "round-table", _("Round table")
    EXCHANGE = "exchange", _("Exchange of experiences")
    SUMMIT = "summit", _("Presentation at a summit")


PART_CODE = "training"
# How the addresses of a place begin, and those of one workshop: its id is its gathering's.
PLACE_ROUTE = r"^(?P<jurisdiction>[-\w]+)"
WORKSHOP_ROUTE = rf"{PLACE_ROUTE}/talleres/(?P<public_id>{PUBLIC_ID})"
MOST_HOURS, MOST_SEGMENTS, MOST_STAGES = 200, 60, 20
FIRST_YEAR, LAST_YEAR = 1990, 2100
# What a workshop says beside its gathering, and what a line of its programme says.
COLUMNS = ("activity", "stage", "audience", "starts", "minutes", "facilitator", "university", "is_outreach")
SEGMENT = ("title", "minutes", "role", "organisation", "sector")
