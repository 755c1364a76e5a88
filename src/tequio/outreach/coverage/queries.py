"""Which areas of a place had an event or got printed material, and which have nothing on record (C10)."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date
from typing import Any

from tequio.gatherings.models import Gathering
from tequio.gatherings.vocab import Presence, State
from tequio.kit.text import fold
from tequio.outreach.campaigns.models import Handout
from tequio.outreach.coverage.models import Outing
from tequio.outreach.coverage.vocab import LETTER, Reach
from tequio.outreach.models import territory_of
from tequio.outreach.queries import published_items
from tequio.people.models import Jurisdiction
from tequio.tables.mexico.areas import COUNTRY, Area, Territory, find_state_key


@dataclass
class Covered:
    """What arrived in one area. Its events are outings and gatherings, by the urn under which each counts once."""

    area: Area
    events: dict[str, Any] = field(default_factory=dict)
    copies: int = 0
    unplaced_events: int = 0  # of the whole place: any of them may have been here
    unplaced_copies: int = 0

    @property
    def reach(self) -> Reach:
        """The most that arrived."""
        return Reach.EVENTS if self.events else Reach.MATERIAL if self.copies else Reach.NOBODY

    @property
    def has_label(self) -> bool:
        """Whether its name fits in its outline."""
        return len(self.area.name) * LETTER <= self.area.room


@dataclass(frozen=True)
class Coverage:
    """All areas of a place, by name; and what is known to have been `nowhere` among them."""

    territory: Territory
    rows: list[Covered]
    nowhere: Covered

    @property
    def is_of_states(self) -> bool:
        """Whether its areas are states."""
        return self.territory.key == COUNTRY

    @property
    def sums(self) -> dict[str, int]:
        """The areas of each reach, and all events and copies."""
        every = [*self.rows, self.nowhere]
        return {one.value: count for one, count in self.legend} | {
            "reached": sum(row.reach != Reach.NOBODY for row in self.rows),
            "held": len({urn for row in every for urn in row.events}),
            "copies": sum(row.copies for row in every),
        }

    @property
    def legend(self) -> list[tuple[Reach, int]]:
        """Each reach, with how many areas have it."""
        return [(one, sum(row.reach == one for row in self.rows)) for one in Reach]

    @property
    def undrawn(self) -> list[str]:
        """The areas that are newer than the map."""
        return [one.name for one in self.territory.areas if not one.outline]


def locate_gathering(gathering: Gathering, territory: Territory) -> str:
    """Return the area that is a gathering's region, or the end of its venue; "" if neither is one.

    Only a whole name counts: streets and theatres are called Juárez and Hidalgo too.
    """
    if not territory.areas:
        return gathering.region
    *before, last = gathering.venue.split(",")
    ends = [last]
    if before and territory.key in (find_state_key(last.strip()), find_state_key(last.strip(" ."))):
        ends = [before[-1]]  # in "León, Guanajuato" the last is the state, not its capital
    found = (territory.find_area(one) for one in (gathering.region, *ends))
    return next((one.name for one in found if one), "")


def count_coverage(place: Jurisdiction, today: date, since: date | None = None) -> Coverage:
    """Count what is public and has happened in a place; three queries."""
    territory, nowhere = territory_of(place), Covered(Area("", ""))
    rows = {fold(one.name): Covered(one) for one in territory.areas}

    def find_row(name: str) -> Covered:
        if name and not territory.areas:
            rows.setdefault(fold(name), Covered(Area("", name)))
        return rows.get(fold(name), nowhere)

    within = {"jurisdiction": place, "on__range": (since or date.min, today)}
    outings = published_items(Outing).filter(**within).exclude(gathering__state=State.CANCELLED)
    for one in outings:
        find_row(one.area).events[(one.gathering or one).urn] = one
    placed = {one.gathering_id for one in outings}
    for met in Gathering.objects.filter(**within, state=State.REPORTED).select_related("jurisdiction"):
        if met.pk not in placed and met.how_to_attend != Presence.REMOTE:
            find_row(locate_gathering(met, territory)).events[met.urn] = met
    for handout in published_items(Handout).filter(**within).values_list("rows", flat=True):
        for row in handout:
            find_row(row["area"]).copies += row["copies"]
    for area in rows.values():
        area.unplaced_events, area.unplaced_copies = len(nowhere.events), nowhere.copies
    return Coverage(territory, [rows[name] for name in sorted(rows)], nowhere)
