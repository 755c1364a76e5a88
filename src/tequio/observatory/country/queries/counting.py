"""Counting an observatory in one pass over its commitments."""

from __future__ import annotations

from collections import Counter, defaultdict
from typing import Any

from tequio.kit.text import fold
from tequio.observatory.country.queries.commitments import list_codes
from tequio.observatory.country.queries.places import STATE_KEYS, find_municipality, find_origin, read_places
from tequio.observatory.country.vocab import DELAYS, FATES, OF_MEXICO, Origin
from tequio.observatory.queries import counted_commitments
from tequio.observatory.vocab import Fate
from tequio.tables.mexico.areas import COUNTRY

MOST_AREAS = 40  # a workbook may have other words in every row


class _Count:
    """The sums of one origin, whole or in one state. Each sum has a number for each fate."""

    def __init__(self) -> None:
        self.sums: dict[str, dict[Any, list[int]]] = defaultdict(lambda: defaultdict(lambda: [0] * len(FATES)))
        self.others: Counter[str] = Counter()
        self.said_by: dict[str, int] = {}

    def add_place(self, **within: Any) -> list[list[int]]:
        """Return the sums to which every commitment of a place adds."""
        self.others["places"] += 1
        return [self.sums["all"][""], *(self.sums[by][key] for by, key in within.items() if key)]

    def add_commitment(self, row: Any, sums: list[list[int]]) -> None:
        fate = FATES.index(row.fate)
        for one in sums:
            one[fate] += 1
        for goal in list_codes(row.goals):
            self.sums["goals"][goal][fate] += 1
        for area in list_codes(row.areas):
            self.sums["areas"][area][fate] += 1
            self.said_by[area] = row.place_id
        if row.fate == Fate.LATE:
            delay = next(code for code, (least, most, _name) in DELAYS.items() if least <= row.days_late <= most)
            self.sums["delays"][delay][fate] += 1
        self.others["unproven"] += not row.is_proven

    def write_figures(self) -> dict[str, Any]:
        """Return it as JSON; what has an order is a list, for PostgreSQL keeps none of keys."""
        areas = sorted(self.sums["areas"].items(), key=lambda one: (-sum(one[1]), one[0]))
        return {by: dict(self.sums[by]) for by in ("states", "municipalities", "goals", "delays")} | {
            "all": self.sums["all"][""],
            "places": list(self.sums["places"].items()),
            "areas": [[word, sums, self.said_by[word]] for word, sums in areas[:MOST_AREAS]],
            "has_more_areas": len(areas) > MOST_AREAS,
            "place_count": self.others["places"],
            "unproven": self.others["unproven"],
        }


def count_origins(observer: int) -> dict[str, dict[str, Any]]:
    """Return the figures of each origin by its code, and those of each state by that code and the state's key."""
    names = [*Origin.values, *(origin + state for origin in OF_MEXICO for state in (COUNTRY, *STATE_KEYS))]
    counts, adds_to = {name: _Count() for name in names}, {}
    for place in sorted(read_places(observer), key=lambda one: (fold(one.name), one.pk)):
        origin, state = find_origin(place), place.state_key if place.state_key in STATE_KEYS else COUNTRY
        whole = counts[origin]
        if place.is_abroad:
            adds_to[place.pk] = [(whole, whole.add_place(places=place.pk))]
        else:
            part = counts[origin + state]
            own = part.add_place(places=place.pk, municipalities=find_municipality(place))
            adds_to[place.pk] = [(whole, whole.add_place(states=state)), (part, own)]
    rows = counted_commitments().filter(jurisdiction=observer)
    for row in rows.values_list("place_id", "fate", "goals", "areas", "days_late", "is_proven", named=True).iterator():
        for count, sums in adds_to.get(row.place_id, ()):  # a place that came meanwhile is of the next revision
            count.add_commitment(row, sums)
    return {name: one.write_figures() for name, one in counts.items()}
