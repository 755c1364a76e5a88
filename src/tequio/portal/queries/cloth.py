"""The cloth of the front page: some places, each with its most delayed commitments, and the sums of all.

The tally says which and in what order; what is told of each commitment is its verdict of this moment.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from functools import cached_property

from django.db.models import Count, Q, QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.kit.prepared import prepared
from tequio.kit.text import fold
from tequio.people.models import Jurisdiction
from tequio.plans.models import Commitment
from tequio.portal import states
from tequio.portal.models import CommitmentTally, PlaceTally, StateTally
from tequio.portal.queries.joined import find_joined
from tequio.tracking import queries as tracking
from tequio.web.templatetags.tequio import format_delay

# A page holds so many places, and they share so many commitments: it costs the same however many there are.
ROWS, STRIPS = 6, 18
# What a list needs of a commitment, its plan and its place.
_OWN = ("public_id", "title", "start", "end", "precision", "state", "amended", "plan__name", "plan__state")
_OF_PLACE = ("slug", "name", "level", "parent", "time_zone", "unused_parts")


@dataclass(frozen=True)
class Sums:
    """How many places there are, their commitments, and how many of those are kept, or late."""

    places: int = 0
    commitments: int = 0
    kept: int = 0
    late: int = 0
    unreported: int = 0  # a part of `late`
    amended: int = 0  # those whose headline has a caveat
    unknown: int = 0  # of past plans, of which no report says whether they were kept

    @property
    def unknown_in_words(self) -> str:
        said = ngettext(
            "Of %(n)s, in a past plan, this site has no report of whether it was completed.",
            "Of %(n)s, in past plans, this site has no report of whether they were completed.",
            self.unknown,
        )
        return said % {"n": f"{self.unknown:,}"} if self.unknown else ""

    @property
    def amended_in_words(self) -> str:
        return tracking.format_amended(self.amended)

    @property
    def reported_late(self) -> int:
        return self.late - self.unreported

    @property
    def unreported_in_words(self) -> str:
        return tracking.format_unreported_commitments(self.unreported, is_more=self.reported_late > 0)

    @property
    def dye(self) -> str:
        """How late they are, as the map shows it."""
        if not self.late:
            return "not-known" if self.unknown else "none-late" if self.commitments else "bare"
        return "most-late" if 2 * self.late >= self.commitments else "some-late"

    @cached_property
    def in_words(self) -> str:
        if not self.commitments:
            return _("nothing published")
        if self.unknown and not self.late:
            return _("no delay is on record; %(n)s of %(all)s with no report") % {
                "n": f"{self.unknown:,}",
                "all": f"{self.commitments:,}",
            }
        counts = {"late": f"{self.reported_late or self.late:,}", "all": f"{self.commitments:,}"}
        if self.unreported and not self.reported_late:
            said = _("In %(late)s of %(all)s, a milestone is past its date with no report")
            return said % counts
        said = ngettext("%(late)s of %(all)s is overdue", "%(late)s of %(all)s are overdue", self.reported_late)
        return "; ".join(filter(None, [said % counts, self.unreported_in_words]))


@dataclass(frozen=True)
class Strip:
    """A commitment in a list of all places."""

    verdict: tracking.Verdict

    @cached_property
    def days(self) -> int:
        """How late it is: as its most overdue step or, where no open step has a date, since its own end.

        One that counts as done is not late, though a step that nobody owes any more may be.
        """
        return self.verdict.delay

    @property
    def due_on(self) -> date:
        """The last day on which it was in time, if it is late."""
        return self.verdict.on - timedelta(days=self.days)

    @property
    def delay(self) -> str:
        """Its days in words; `verdict.delay_in_words` says whose they are."""
        return format_delay(self.days, self.verdict.is_delay_unreported)


@dataclass(frozen=True)
class Band:
    """A place's row of the cloth; `within` names its state, if it is a municipality."""

    place: Jurisdiction
    within: str
    sums: Sums
    strips: Sequence[Strip]
    joined: int  # in how many commitments of other places it takes part
    score: tracking.Score | None = None

    @property
    def more(self) -> int:
        return self.sums.commitments - len(self.strips)


def add_up(counted: Iterable[StateTally], state: str = "") -> Sums:
    """Return the sums of the whole site, or of one state."""
    rows = [
        (one.places, one.commitments, one.kept, one.late, one.unreported, one.amended, one.unknown)
        for one in counted
        if state in ("", one.state)
    ]
    return Sums(*map(sum, zip(*rows, strict=True)))


