"""What people asked of an institution: what waits on its desk and for how long, and what it was asked and answered."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db.models import F, OuterRef, Q, Subquery
from django.db.models.functions import Coalesce

from tequio.contributions import queries as contributions
from tequio.contributions.models import Answer, Contribution, Point
from tequio.contributions.vocab import Kind, Origin, State
from tequio.kit import urn
from tequio.kit.cache import unless_empty
from tequio.people.models import Institution
from tequio.plans.models import Commitment
from tequio.record import queries as record

MOST_WAITING, MOST_FOLDED, MOST_ANSWERED = 5, 45, 3  # of those that a page shows
_OWN = ("public_id", "kind", "text", "state", "submitted_at", "due_on", "answered_at")
_READ = (*_OWN, "thread__thing", "thread__subject", "thread__jurisdiction__slug", "thread__jurisdiction__time_zone")


@dataclass(frozen=True)
class Wait:
    """A contribution without its answer, and for how many days of its place."""

    contribution: Contribution
    about: Commitment | None  # nothing, where it was put to the institution itself
    days: int
    is_overdue: bool


@dataclass(frozen=True)
class Questions:
    """What waits, the longest first, and the newest answers to what was put to the institution itself."""

    waiting: Sequence[Wait]
    answered: Sequence[Contribution]

    @property
    def has_dispute(self) -> bool:
        return any(one.contribution.kind == Kind.DISPUTE for one in self.waiting)

    @property
    def longest(self) -> Sequence[Wait]:
        return self.waiting[:MOST_WAITING]

    @property
    def other(self) -> Sequence[Wait]:
        return self.waiting[MOST_WAITING:][:MOST_FOLDED]


def questions_to(institution: Institution, commitments: Iterable[Commitment], *, at: datetime) -> Questions:
    """Return what was put to an institution, and what its offices may answer about some public commitments."""
    (own, ended), about = _name_addressees(institution), {one.urn: one for one in commitments}
    said = Contribution.objects.filter(
        Q(thread__subject__in=own | ended) | Q(thread__subject__in=about, answered_at=None),
        state=State.SHOWN,
        origin__in=(Origin.SITE, Origin.ENTERED),
    )
    heir = Point.objects.filter(contribution=OuterRef("pk"), contribution__thread__subject__in=ended, ruling="")
    found = said.annotate(asker=F("office__institution"), heir=Subquery(heir.values("assignee")[:1]))
    first = Answer.objects.filter(point__contribution=OuterRef("pk")).order_by("pk")
    found = found.annotate(answerer=Subquery(first.values("office__institution")[:1]))
    found = found.select_related("thread__jurisdiction").only(*_READ)
    rows: list[Any] = list(unless_empty(found).order_by("submitted_at", "pk"))
    waiting = [one for one in rows if not one.answered_at and one.asker != institution.pk]
    things = own - ended | _keep_answerable({one.thread.thing for one in waiting} - own, institution)
    waiting = [one for one in waiting if (one.heir == institution.pk if one.heir else one.thread.thing in things)]
    settled = [one for one in rows if one.answered_at and _is_its_answer(one, institution, own)]
    newest = sorted(((one.answered_at, one.pk) for one in settled), reverse=True)[:MOST_ANSWERED]
    keys = [key for _at, key in newest]
    answered = contributions.contributions_with_details().in_bulk(keys) if keys else {}
    return Questions(
        [_measure_wait(one, about.get(one.thread.subject), at) for one in waiting],
        [answered[key] for key in keys],
    )


def _is_its_answer(one: Any, institution: Institution, own: set[str]) -> bool:
    """Tell whether an institution gave an answer, or was asked and still existed when it came."""
    existed = not institution.ended_on or one.thread.jurisdiction.day_of(one.answered_at) < institution.ended_on
    return bool(one.answerer == institution.pk or (one.thread.subject in own and existed))


def _name_addressees(institution: Institution) -> tuple[set[str], set[str]]:
    """Return the urns of an institution, and those of its place that have ended: it may answer for these."""
    same = Q(pk=institution.pk) | Q(merged_into=institution.pk)
    here = Institution.objects.with_unlisted().filter(jurisdiction=institution.jurisdiction_id)
    found = here.annotate(body=Coalesce("merged_into", "pk"), end=Coalesce("merged_into__ended_on", "ended_on"))
    rows = found.filter(same | Q(end__isnull=False)).order_by().values_list("public_id", "body", "end")
    return (
        {record.urn("institution", key) for key, body, _end in rows if body == institution.pk},
        {record.urn("institution", key) for key, _body, end in rows if end},
    )


def _keep_answerable(things: set[str], institution: Institution) -> set[str]:
    """Keep what is on an institution's desk. A milestone is public with its commitment; evidence may cease to be."""
    behind = contributions.answering_institutions(things) if things else {}
    kept = {name for name, bodies in behind.items() if institution.pk in bodies}
    pieces = {name for name in kept if urn.parse(name).kind == "evidence"}
    return kept - pieces | record.resolve(pieces).keys() if pieces else kept


def _measure_wait(one: Contribution, about: Commitment | None, at: datetime) -> Wait:
    place = one.thread.jurisdiction
    today = place.day_of(at)
    return Wait(one, about, (today - place.day_of(one.submitted_at)).days, one.is_overdue(today))
