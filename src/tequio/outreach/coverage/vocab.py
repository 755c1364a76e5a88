"""The words of the map (C10)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _


class Reach(models.TextChoices):
    """What is on record of an area. “nobody” does not say that nobody went."""

    EVENTS = "events", _("Had events")
    MATERIAL = "material", _("Printed material; no event on record")
    NOBODY = "nobody", _("No visit on record")


BADGES = {Reach.EVENTS: "done", Reach.MATERIAL: "", Reach.NOBODY: "not-started"}
SPANS = {"": _("From the beginning"), "365": _("The last year"), "90": _("The last 90 days")}
LETTER = 5.5  # of a name on the map, in its units
