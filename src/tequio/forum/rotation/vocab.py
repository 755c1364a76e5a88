"""The words of coordination in turns, and of contact points (R066, R068)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.forum.vocab import BodyKind


class Reach(models.TextChoices):
    """By which channel a contact point is reached."""

    EMAIL = "email", _("E-mail")
    PHONE = "phone", _("Telephone")
    OTHER = "other", _("Another way")


# No source says how long a turn lasts: each rotation chooses, and this is what it is offered.
DEFAULT_MONTHS, MOST_MONTHS, MOST_TURNS = 6, 48, 60
# So many days before its end, a turn stands on the desks of who hands over and who takes over.
HANDOVER_DAYS = 30
# 002-Plan: what the coordination of Nuevo León's working group saw to. A default that each rotation may change.
DUTIES = (
    _("Follow up on the agreements"),
    _("Call the meetings"),
    _("Plan the agenda"),
    _("Keep everybody informed"),
    _("See that the milestones are met"),
)
# The bodies whose institutions are asked for a contact point; any other is, once one of its seats has named one.
WITH_CONTACTS = (BodyKind.COALITION, BodyKind.WORKING_GROUP)
