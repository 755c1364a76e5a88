"""Searching the catalogue. Each process keeps an index, and compares it with the tables after every public fact."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from sys import intern
from threading import Lock
from typing import Any

from django.db.models import F
from django.db.models.functions import Coalesce

from tequio.catalogue.finding.queries.index import Entry, Index, Words
from tequio.catalogue.finding.queries.lists import NAMED
from tequio.catalogue.finding.vocab import BEST, INSTITUTION, NEWEST, NO, PLACE, YES
from tequio.catalogue.models import Column, Dataset
from tequio.catalogue.queries.datasets import published_datasets
from tequio.catalogue.vocab import INCLUDING, MAP_ROLES, State
from tequio.files.vocab import OPEN_LICENCES
from tequio.kit import words
from tequio.kit.clock import find_day
from tequio.record import queries as record

# Past so many datasets whose words changed, those of all are read: a query takes only so many keys.
_FEW = 500
# The key of a dataset, its revision and its version: while they stay, so do its words.
Stamp = tuple[int, int, int | None]
# What is read of every dataset; its stamp comes first.
_READ = ("pk", "revision", "current", "body", "place", "zone", "theme", "by_sex", "frequency", "licence", "due_on")


@dataclass
class _Kept:
    index: Index = field(default_factory=lambda: Index([]))
    mark: str | None = None
    # Of each time zone, the day on which it was judged what is overdue.
    days: Mapping[str, date] = field(default_factory=dict)
    words: Mapping[Stamp, Words] = field(default_factory=dict)


_kept = _Kept()
_lock = Lock()


def forget_index() -> None:
    """Let the next search read everything again."""
    global _kept
    _kept = _Kept()


def provide_index(at: datetime) -> Index:
    """Return the index as the tables stand: one query, unless a fact was stated or a day ended since the last time."""
    global _kept
    mark = record.newest_entries()  # before the tables: a fact that commits in between is noticed the next time
    with _lock:
        if mark != _kept.mark or _kept.days != _find_days(_kept.days, at):
            _kept = _renew_index(_kept, mark, at)
        return _kept.index


@dataclass(frozen=True)
class Hits:
    """What a search found, for a Paginator: only the datasets of a page are read. `sets` follow each other."""

    index: Index
    sets: Sequence[int]
    order: str

    def __len__(self) -> int:
        return sum(one.bit_count() for one in self.sets)

    def __getitem__(self, stretch: Any) -> Any:
        start, stop, _step = stretch.indices(len(self))
        keys: list[int] = []
        for one in self.sets:
            keys += self.index.list_keys(one, self.order, start, stop)
            start, stop = max(0, start - one.bit_count()), max(0, stop - one.bit_count())
        found = published_datasets().select_related(*NAMED).in_bulk(keys)
        return [found[key] for key in keys if key in found]


@dataclass(frozen=True)
class Search:
    """Words, and the values chosen in some facets, among the datasets of some places."""

    index: Index
    places: Collection[str]
    asked: words.Asked
    chosen: Mapping[str, Collection[str]]

    def find_hits(self, order: str) -> Hits:
        """Return what is found. The best match has the words in its title; among equals, the newest is first."""
        found = self._narrow(self._match())
        if order != BEST:
            return Hits(self.index, [found], order)
        titled = found & self.index.titles.match(self.asked)
        return Hits(self.index, [titled, found ^ titled], NEWEST)

    def count_values(self, facets: Iterable[str]) -> dict[str, dict[str, int]]:
        """Count what each value of some facets would find, with all that is chosen in the others."""
        matched, counts = self._match(), {}
        for facet in facets:
            found, values = self._narrow(matched, but=facet), self.index.facets.get(facet, {})
            counts[facet] = {value: count for value, held in values.items() if (count := (found & held).bit_count())}
        return counts

    def count_all(self, facet: str = PLACE, values: Collection[str] = ()) -> int:
        """Count the datasets of these places, whatever is asked; only those with some values, if any are given."""
        return (self.index.select(PLACE, self.places) & self.index.select(facet, values or self.places)).bit_count()

    def _match(self) -> int:
        return self.index.select(PLACE, self.places) & self.index.texts.match(self.asked)

    def _narrow(self, found: int, but: str = "") -> int:
        for facet, values in self.chosen.items():
            if values and facet != but:
                found &= self.index.select(facet, values)
        return found


def _find_days(zones: Iterable[str], at: datetime) -> dict[str, date]:
    return {zone: find_day(at, zone) for zone in zones}


def _renew_index(before: _Kept, mark: str, at: datetime) -> _Kept:
    """Read the facets of all datasets, and the words of those that changed; keep the index if all is as it was."""
    found = published_datasets().order_by("-updated_at", "-pk")
    body = Coalesce("institution__merged_into__public_id", "institution__public_id")
    found = found.annotate(body=body, place=F("jurisdiction__slug"), zone=F("jurisdiction__time_zone"))
    rows: list[Any] = list(found.values_list(*_READ, *INCLUDING, named=True))
    days, mapped = _find_days({row.zone for row in rows}, at), _find_mapped()
    read = _read_words([row.pk for row in rows if row[:3] not in before.words])
    known = {row[:3]: said for row in rows if (said := before.words.get(row[:3]) or read.get(row.pk))}
    alike: dict[tuple[str, str], tuple[str, str]] = {}  # each pair is kept once
    entries = [
        Entry(row.pk, known[row[:3]], [alike.setdefault(one, one) for one in _tell_values(row, days, mapped)])
        for row in rows
        if row[:3] in known
    ]
    return _Kept(before.index if entries == before.index.entries else Index(entries), mark, days, known)


def _tell_values(row: Any, days: Mapping[str, date], mapped: Collection[int]) -> list[tuple[str, str]]:
    """Return what a dataset has in each facet; of groups, it may have several."""
    is_overdue = row.due_on and row.due_on < days[row.zone]
    values = {
        PLACE: row.place,
        INSTITUTION: row.body,
        "theme": row.theme,
        "by_sex": row.by_sex,
        "frequency": row.frequency,
        "open": YES if row.licence in OPEN_LICENCES else NO,
        "fresh": NO if is_overdue else YES if row.current else "",
        "map": YES if row.current in mapped else NO,
        "gender": YES if row.has_gender_focus else NO,
    }
    return [*values.items(), *(("group", one) for one in row.groups)]


def _find_mapped() -> set[int]:
    """Return the versions whose columns can be drawn on a map."""
    roles: dict[int, set[str]] = defaultdict(set)
    for version, role in Column.objects.filter(role__in=set().union(*MAP_ROLES)).values_list("version", "role"):
        roles[version].add(role)
    return {version for version, held in roles.items() if any(needed <= held for needed in MAP_ROLES)}


def _read_words(keys: Sequence[int]) -> dict[int, Words]:
    if not keys:
        return {}
    found = Dataset.objects.filter(**{"pk__in": keys} if len(keys) <= _FEW else {"state": State.PUBLISHED}).order_by()
    names: dict[int, list[str]] = defaultdict(list)
    columns = Column.objects.filter(version__in=found.values("current")).values_list("version", "name", "title")
    for version, *said in columns.iterator():
        names[version] += said
    read = found.values_list("pk", "current", "title", "keywords", "description", "territory")
    return {
        pk: _split_texts(title, [*keywords, *more, *names.get(version, ())])
        for pk, version, title, keywords, *more in read.iterator()
    }


def _split_texts(title: str, more: Iterable[str]) -> Words:
    titled = tuple(map(intern, words.split_words(title)))
    others = words.split_words(" ".join(more))[: words.MOST_WORDS]
    return Words(titled, tuple(map(intern, {*titled, *others})))
