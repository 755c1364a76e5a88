"""Who says that it replicates or complements which commitment (R154)."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass

from django.db.models import Count, QuerySet

from tequio.kit.words import split_words
from tequio.observatory.country.vocab import RELATIONS
from tequio.observatory.models import ObservedCommitment, ObservedTie
from tequio.observatory.queries import counted_commitments
from tequio.people.vocab import Level

_PUBLIC_ID = re.compile(r"/(?:compromisos|commitments)/([0-9a-z]{10})\b", re.IGNORECASE)
_Clue = tuple[str, str]


@dataclass(frozen=True)
class Tied:
    """A tie with the commitment that it means, if that is known here, and `by` what: urn, address or name."""

    tie: ObservedTie
    target: ObservedCommitment | None
    by: str

    @property
    def target_title(self) -> str:
        return self.target.title if self.target else self.tie.target_name


def counted_ties() -> QuerySet[ObservedTie]:
    """Return the ties that observatories show."""
    return ObservedTie.objects.filter(place__is_counted=True, relation__in=list(RELATIONS))


def count_ties(observer: int) -> dict[str, int]:
    """Count the practices of each relation."""
    found = counted_ties().filter(place__jurisdiction=observer).values_list("relation").annotate(Count("pk"))
    return dict.fromkeys(RELATIONS, 0) | dict(found)


def _list_clues(tie: ObservedTie) -> list[_Clue]:
    """Return what may tell a tie's commitment, the surest first."""
    named = _PUBLIC_ID.search(tie.target_url)
    clues = [("urn", tie.target_key), ("address", tie.target_url.rstrip("/"))]
    clues += [("address", named[1].lower() if named else ""), ("name", " ".join(split_words(tie.target_name)))]
    return [one for one in clues if one[1]]


def _follow_clues(among: QuerySet[ObservedCommitment], wanted: set[_Clue]) -> dict[_Clue, int]:
    """Return the commitment that each clue means, if only one; a site's goes before a workbook's.

    By name only a national one is meant: a practice names no other, and many places use the same title.
    """
    found: dict[_Clue, dict[bool, list[int]]] = defaultdict(lambda: defaultdict(list))
    rows = among.values_list("pk", "key", "url", "title", "place__level", "place__is_abroad", "place__site")
    for pk, key, url, title, level, is_abroad, site in rows.iterator() if wanted else ():
        clues = {("address", url.rstrip("/"))}
        if site:
            clues |= {("urn", key), ("address", key.rpartition(":")[2].lower())}
        if level == Level.COUNTRY and not is_abroad:
            clues.add(("name", " ".join(split_words(title))))
        for clue in clues & wanted:
            found[clue][bool(site)].append(pk)
    return {clue: keys[0] for clue, both in found.items() if len(keys := both[True] or both[False]) == 1}


def resolve_ties(observer: int, target: str = "") -> Sequence[Tied]:
    """Return the ties of an observatory, or those to the commitment of one public id."""
    ties = counted_ties().filter(place__jurisdiction=observer).select_related("place__site").order_by("pk")
    clues = {one: _list_clues(one) for one in ties}
    among = counted_commitments().filter(jurisdiction=observer)
    if target:  # most commitments are named by nobody, and then no other is read
        own = _follow_clues(among.filter(public_id=target), set().union(*clues.values()))
        clues = {tie: said for tie, said in clues.items() if own.keys() & said}
    meant = _follow_clues(among, set().union(*clues.values()))
    known, found = among.select_related("place", "jurisdiction").in_bulk(set(meant.values())), []
    for tie, said in clues.items():
        clue = next((one for one in said if one in meant), None)
        found.append(Tied(tie, known.get(meant[clue]), clue[0]) if clue else Tied(tie, None, ""))
    return [one for one in found if not target or (one.target and one.target.public_id == target)]
