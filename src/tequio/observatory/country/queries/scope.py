"""The figures of one origin, in the country or in a state, each with its name and the way to its list."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any
from urllib.parse import quote

from django.urls import reverse

from tequio.kit.prepared import prepared
from tequio.observatory.country.queries.commitments import name_terms
from tequio.observatory.country.queries.places import STATE_KEYS, name_area
from tequio.observatory.country.vocab import DELAYS, FATES, KEPT, OF_MEXICO, OF_SITES, OWED, THREADS, Origin
from tequio.observatory.models import ObservedSite
from tequio.observatory.queries import counted_places
from tequio.observatory.vocab import FATE_WORDS, Fate, SiteStanding
from tequio.people.models import Jurisdiction
from tequio.tables.mexico.areas import COUNTRY

_KEPT, _OWED = ([FATES.index(one) for one in fates] for fates in (KEPT, OWED))
_TROUBLES = [one for one in SiteStanding if one not in (SiteStanding.SOUND, SiteStanding.WAITING, SiteStanding.RETIRED)]
_select_sites = prepared(
    lambda place, standings: (
        ObservedSite.objects.filter(jurisdiction=place, standing__in=standings)
        .order_by("-since", "pk")
        .values_list("standing", "name", "public_id")
    )
)


class Sum:
    """So many commitments of each fate. `url` lists them; their name leads there too, or to a `page`."""

    def __init__(self, name: str, counts: Sequence[int], url: str, page: str = "", note: str = "") -> None:
        self.name, self.counts, self.url, self.page, self.note = name, counts, url, page or url, note
        self.total = sum(counts)
        self.kept, self.owed = sum(counts[one] for one in _KEPT), sum(counts[one] for one in _OWED)

    @property
    def is_unknown(self) -> bool:
        return self.counts[FATES.index(Fate.UNKNOWN)] == self.total

    @property
    def dye(self) -> str:
        """Its colour on the map: what is in time, under review or unknown speaks neither for it nor against."""
        if not self.owed:
            return "none-late" if self.kept else "unjudged"
        return "most-kept" if self.kept > self.owed else "some-late" if self.kept else "most-late"

    @property
    def fates(self) -> list[tuple[Fate, str, int]]:
        """The fates that it has, each with its thread and its number."""
        return [(fate, THREADS[fate], count) for fate, count in zip(Fate, self.counts, strict=True) if count]

    @property
    def legend(self) -> list[tuple[Fate, str, str, int]]:
        """The same, each with its words."""
        return [(fate, str(FATE_WORDS[fate]), thread, count) for fate, thread, count in self.fates]


@dataclass
class Scope:
    """What a page or a workbook shows. Names are read now, so that what is no longer counted is not named."""

    observer: Jurisdiction
    origin: Origin
    state: str
    tallies: Mapping[str, Any]

    def __post_init__(self) -> None:
        self.figures = self.tallies[self.origin + self.state]
        self.is_of_sites, self.is_of_mexico = self.origin in OF_SITES, self.origin in OF_MEXICO
        self.query = f"?origen={self.origin}" + (f"&estado={self.state}" if self.state else "")
        self.page = reverse("observatory:country", args=[self.observer.slug])
        self.listed = reverse("observatory:commitments", args=[self.observer.slug])
        self.goal_names, self.area_names = name_terms()
        self.all = Sum(name_area(self.state), self.figures["all"], self.listed + self.query)

    def narrow_sum(self, name: str, counts: Sequence[int], word: str, value: str, note: str = "") -> Sum:
        """Return the part of its commitments that one more filter leaves."""
        return Sum(name, counts, f"{self.all.url}&{word}={quote(value)}", note=note)

    @cached_property
    def states(self) -> dict[str, Sum]:
        """Those of the whole country in which there is a place."""
        counted, query = self.tallies[self.origin]["states"], f"?origen={self.origin}&estado="
        return {
            key: Sum(name_area(key), counted[key], self.listed + query + key, self.page + query + key)
            for key in (COUNTRY, *STATE_KEYS)
            if key in counted
        }

    def sum_places(self, counted: Sequence[tuple[int, Sequence[int]]]) -> list[Sum]:
        """Name some places of the tally, with what is wrong with the site of each."""
        rows = counted_places().select_related("site").only("name", "public_id", "site__standing")
        known, found = rows.in_bulk([key for key, _counts in counted]), []
        for key, counts in counted:
            if one := known.get(key):
                note = one.site.get_standing_display() if one.site and one.site.standing in _TROUBLES else ""
                found.append(self.narrow_sum(one.name, counts, "lugar", one.public_id, note))
        return found

    @property
    def goals(self) -> list[Sum]:
        counted, names = self.figures["goals"], self.goal_names
        return [self.narrow_sum(name, counted[code], "ods", code) for code, name in names.items() if code in counted]

    @property
    def areas(self) -> list[Sum]:
        """A source's own word stands only while a place that says it is counted."""
        counted, names = self.figures["areas"], self.area_names
        saying = {place for word, _counts, place in counted if word not in names}
        shown = set(counted_places().filter(pk__in=saying).values_list("pk", flat=True)) if saying else ()
        return [
            self.narrow_sum(names.get(word, word), counts, "tema", word)
            for word, counts, place in counted
            if word in names or place in shown
        ]

    @property
    def delays(self) -> list[Sum]:
        counted = self.figures["delays"]
        return [self.narrow_sum(str(DELAYS[one][2]), counted[one], "retraso", one) for one in DELAYS if one in counted]

    @property
    def origins(self) -> list[tuple[str, str]]:
        """The ways to the origins that have a place; the state stays chosen."""
        within = f"&estado={self.state}" if self.state else ""
        return [
            (str(one.label), f"{self.page}?origen={one}{within if one in OF_MEXICO else ''}")
            for one in Origin
            if self.tallies[one]["place_count"] or one == self.origin
        ]

    @property
    def unread(self) -> int:
        """In how many states no site is read."""
        return len(set(STATE_KEYS).difference(self.tallies[Origin.SITES]["states"]))


def list_troubles(observer: int) -> list[tuple[SiteStanding, list[tuple[str, str]]]]:
    """Return the names and ids of the sites with which something is wrong, by what it is, the gravest first."""
    found: dict[str, list[tuple[str, str]]] = {one.value: [] for one in _TROUBLES}
    for standing, name, public_id in _select_sites(observer, list(found)):
        found[standing].append((name, public_id))
    return [(SiteStanding(standing), sites) for standing, sites in found.items() if sites]
