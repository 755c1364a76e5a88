"""Reads of registration: its terms, the list at the door, and the counts that leave it."""

from __future__ import annotations

from collections import Counter
from datetime import datetime
from typing import Any

from django.db.models import Count, Q, QuerySet

from tequio.gatherings.models import Gathering
from tequio.gatherings.queries import find_least
from tequio.gatherings.queries.hiding import find_hidden_block, pool_small
from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.registration.vocab import KEEP_DAYS, Standing
from tequio.gatherings.vocab import COUNTS
from tequio.kit import secret
from tequio.kit.suppression import LEAST, hide_small
from tequio.kit.text import fold
from tequio.people.models import Jurisdiction
from tequio.people.queries import Heard
from tequio.people.vocab import Sector, Sex, Trait

# What people read or type for the letters of a code (Crockford base32), and what stands between them.
_MISREAD = str.maketrans("oil", "011", "- ")
# The ways to narrow the list at the door, by their word in the address.
NARROWED = {
    "faltan": Q(standing=Standing.PLACED, has_arrived=False),
    "llegaron": Q(has_arrived=True),
    "espera": Q(standing=Standing.WAITING, has_arrived=False),
    "apoyos": ~Q(needs=""),
}


def seating_of(gathering: Gathering) -> Seating | None:
    """Return the terms of a gathering's registration as they are now, if it has one."""
    found = Seating.objects.filter(gathering=gathering).first()
    if found:
        found.gathering = gathering
    return found


def usual_keep_days(place: Jurisdiction) -> int:
    """Return how long a place last chose to keep names, or the default."""
    chosen = Seating.objects.filter(gathering__jurisdiction=place).order_by("-pk").values_list("keep_days", flat=True)
    return chosen.first() or KEEP_DAYS


def count_list(seating: Seating) -> dict[str, int]:
    """Count who has a place, who waits and who arrived: exact, so not for the public."""
    return seating.registrations.aggregate(
        placed=Count("pk", filter=Q(standing=Standing.PLACED)),
        waiting=Count("pk", filter=NARROWED["espera"]),
        arrived=Count("pk", filter=NARROWED["llegaron"]),
        needing=Count("pk", filter=NARROWED["apoyos"]),
        listed=Count("pk"),
    )


def waiting_list(seating: Seating) -> QuerySet[Registration]:
    """Return who waits for a place, the first to ask first."""
    return seating.registrations.filter(NARROWED["espera"]).order_by("pk")


def search_list(seating: Seating, text: str = "", narrowed: str = "") -> QuerySet[Registration]:
    """Return the people whom some words name: parts of a name, a mail address, a code or what its QR says."""
    found = seating.registrations.exclude(name="").filter(NARROWED.get(narrowed, Q())).select_related("table")
    if words := fold(text.rpartition("?q=")[2])[:200]:
        by_name = Q(*(("plain_name__contains", word) for word in words.split()[:8]))
        by_code = Q(code=words.translate(_MISREAD)) & ~Q(code="")
        found = found.filter(by_name | by_code | Q(email=words))
    return found.order_by("pk" if narrowed == "espera" else "plain_name", "pk")


def registration_by_token(token: str, place: Jurisdiction) -> Registration | None:
    """Return the registration that a private link opens."""
    found = Registration.objects.filter(links__token_hash=secret.hash_of(token), seating__gathering__jurisdiction=place)
    return found.exclude(name="").select_related("seating__gathering__jurisdiction", "table").first()


def find_expired(at: datetime) -> list[Seating]:
    """Return the registrations whose names have been kept long enough."""
    kept = Seating.objects.filter(erased_at=None, gathering__on__lte=at.date()).select_related(
        "gathering__jurisdiction"
    )
    return [one for one in kept if one.kept_until < one.gathering.jurisdiction.day_of(at)]


def count_arrivals(gathering: Gathering) -> dict[int | None, Heard]:
    """Count who came through the door, table by table, in one query."""
    crowds: dict[int | None, Heard] = {}
    for row in _group_arrivals(gathering, "table", *Trait.values):
        crowd = crowds.setdefault(row["table"], {"total": 0, "counts": {trait: {} for trait in Trait.values}})
        crowd["total"] += row["people"]
        for trait, counted in crowd["counts"].items():
            for code in row[trait].split() if trait == Trait.GROUPS else filter(None, [row[trait]]):
                counted[code] = counted.get(code, 0) + row["people"]
    return crowds


def count_for_report(gathering: Gathering) -> dict[str, dict[str, int]]:
    """Return who arrived by sector and sex, as a report may publish it."""
    rows = _group_arrivals(gathering, "sector", "sex")
    cells = {(row["sector"], row["sex"] or Sex.UNSAID.value): row["people"] for row in rows}
    return fold_small(cells, find_least(gathering.jurisdiction)) if cells else {}


def fold_small(cells: dict[tuple[str, str], int], least: int = LEAST) -> dict[str, dict[str, int]]:
    """Count everybody by sector and sex, but under "citizens" or "not said" where a count would betray a few.

    What the balance of the same people hides is folded too, so that neither can be subtracted from the other.
    """
    sectors, sexes = Counter(dict.fromkeys([*Sector.values, ""], 0)), Counter(dict.fromkeys(COUNTS, 0))
    for (sector, sex), people in cells.items():
        sectors[sector] += people
        sexes[sex] += people
    if sectors.total() < least:
        return {}
    citizens, unsaid = Sector.CITIZENS.value, Sex.UNSAID.value
    no_sector = pool_small(sectors, begun=["", citizens, *_list_hidden(sectors, least)], least=least)
    no_sex = pool_small(sexes, begun=[unsaid, *_list_hidden(sexes, least)], least=least)
    pooled = Counter[tuple[str, str]]()
    for (sector, sex), people in sorted(cells.items()):
        pooled[citizens if sector in no_sector else sector, unsaid if sex in no_sex else sex] += people
    rows, columns = find_hidden_block(pooled, least)
    told: dict[str, dict[str, int]] = {}
    for (sector, sex), people in pooled.items():
        line, name = told.setdefault(sector, {}), unsaid if sector in rows and sex in columns else sex
        line[name] = line.get(name, 0) + people
    return told


def _list_hidden(counts: Counter[str], least: int) -> list[str]:
    return [code for code, count in hide_small(counts, least).items() if count is None]


def _group_arrivals(gathering: Gathering, *columns: str) -> list[dict[str, Any]]:
    arrived = Registration.objects.filter(seating__gathering=gathering, has_arrived=True)
    return list(arrived.values(*columns).annotate(people=Count("pk")).order_by(*columns))
