"""Who was heard: what people may say of themselves, its counts, and their balance against a population."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from datetime import date
from fractions import Fraction
from typing import Any, TypedDict

from django import forms
from django.db.models import Count, QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.kit.bounds import Bounds, bound_count, bound_shares
from tequio.kit.share import whole_percent
from tequio.kit.suppression import LEAST, hide_small
from tequio.kit.text import fold, tidy
from tequio.people.models import Jurisdiction, Population
from tequio.people.vocab import ELSEWHERE, PROFILE, PriorityGroup, Sector, Sex, Trait

_MANY = 3  # per cent of a population


class Heard(TypedDict):
    """How many people there were, and how many said each thing: {trait: {code: people}}. Not for the public."""

    total: int
    counts: dict[str, dict[str, int]]


@dataclass(frozen=True)
class Share:
    """One line of a balance. `count` and `percent` are None where they are not told; `expected` where unknown.

    The share of a rounded count has `bounds`, and a `percent` only where they leave no doubt.
    """

    code: str
    label: str
    count: int | None
    percent: int | None
    expected: int | None
    bounds: Bounds | None = None
    people: Bounds | None = None  # what a rounded count stands for


@dataclass(frozen=True)
class Side:
    """The balance by one trait. `unsaid` is None where it is not told.

    What is counted apart has a whole of its own, the people who were `asked`, and may be rounded where the rest is not.
    """

    trait: str
    title: str
    shares: list[Share]
    unsaid: int | None
    asked: int = 0
    is_rounded: bool = False
    unsaid_people: Bounds | None = None

    @property
    def is_compared(self) -> bool:
        return any(one.expected is not None for one in self.shares)

    @property
    def lines(self) -> list[Share]:
        """What a table shows: whoever was heard, and whoever is missed because they are many."""
        return [one for one in self.shares if one.count or (one.expected or 0) >= _MANY]

    @property
    def withheld(self) -> list[str]:
        """The names of the rest whose count is not told."""
        return [one.label for one in self.shares if one.count is None and (one.expected or 0) < _MANY]

    @property
    def withheld_people(self) -> Bounds | None:
        """How many each of those can be, where that is known."""
        return next((one.people for one in self.shares if one.count is None), None)

    @property
    def absent(self) -> list[str]:
        """The names of the rest that nobody said."""
        return [one.label for one in self.shares if one.count == 0 and (one.expected or 0) < _MANY]


@dataclass(frozen=True)
class Balance:
    """Who was heard, as everybody may read it. Of too few people it has no sides."""

    total: int
    sides: list[Side]
    population: Population | None
    least: int
    is_rounded: bool
    crowd: Bounds | None = None  # all who took part, where the newest are not in the `total` yet

    @property
    def has_rounded(self) -> bool:
        return any(one.is_rounded for one in self.sides)


def describe_heard(balances: Mapping[str, Balance | None]) -> dict[str, Any]:
    """Return for programs what pages tell of some crowds, given by who they are (`web/api/heard.py`)."""
    crowds = [
        {
            "source": source,
            "counted": one.total,
            "people_low": one.crowd.low if one.crowd else one.total,
            "people_high": one.crowd.high if one.crowd else one.total,
            "population": one.population.urn if one.population else None,
            "sides": [_describe_side(side, one.least) for side in one.sides],
        }
        for source, one in balances.items()
        if one and one.sides
    ]
    return {"crowds": crowds}


def _describe_side(side: Side, least: int) -> dict[str, Any]:
    return {
        "trait": side.trait,
        "rounded_to": least if side.is_rounded else 1,
        "may_overlap": bool(side.asked) or side.trait == Trait.GROUPS,
        "asked": side.asked or None,
        "unsaid": side.unsaid,
        "shares": side.shares,
    }


def profile_fields(place: Jurisdiction) -> dict[str, forms.Field]:
    """Return the optional fields in which a person tells of themselves."""
    unsaid = [("", _("I prefer not to say"))]
    towns = sorted(
        {name for one in place.populations.all() for name in one.counts.get(Trait.MUNICIPALITY, ())}, key=fold
    )
    sexes = [one for one in Sex.choices if one[0] != Sex.UNSAID]
    fields: dict[str, forms.Field] = {
        "sector": forms.ChoiceField(label=Trait.SECTOR.label, choices=[*unsaid, *Sector.choices], required=False),
        "sex": forms.ChoiceField(label=Trait.SEX.label, choices=unsaid + sexes, required=False),
    }
    if towns:
        choices = [*unsaid, *((name, name) for name in towns), (ELSEWHERE, _("Another municipality"))]
        fields["municipality"] = forms.ChoiceField(label=Trait.MUNICIPALITY.label, choices=choices, required=False)
    return fields


def read_profile(said: Mapping[str, Any]) -> dict[str, str]:
    """Return the columns of a `Profile` from what its fields hold; what is no known word counts as not said."""
    return {
        "sector": said["sector"] if said.get("sector") in Sector.values else "",
        "sex": said["sex"] if said.get("sex") in (Sex.WOMEN, Sex.MEN, Sex.OTHER) else "",
        "municipality": tidy(said.get("municipality") or "")[:120],
    }


def count_heard(rows: QuerySet[Any]) -> Heard:
    """Count rows that inherit `Profile`, in one query."""
    total, counts = 0, {trait: Counter[str]() for trait in Trait.values}
    for row in rows.order_by().values(*PROFILE).annotate(people=Count("pk")).iterator():
        total += row["people"]
        for trait in filter(row.get, PROFILE):
            counts[trait][row[trait]] += row["people"]
    return {"total": total, "counts": {trait: dict(counted) for trait, counted in counts.items()}}


def add_heard(*parts: Heard) -> Heard:
    """Return the counts of several crowds together."""
    counts = {trait: Counter[str]() for trait in Trait.values}
    for part in parts:
        for trait, counted in part["counts"].items():
            counts[trait].update(counted)
    return {"total": sum(one["total"] for one in parts), "counts": {key: dict(one) for key, one in counts.items()}}


def balance_of(
    heard: Heard,
    place: Jurisdiction,
    population: Population | None = None,
    *,
    least: int = LEAST,
    tell: Callable[[str, int], int | None] | None = None,
    on: date | None = None,
) -> Balance:
    """Hold who was heard against a population (the place's first, unless one is given), without small counts.

    `tell` rounds each count, given its name, where the crowd is read again as it grows (`round_count`). Sectors are
    called as they were `on` a day.
    """
    population = population or place.populations.first()
    traits = Trait if heard["total"] >= least else ()
    sides = [_weigh_side(trait, heard, population, least, tell) for trait in traits if heard["counts"].get(trait)]
    for number, side in enumerate(sides):
        if side.trait == Trait.SECTOR:
            sides[number] = replace(
                side, shares=[replace(one, label=place.name_sector(one.code, on)) for one in side.shares]
            )
    return Balance(heard["total"], sides, population, least, tell is not None)


def _weigh_side(
    trait: Trait, heard: Heard, population: Population | None, least: int, tell: Callable[[str, int], int | None] | None
) -> Side:
    counts, total = heard["counts"][trait], heard["total"]
    census = population.counts.get(trait, {}) if population else {}
    labels = label_codes(trait, census)
    if trait == Trait.GROUPS:
        shares = weigh_overlapping(trait, labels, counts, total, population, least, tell)
        return Side(trait.value, str(trait.label), shares, None, is_rounded=tell is not None)
    known = Counter(dict.fromkeys(labels, 0))
    for code, count in counts.items():
        known[code if code in labels else ELSEWHERE if trait == Trait.MUNICIPALITY else ""] += count
    known[""] += total - known.total()
    told = {code: tell(f"{trait}/{code}", count) for code, count in known.items()} if tell else hide_small(known, least)
    unsaid = told.pop("")
    left_out = bound_count(unsaid, least) if tell and unsaid else bound_count(unsaid or 0)
    whole = Bounds(total - left_out.high, total - left_out.low)
    parts = bound_shares([told[code] for code in labels], whole, least if tell else 1)
    shares = _list_shares(trait, labels, told, parts, population, is_rounded=tell is not None)
    side = Side(trait.value, str(trait.label), shares, unsaid)
    if not tell:
        return side
    shares = [replace(one, people=bound_count(one.count, least, total=total)) for one in shares]
    return replace(side, shares=shares, is_rounded=True, unsaid_people=bound_count(unsaid, least, total=total))


def weigh_overlapping(
    trait: str,
    labels: Mapping[str, Any],
    counts: Mapping[str, int],
    total: int,
    population: Population | None,
    least: int,
    tell: Callable[[str, int], int | None] | None,
) -> list[Share]:
    """Return the shares of options of which one person may choose several: each is a whole, with whoever did not."""
    told: dict[str, int | None] = {}
    for code in labels:
        exact = counts.get(code, 0)
        count = tell(f"{trait}/{code}", exact) if tell else hide_small({code: exact, "": total - exact}, least)[code]
        # "Nobody" would mark the options that have few, and "everybody" tells it of each.
        told[code] = count if count and count < total else None
    parts = bound_shares(list(told.values()), bound_count(total), least if tell else 1, may_overlap=True)
    shares = _list_shares(trait, labels, told, parts, population, is_rounded=tell is not None)
    return [
        replace(one, people=bound_count(one.count, least, total=total)) if tell and one.count else one for one in shares
    ]


def _list_shares(
    trait: str,
    labels: Mapping[str, Any],
    told: Mapping[str, int | None],
    parts: list[Bounds | None],
    population: Population | None,
    *,
    is_rounded: bool,
) -> list[Share]:
    census = population.counts.get(trait, {}) if population else {}
    return [
        Share(
            code,
            str(label),
            told[code],
            part.percent if part else None,
            whole_percent(Fraction(census[code], population.total)) if population and code in census else None,
            part if is_rounded else None,
        )
        for (code, label), part in zip(labels.items(), parts, strict=True)
    ]


def label_codes(trait: str, census: Mapping[str, int]) -> dict[str, str]:
    """Return all that may be said of a trait, whether somebody did or not: a list of what was said would betray it."""
    if trait == Trait.MUNICIPALITY:
        largest_first = sorted(census, key=lambda name: (-census[name], name))
        return {name: name for name in largest_first} | {ELSEWHERE: str(_("Another municipality"))}
    words: Any = {Trait.SECTOR.value: Sector, Trait.SEX.value: Sex, Trait.GROUPS.value: PriorityGroup}[trait]
    return {code: str(label) for code, label in words.choices if code != Sex.UNSAID}
