"""Reads of registration: its terms, the list at the door, and the counts that leave it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from django.db.models import Count, Q, QuerySet

from tequio.gatherings.models import Gathering
from tequio.gatherings.queries import find_least
from tequio.gatherings.queries.hiding import find_hidden_block, pool_small
from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.registration.vocab import CODE_LENGTH, KEEP_DAYS, REMIND_HOUR, Standing
from tequio.gatherings.vocab import COUNTS, UNSORTED, State
from tequio.kit import ids, secret
from tequio.kit.actor import Actor
from tequio.kit.slot import Slot
from tequio.kit.suppression import LEAST, hide_small
from tequio.kit.text import fold
from tequio.people.models import Institution, Jurisdiction
from tequio.people.queries import Heard
from tequio.people.vocab import PROFILE, Sector, Sex

# The ways to narrow the list at the door, by their word in the address.
NARROWED = {
    "faltan": Q(standing=Standing.PLACED, has_arrived=False),
    "llegaron": Q(has_arrived=True),
    "espera": Q(standing=Standing.WAITING, has_arrived=False),
    "apoyos": ~Q(needs=""),
}

# Filled by the rooms that keep more of people. Asked just before some registrations lose their names…
erasers: Slot[[QuerySet[Registration]], None] = Slot("gatherings.erasers")
# …and just before a whole list does.
list_erasers: Slot[[Seating, datetime], None] = Slot("gatherings.list_erasers")
# What the secret of an invitation fills in, if it opens one; and who joined a list, with the secret that they brought.
invitations: Slot[[Seating, str], Mapping[str, Any] | None] = Slot("gatherings.invitations")
newcomers: Slot[[Registration, str, datetime], None] = Slot("gatherings.newcomers")
# Asked when a list is told of some news, for whoever else got word of its gathering.
heralds: Slot[[Seating, str, datetime], None] = Slot("gatherings.heralds")
# Asked when the name or the address of a registration was corrected, with the names of the columns that changed.
correctors: Slot[[Registration, Collection[str], Actor, datetime], None] = Slot("gatherings.correctors")
# Asked before the second of two registrations goes, because it is joined to the first; and what a page says before.
joiners: Slot[[Registration, Registration, Actor, datetime], None] = Slot("gatherings.joiners")
join_warnings: Slot[[Registration, Registration], str] = Slot("gatherings.join_warnings")
# Where people sit, in words, by the key of their registration.
seats: Slot[[Seating], Mapping[int, str]] = Slot("gatherings.seats")


@dataclass(frozen=True)
class Turnout:
    """Who came, counted exactly: not for the public. An empty code is "not said"."""

    total: int
    sectors: Counter[str]
    sexes: Counter[str]
    institutions: Counter[Institution]
    others: Counter[str]  # institutions that the directory lacks, as first typed; gone once names are erased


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


def count_reachable(gathering: Gathering) -> int:
    """Count who is on the list of a gathering with a mail address."""
    return Registration.objects.filter(seating__gathering=gathering).exclude(email="").count()


def find_attendees(gathering: Gathering) -> QuerySet[Registration]:
    """Return who came, also by what telephones sent after the report: for what each is owed, not for counts."""
    listed = Registration.objects.filter(seating__gathering=gathering)
    late = Q(pk__in=[one.pk for one in list_noted_late(gathering)])
    return listed.filter((NARROWED["llegaron"] & ~late) | (~NARROWED["llegaron"] & late))


def list_noted_late(gathering: Gathering) -> list[Registration]:
    """Return whose arrival a telephone noted or undid, and sent after the report."""
    listed = Registration.objects.filter(seating__gathering=gathering).exclude(name="")
    return [one for one in listed if one.was_seen != one.has_arrived] if gathering.is_reported else []


def count_joined_late(gathering: Gathering) -> int:
    """Count the doubles that were joined after the report, and that its counts hold."""
    nameless = Registration.objects.filter(seating__gathering=gathering, name="", has_arrived=True)
    return sum(not one.was_seen for one in nameless) if gathering.is_reported else 0


def find_coded(seating: Seating, codes: Collection[str]) -> dict[str, Registration]:
    """Return whose some codes are; that of a double is now of the registration to which it was joined."""
    found = seating.registrations.filter(Q(code__in=codes) | ~Q(joined_codes=""))
    return {code: one for one in found for code in (one.code, *one.joined_codes.split())}


def waiting_list(seating: Seating) -> QuerySet[Registration]:
    """Return who waits for a place, the first to ask first."""
    return seating.registrations.filter(NARROWED["espera"]).order_by("pk")


def search_list(seating: Seating, text: str = "", narrowed: str = "") -> QuerySet[Registration]:
    """Return the people whom some words name: parts of a name, a mail address, a code or what its QR says."""
    found = seating.registrations.exclude(name="").filter(NARROWED.get(narrowed, Q()))
    found = found.select_related("table", "institution__merged_into")
    if words := fold(text.rpartition("?q=")[2])[:200]:
        by_name = Q(*(("plain_name__contains", word) for word in words.split()[:8]))
        code = words.translate(ids.MISREAD)
        by_code = Q(code=code) | Q(joined_codes__contains=code) if len(code) == CODE_LENGTH else Q(pk=0)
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


def is_reminder_due(seating: Seating, at: datetime) -> bool:
    """Tell whether people are to be reminded now: once, by day, and before the day of the gathering."""
    gathering = seating.gathering
    here = at.astimezone(ZoneInfo(gathering.jurisdiction.time_zone))
    is_near = 0 < (gathering.on - here.date()).days <= seating.remind_days and here.hour >= REMIND_HOUR
    return is_near and gathering.state == State.ANNOUNCED and seating.reminded_of != gathering.on


def find_unreminded(at: datetime) -> list[Seating]:
    """Return the registrations whose reminder is due."""
    coming = Seating.objects.filter(gathering__on__gte=at.date()).select_related("gathering__jurisdiction")
    return [one for one in coming if is_reminder_due(one, at)]


def find_seats(seating: Seating) -> dict[int, str]:
    """Return where a room above has seated people, by the key of their registration."""
    return {key: words for answer in seats.ask(seating) for key, words in answer.items()}


def count_attendance(gathering: Gathering) -> Turnout:
    """Count who came through the door by sector, sex and institution, in two queries."""
    rows = _group_arrivals(gathering, "sector", "sex", "institution", "other_institution")
    named = {row["institution"] for row in rows} - {None}
    known = (
        Institution.objects.with_unlisted().select_related("jurisdiction", "merged_into__jurisdiction").in_bulk(named)
    )
    told = Turnout(sum(row["people"] for row in rows), Counter(), Counter(), Counter(), Counter())
    spellings: dict[str, str] = {}
    for row in rows:
        told.sectors[row["sector"]] += row["people"]
        told.sexes[row["sex"]] += row["people"]
        if row["institution"]:
            told.institutions[known[row["institution"]].current] += row["people"]
        elif typed := row["other_institution"]:
            told.others[spellings.setdefault(fold(typed), typed)] += row["people"]
    return told


def count_arrivals(gathering: Gathering) -> dict[int | None, Heard]:
    """Count who came through the door, table by table, in one query."""
    crowds: dict[int | None, Heard] = {}
    for row in _group_arrivals(gathering, "table", *PROFILE):
        crowd = crowds.setdefault(row["table"], {"total": 0, "counts": {trait: {} for trait in PROFILE}})
        crowd["total"] += row["people"]
        for trait, counted in crowd["counts"].items():
            if code := row[trait]:
                counted[code] = counted.get(code, 0) + row["people"]
    return crowds


def count_for_report(gathering: Gathering) -> dict[str, dict[str, int]]:
    """Return who arrived by sector and sex, as a report may publish it."""
    rows = _group_arrivals(gathering, "sector", "sex")
    cells = {(row["sector"], row["sex"] or Sex.UNSAID.value): row["people"] for row in rows}
    return fold_small(cells, find_least(gathering.jurisdiction)) if cells else {}


def fold_small(cells: dict[tuple[str, str], int], least: int = LEAST) -> dict[str, dict[str, int]]:
    """Count everybody by sector and sex, but under "unsorted" or "not said" where a count would betray a few.

    What the balance of the same people hides is folded too, so that neither can be subtracted from the other.
    """
    sectors, sexes = Counter(dict.fromkeys([*Sector.values, ""], 0)), Counter(dict.fromkeys(COUNTS, 0))
    for (sector, sex), people in cells.items():
        sectors[sector] += people
        sexes[sex] += people
    if sectors.total() < least:
        return {}
    unsaid = Sex.UNSAID.value
    no_sector = pool_small(sectors, begun=["", *_list_hidden(sectors, least)], least=least)
    no_sex = pool_small(sexes, begun=[unsaid, *_list_hidden(sexes, least)], least=least)
    pooled = Counter[tuple[str, str]]()
    for (sector, sex), people in sorted(cells.items()):
        pooled[UNSORTED if sector in no_sector else sector, unsaid if sex in no_sex else sex] += people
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
