"""What readers said of a text, as everybody may read it."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet

from tequio.consultations.clarity.models import ClaritySurvey
from tequio.consultations.clarity.vocab import Channel, Quality, Rating
from tequio.kit.bounds import Bounds, bound_count, bound_floor, bound_shares
from tequio.kit.figures import write_amount, write_part, write_percent
from tequio.kit.suppression import round_count
from tequio.kit.urn import parse
from tequio.people.vocab import Publicity
from tequio.questionnaires.queries import with_least
from tequio.record import queries as record
from tequio.record.queries import Resolved


@dataclass(frozen=True)
class Quarter:
    """Three months: their readers, and how many of a hundred said yes to all three questions."""

    year: int
    number: int
    readers: int
    percent: int | None  # only where its bounds leave no doubt
    bounds: Bounds | None = None
    people: Bounds | None = None  # what `readers` stands for


def all_surveys() -> QuerySet[ClaritySurvey]:
    """Return every survey: each is public from its first day."""
    return with_least(ClaritySurvey.objects.select_related("jurisdiction", "institution__jurisdiction"))


def listed_surveys() -> QuerySet[ClaritySurvey]:
    """Return those that were not withdrawn."""
    return all_surveys().filter(state=Publicity.PUBLISHED)


def tell_count(survey: Any, name: str) -> int | None:
    """Return a sum of one of `all_surveys()` as it may be told: rounded, and None if it is small."""
    return round_count(survey.told.get(name, 0), survey.salt, name, survey.ruled_least)


def tell_counts(survey: Any) -> dict[str, int | None]:
    """Return the rounded sums that its page rests on, by their names; a quarter of few readers is not named."""
    names = [f"{quality}:{one}" for quality in Quality for one in Rating] + [f"channel:{one}" for one in Channel]
    names += [f"{name}:{one.year}-{one.number}" for one in list_quarters(survey) for name in ("quarter", "plain")]
    return {name: tell_count(survey, name) for name in names}


def bound_readers(survey: Any) -> Bounds:
    """Return how many answered: less than a step of them wait to be counted."""
    return bound_floor(survey.readers, survey.ruled_least)


def say_indicator(survey: Any, quality: Quality) -> str:
    """Say how many said yes to one question: their share, or else their count among the readers who are counted."""
    if (share := bound_indicator(survey, quality)) and share.if_narrow:
        return write_percent(share)
    people = bound_count(tell_count(survey, f"{quality}:{Rating.YES}"), survey.ruled_least, total=survey.readers)
    return write_part(people, survey.readers) if survey.readers else write_amount(None)


def bound_indicator(survey: Any, quality: Quality) -> Bounds | None:
    """Return what share of the readers may have said yes to one question; None if few did."""
    counts = [tell_count(survey, f"{quality}:{one}") for one in Rating]
    return bound_shares(counts, bound_count(survey.readers), survey.ruled_least)[list(Rating).index(Rating.YES)]


def tell_indicator(survey: ClaritySurvey, quality: Quality) -> int | None:
    """Return how many of a hundred readers said yes to one question, where the rounding leaves no doubt."""
    return share.percent if (share := bound_indicator(survey, quality)) else None


def list_quarters(survey: Any) -> list[Quarter]:
    """Return the quarters that had enough readers, in order."""
    found = []
    for when in sorted(name.removeprefix("quarter:") for name in survey.told if name.startswith("quarter:")):
        if readers := tell_count(survey, f"quarter:{when}"):
            year, number = map(int, when.split("-"))
            whole = bound_count(readers, survey.ruled_least, total=survey.readers)
            (share,) = bound_shares([tell_count(survey, f"plain:{when}")], whole, survey.ruled_least)
            found.append(Quarter(year, number, readers, share.percent if share else None, share, whole))
    return found


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what surveys some urns name."""
    ids = [parse(name).id for name in urns if name.startswith(record.urn("clarity-survey", ""))]
    found = all_surveys().filter(public_id__in=ids) if ids else ()
    return {
        one.urn: Resolved(one.title, one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
        for one in found
    }
