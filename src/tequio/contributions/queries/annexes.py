"""What a final text tells of the public: the comments that it carries at its end, and those that it came from."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from django.db.models import Count, Q, QuerySet

from tequio.contributions.models import Contribution, ContributionQuerySet, Point, Thread
from tequio.contributions.queries.speaking import contributions_with_details, thread_about
from tequio.contributions.vocab import Origin, Purpose, State
from tequio.kit.cache import is_empty
from tequio.kit.prepared import prepared
from tequio.record import queries as record


@dataclass(frozen=True)
class Annex:
    """The first comments that a form carries, how many it has in all, and the review whose matrix has every one."""

    rows: list[Contribution]
    total: int
    review: Thread | None

    @property
    def is_cut(self) -> bool:
        return len(self.rows) < self.total


def select_annex(name: str) -> ContributionQuerySet:
    """Return what a thing's form carries at its end: its public review and what its document brought, oldest first."""
    carried = Q(thread__purpose=Purpose.REVIEW) | Q(origin=Origin.DOCUMENT)
    found = contributions_with_details().without_error_reports().filter(carried, thread__thing=name)
    return found.order_by("submitted_at", "pk")


def annex_of(name: str) -> list[Contribution]:
    """Return all of it at once."""
    return list(select_annex(name))


def begin_annex(name: str, *, most: int) -> Annex:
    """Return as much of it as a page or a paper holds."""
    found = select_annex(name)
    rows = name_parts(found[:most])
    review = next((one.thread for one in rows if one.thread.purpose == Purpose.REVIEW), None)
    if len(rows) < most:
        return Annex(rows, len(rows), review)
    return Annex(rows, found.count(), review or thread_about(name, Purpose.REVIEW))


def name_parts(found: Iterable[Contribution]) -> list[Contribution]:
    """Tell contributions their passages, and their points what they changed or became, where that is public."""
    rows = list(found)
    points = [point for one in rows for point in one.points.all()]
    names = ({one.passage for one in rows} | {point.outcome for point in points}) - {""}
    public = record.resolve(names) if names else {}
    for one in rows:
        one.public_passage = public.get(one.passage)
    for point in points:
        point.public_outcome = public.get(point.outcome)
    return rows


def contributions_behind(outcome: str) -> ContributionQuerySet:
    """Return the public contributions of which a point became something (a urn), oldest first."""
    points = Point.objects.filter(outcome=outcome).values("contribution")
    found = contributions_with_details().filter(pk__in=points, state=State.SHOWN)
    return found.filter(thread__thing__in=_count_by_thing(outcome)).order_by("submitted_at", "pk")


def count_behind(outcome: str) -> int:
    """Count them; one query where there is none."""
    return sum(_count_by_thing(outcome).values())


def _count_by_thing(outcome: str) -> dict[str, int]:
    counts = {} if is_empty("contributions") else dict(_select_behind(outcome))
    public = record.resolve(counts) if counts else {}
    return {thing: count for thing, count in counts.items() if thing in public}


@prepared
def _select_behind(outcome: str) -> QuerySet[Point, tuple[str, int]]:
    found = Point.objects.filter(outcome=outcome, contribution__state=State.SHOWN).order_by()
    return found.values_list("contribution__thread__thing").annotate(count=Count("contribution", distinct=True))
