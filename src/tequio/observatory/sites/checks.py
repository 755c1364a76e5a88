"""What stands in the way of another site, whatever is typed: its page says so, and its action refuses."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.policy import Refused
from tequio.observatory.models import ObservedSite
from tequio.observatory.sites.vocab import MOST_SITES
from tequio.observatory.vocab import SiteStanding

_FULL = _("This installation already reads %(most)s sites. Stop reading one first.")


def find_room_obstacle() -> str:
    """Say that this installation reads as many sites as it may, or nothing."""
    return "" if count_room() else str(_FULL % {"most": MOST_SITES})


def check_room() -> None:
    """Raise Refused if this installation reads as many sites as it may."""
    if obstacle := find_room_obstacle():
        raise Refused(None, obstacle)


def count_room() -> int:
    """Return how many more sites this installation may read."""
    return max(0, MOST_SITES - ObservedSite.objects.exclude(standing=SiteStanding.RETIRED).count())