def sum_states(counted: Sequence[StateTally]) -> dict[str, Sums]:
    """Return the sums of each state that has a place, by its key, in the order of their names."""
    keys = sorted(
        {one.state for one in counted}, key=lambda key: (key == states.ELSEWHERE, fold(states.name_state(key)))
    )
    return {key: add_up(counted, key) for key in keys}


def find_day(counted: Iterable[StateTally]) -> date | None:
    """Return the day on which the sums hold; around midnight, the one that has begun somewhere."""
    return max((one.counted_on for one in counted), default=None)


def keep_late(counted: Iterable[StateTally], days: int = 1, column: str = "due_on") -> Q:
    """Keep the tallied commitments that are at least so many days late, each on the day of its place."""
    zones: dict[date, set[str]] = defaultdict(set)
    for one in counted:
        zones[one.counted_on - timedelta(days=days)].add(one.time_zone)
    found = Q((f"{column}__lte", max(zones, default=date.min)))
    for last in sorted(zones)[:-1]:  # where midnight is still to come
        found &= ~Q((f"{column}__gt", last), time_zone__in=sorted(zones[last]))
    return found


def find_places(*, state: str = "", name: str = "") -> QuerySet[PlaceTally]:
    """Return the places of a state, or those with some words in their name; the most delayed first."""
    found = PlaceTally.objects.filter(*(Q(words__contains=word) for word in fold(name).split()))
    return found.filter(state=state) if state else found


def find_only_place() -> str | None:
    """Return the slug of the one place that has published something or, before any has, of the site's only one."""
    slugs = PlaceTally.objects.values_list("jurisdiction__slug", flat=True)[:2]
    found = list(slugs or Jurisdiction.objects.values_list("slug", flat=True)[:2])
    return found[0] if len(found) == 1 else None


def judge_commitments(keys: Collection[int], *, at: datetime) -> dict[int, Strip]:
    """Read some commitments as they stand now; what is not public any more is left out."""
    verdicts = tracking.verdicts_of(filter(tracking.is_public, _select_commitments(list(keys))), at=at)
    return {key: Strip(verdict) for key, verdict in verdicts.items()}


@prepared
def _select_commitments(keys: list[int]) -> QuerySet[Commitment]:
    found = Commitment.objects.filter(pk__in=keys).select_related("plan__jurisdiction").order_by()
    return found.only(*_OWN, "plan__reported_until", *(f"plan__jurisdiction__{name}" for name in _OF_PLACE))


@prepared
def _select_places(keys: list[int]) -> QuerySet[Jurisdiction]:
    return Jurisdiction.objects.filter(pk__in=keys).only("public_id", *_OF_PLACE).order_by()


def weave(places: Iterable[PlaceTally], counted: Sequence[StateTally], *, at: datetime) -> list[Band]:
    """Return a page of places as rows of the cloth, in a fixed number of queries."""
    rows = list(places)
    named = {one.pk: one for one in _select_places([row.pk for row in rows])}
    shown = _share_strips(rows)
    strips = judge_commitments([key for keys in shown.values() for key in keys], at=at)
    late = CommitmentTally.objects.filter(keep_late(counted), jurisdiction__in=list(named))
    unreported = Count("pk", filter=~keep_late(counted, column="reported_due_on"))
    counts = {key: both for key, *both in late.values_list("jurisdiction").annotate(Count("pk"), unreported=unreported)}
    joined = find_joined(list(named))
    return [
        Band(
            place=named[row.pk],
            within=states.name_within(named[row.pk], row.state),
            sums=replace(Sums(1, row.commitments, row.kept, *counts.get(row.pk, ())), amended=row.amended),
            strips=[strips[key] for key in shown[row.pk] if key in strips],
            joined=len({one.commitment_id for one in joined[row.pk]}),
            score=_score_place(row, *counts.get(row.pk, (0, 0)), on=named[row.pk].day_of(at)),
        )
        for row in rows
    ]


def _score_place(row: PlaceTally, late: int, unreported: int, *, on: date) -> tracking.Score:
    """Return what the page of a place counts by judging each of its commitments."""
    counts = {name: getattr(row, name) for name in ("kept", "amended", *PlaceTally.SUMMED)}
    return tracking.Score(row.commitments, late=late, unreported=unreported, until=row.reported_until, on=on, **counts)


def _share_strips(rows: Sequence[PlaceTally]) -> dict[int, list[int]]:
    """Give every place the same number of strips, or all that it has: as many as the page holds."""
    most = max(one for one in range(STRIPS + 1) if sum(len(row.first[:one]) for row in rows) <= STRIPS)
    return {row.pk: row.first[:most] for row in rows}
