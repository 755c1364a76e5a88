"""What stands in the way of another table, whatever is typed: its page says so, and its action refuses."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.gatherings.models import Gathering
from tequio.gatherings.tables.vocab import MOST_TABLES
from tequio.kit.policy import Refused


def find_lack_of_room(tables: int) -> str:
    """Say why a gathering with so many tables takes no more; or nothing."""
    return _("An event has at most %(most)s tables.") % {"most": MOST_TABLES} if tables >= MOST_TABLES else ""


def check_room(gathering: Gathering) -> None:
    """Raise Refused if a gathering takes no more tables."""
    if obstacle := find_lack_of_room(gathering.tables.count()):
        raise Refused(None, obstacle)
