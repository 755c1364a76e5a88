"""One more side of a thing, told on its page in a line that leads to a page of its own."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Model, QuerySet

from tequio.kit.month import end_of


@dataclass(frozen=True)
class Aspect:
    """A card "title: sentence" of a plan's or a commitment's page; `is_urgent` where somebody waits.

    A plan's page folds those that are neither urgent nor `is_unfolded`.
    """

    title: Any
    sentence: Any
    url: str
    is_urgent: bool = False
    is_unfolded: bool = False


@dataclass(frozen=True)
class Invitation:
    """Something in which anybody can take part today: `what` it is, in a word or two, and its last day, if any."""

    what: Any
    title: str
    url: str
    closes_on: date | None
    subject: str = ""  # its urn, by which the electoral guard is asked; without one it is not shown during a period
    place: Any = None
    verb: Any = ""  # what one does there: "Answer"
    takes: Any = ""  # "About 5 minutes, no account"
    is_full: bool = False
    is_guarded: bool = True  # False where it only informs, as the call to a session does: no period holds it
    # In the agenda: the day on which it takes place or opens, and its `paper.ical.Meeting`, if people meet.
    on: date | None = None
    precision: str = "day"
    hours: str = ""
    where: str = ""
    meeting: Any = None
    until: date | None = None  # where the electoral guard takes it to last beyond that day

    def meets(self, period: Any, today: date) -> bool:
        """Tell whether an electoral period may bear on it: it is in force, or will be on one of its days."""
        last = self.until or (end_of(self.on, self.precision) if self.on else today)
        is_within = period.starts_on <= last and max(self.on or today, today) <= period.ends_on
        return self.is_guarded and (period.covers(today) or is_within)


@dataclass(frozen=True)
class Outcome:
    """What came of something in which people took part, and the words of the link to all of it."""

    what: Any
    title: str
    url: str
    on: date
    place: Any
    text: str
    verb: Any
    precision: str = "day"


MOST_OF_A_KIND = 50


def take_first[M: Model](rows: QuerySet[M], place: Any, *order: Any, field: str = "jurisdiction") -> QuerySet[M]:
    """Return the first rows of a place, each with it at hand; without a place, those of the whole site."""
    return (rows.filter(**{field: place}) if place else rows).select_related(field).order_by(*order)[:MOST_OF_A_KIND]
