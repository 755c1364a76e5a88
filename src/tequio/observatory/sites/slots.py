"""What this subject says in the pages of others."""

from __future__ import annotations

from tequio.jobs.queries import timetables
from tequio.kit import finding
from tequio.kit.dictionary import dictionaries
from tequio.observatory.models import ObservedSite
from tequio.observatory.sites import queries, tasks
from tequio.observatory.sites.lists import LISTS, SITES
from tequio.record import queries as record


def fill() -> None:
    """Speak in the slots below."""
    finding.add_rows("observed-site", SITES.title, ObservedSite.objects.select_related("jurisdiction").all, rank=10)
    record.resolvers.add(queries.resolve_urns)
    timetables.add(tasks.timetable)
    dictionaries.add(lambda: [field for one in LISTS for field in one.fields])
