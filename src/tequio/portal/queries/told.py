"""Marks that change with what a page shows, as 0.1.0 offered them. The site's own cache needs none (kit/cache.py)."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass

from django.db import connection
from django.http import HttpRequest

from tequio.kit.versions import read_versions
from tequio.record import queries as record


@dataclass(frozen=True)
class Told:
    """The subjects (urns) that a page shows, the places of which it shows everything, or all there is."""

    subjects: tuple[str, ...] = ()
    places: tuple[str, ...] = ()
    is_everything: bool = False
    beside: str = ""  # what else it shows that moves: the state of the index

    def mark(self) -> str:
        """Return what changes when any of it does; a query for each kind."""
        heads = record.about(*self.subjects) if self.subjects else None
        places = [record.newest_entries(tenant=place) for place in self.places]
        everything = record.newest_entries() if self.is_everything else ""
        return "|".join([heads.etag if heads else "", *places, everything, self.beside])


Teller = Callable[[HttpRequest, Mapping[str, str]], Told]


def of_nothing(request: HttpRequest, named: Mapping[str, str]) -> Told:
    """Tell of nothing that moves between two releases."""
    return Told()


def of_all(request: HttpRequest, named: Mapping[str, str]) -> Told:
    """Tell of all that the site holds."""
    return Told(is_everything=True, beside=str(sum(read_versions().values())))


TELLERS: dict[str, Teller] = {}


def told_by(view: str, request: HttpRequest, named: Mapping[str, str]) -> Told | None:
    """Return what a page tells of."""
    return TELLERS.get(view, of_all)(request, named)


_ZONES = """
    WITH RECURSIVE hop(zone) AS (
        SELECT min(time_zone) FROM people_jurisdiction
        UNION ALL
        SELECT (SELECT min(time_zone) FROM people_jurisdiction WHERE time_zone > hop.zone) FROM hop
        WHERE hop.zone IS NOT NULL
    ) SELECT zone FROM hop WHERE zone IS NOT NULL
"""


def list_zones() -> list[str]:
    """Return the time zones of all places, hopping along the index instead of reading it whole."""
    with connection.cursor() as cursor:
        cursor.execute(_ZONES)
        return [zone for (zone,) in cursor.fetchall()]
