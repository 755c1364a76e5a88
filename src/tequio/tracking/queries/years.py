"""An institution with those before and after it, year by year."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import MAXYEAR, date, datetime

from tequio.people.models import Institution
from tequio.people.queries import predecessors_of
from tequio.tracking.queries.word import Tally, words_of


@dataclass(kw_only=True)
class Year(Tally):
    """The steps of one institution that fell due in one year, or have no date."""

    year: int | None
    institution: Institution


def count_years(institution: Institution, *, at: datetime) -> list[Year]:
    """Count the steps of a line of institutions; nothing of one that has neither predecessor nor successor."""
    others = predecessors_of(institution)
    if institution.ended_on:
        others.update(institution.successors.values_list("pk", flat=True))
    if not others:
        return []
    line = Institution.objects.listed().select_related("jurisdiction").in_bulk({institution.pk, *others})
    years: dict[tuple[int | None, int], Year] = {}
    for key, word in words_of(line.values(), at=at).items():
        for which in ("steps", "arrears"):
            for step in getattr(word, which):
                year = step.ends_on.year if step.ends_on else None
                getattr(years.setdefault((year, key), Year(year=year, institution=line[key])), which).append(step)
    return sorted(
        years.values(),
        key=lambda one: (one.year or MAXYEAR, one.institution.ended_on or date.max, one.institution.name),
    )
