"""What stands in the way of evaluating a pilot, whatever is typed: its page says so, and its action refuses."""

from __future__ import annotations

from django.utils.translation import gettext as _

from tequio.kit.part import list_off
from tequio.kit.policy import Refused
from tequio.lab.pilots.models import Pilot


def check_evaluations_used(pilot: Pilot) -> None:
    """Raise Refused where the place of a pilot does without evaluations."""
    if "evaluations" in list_off(pilot.jurisdiction.unused_parts):
        raise Refused(None, _("Evaluations are not used here: turn on that part of the site first."))
