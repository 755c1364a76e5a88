"""What was promised several times and never finished. In doubt nothing is said.

A title is the set of the roots of its telling words. Titles are never compared in pairs: each is looked up whole and
without each of its words.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from tequio.kit import words
from tequio.observatory.country.vocab import OWED
from tequio.observatory.models import ObservedCommitment
from tequio.observatory.queries import counted_commitments
from tequio.observatory.vocab import Fate

FEWEST_TIMES, FEWEST_WORDS, FEWEST_SHARED = 2, 2, 3
YEARS_APART = 3  # one source may date a plan by its beginning, and another by its end
_SILENT = (words.EMPTY - {"no", "sin"}) | {"compromiso", "commitment", "crear", "creacion", "implementar"}
_YEAR = re.compile(r"(19|20)\d\d")
_UNFINISHED = frozenset({*OWED, Fate.OPEN})


def _read_roots(title: str) -> frozenset[str]:
    told = words.split_words(title)
    return frozenset(words.root(one) for one in told if one not in _SILENT and not _YEAR.fullmatch(one))


def _list_variants(roots: frozenset[str], fewest: int) -> list[frozenset[str]]:
    return [roots, *(roots - {one} for one in sorted(roots) if len(roots) > fewest)]


def count_times(rows: Iterable[Any]) -> int:
    """Count in how many plans at least some alike commitments were left undone; two sources may tell of one plan."""
    plans, years = defaultdict(set), list[int]()
    for one in sorted((one for one in rows if one.fate in OWED), key=lambda one: one.year or 0):
        plans[one.source, one.source_url].add((one.place_id, one.plan or one.year))
        if one.year and (not years or one.year >= years[-1] + YEARS_APART):
            years.append(one.year)
    return max([len(years) if len(plans) > 1 else 0, *map(len, plans.values())])


def group_repeats(observer: int) -> list[list[int]]:
    """Return the keys of the commitments of each promise that was never finished, the most repeated first."""
    rows = counted_commitments().filter(jurisdiction=observer, place__is_abroad=False).order_by("pk")
    read = rows.values_list("pk", "title", "fate", "place_id", "plan", "year", "source", "source_url", named=True)
    alike, cleared = defaultdict(list), set[int]()
    for one in read.iterator():
        if len(roots := _read_roots(one.title)) < FEWEST_WORDS:
            continue
        if one.fate in _UNFINISHED:
            alike[roots].append(one)
        else:
            cleared.update(map(hash, _list_variants(roots, FEWEST_WORDS)))
    groups: dict[frozenset[str], list[Any]] = {}
    doubted = set()
    for roots in sorted(alike, key=len):
        first = next((one for one in _list_variants(roots, FEWEST_SHARED) if one in groups), roots)
        groups.setdefault(first, []).extend(alike[roots])
        if not cleared.isdisjoint(map(hash, _list_variants(roots, FEWEST_WORDS))):
            doubted.add(first)
    found = [group for first, group in groups.items() if first not in doubted and count_times(group) >= FEWEST_TIMES]
    return [[one.pk for one in group] for group in sorted(found, key=count_times, reverse=True)]


@dataclass(frozen=True)
class Repeat:
    """One promise: its commitments, the newest first, and in how many plans at least it was left undone."""

    rows: Sequence[ObservedCommitment]
    times: int


def read_repeats(groups: Sequence[Sequence[int]]) -> list[Repeat]:
    """Return those of some groups of which it is still true."""
    rows = counted_commitments().select_related("place").defer("summary", "steps", "goals", "areas")
    known, found = rows.in_bulk([key for group in groups for key in group]), []
    for group in groups:
        left = sorted((known[key] for key in group if key in known), key=lambda one: -(one.year or 0))
        if all(one.fate in _UNFINISHED for one in left) and (times := count_times(left)) >= FEWEST_TIMES:
            found.append(Repeat(left, times))
    return found
