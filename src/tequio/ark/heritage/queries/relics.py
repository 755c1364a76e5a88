"""Whether this site goes on from an ark, and what it keeps of it only to be read."""

from __future__ import annotations

from urllib.parse import quote

from django.db.models import QuerySet

from tequio.ark.heritage.models import Continuation, Relic
from tequio.record import queries as record


def list_continuations() -> QuerySet[Continuation]:
    """Return who went on from an ark, the last first. It costs no query on a site that never did."""
    found = Continuation.objects.select_related("jurisdiction", "institution__jurisdiction")
    return found if record.has_later_log() else found.none()


def list_relics() -> QuerySet[Relic]:
    """Return what is only read, pages first."""
    return Relic.objects.select_related("continuation__jurisdiction", "blob").order_by("-is_page", "address")


def find_relic(path: str, asked: str = "") -> Relic | None:
    """Return what an address answered, as an ark spells it; for a filter that it lacks, what its path did."""
    found = list_relics().filter(address__in=[quote(path), asked]).order_by("-address")
    return found.first() if record.has_later_log() else None
