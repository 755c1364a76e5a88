"""What people asked of an institution: what waits on its desk and for how long, and what it was asked and answered."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime

from django.db.models import Q

from tequio.contributions import queries as contributions
from tequio.contributions.models import Contribution
from tequio.contributions.vocab import Origin, Purpose, State
from tequio.people.models import Institution
from tequio.people.queries import institution_and_merged
from tequio.record import queries as record

MOST_WAITING, MOST_ANSWERED = 5, 3  # of those that a page shows


@dataclass(frozen=True)
class Wait:
    """A contribution without its answer, and for how many days of its place."""

    contribution: Contribution
    about: record.Resolved | None  # nothing, where it was put to the institution itself
    days: int
    is_overdue: bool


@dataclass(frozen=True)
class Questions:
    """What waits, the longest first, and the newest answers to what was put to the institution itself."""

    waiting: Sequence[Wait]
    answered: Sequence[Contribution]

    @property
    def longest(self) -> Sequence[Wait]:
        return self.waiting[:MOST_WAITING]

    @property
    def other(self) -> Sequence[Wait]:
        return self.waiting[MOST_WAITING:][: MOST_WAITING * 9]


def questions_to(institution: Institution, commitments: Collection[str], *, at: datetime) -> Questions:
    """Return what was put to an institution, and what its offices may answer about some commitments (urns)."""
    own = [
        record.urn("institution", one)
        for one in institution_and_merged(institution.pk).values_list("public_id", flat=True)
    ]
    said = Contribution.objects.filter(state=State.SHOWN, origin=Origin.SITE).exclude(thread__purpose=Purpose.ERRORS)
    waiting = said.waiting().filter(thread__subject__in=[*own, *commitments])
    others = waiting.filter(Q(office=None) | ~Q(office__institution=institution))
    rows = list(others.select_related("thread__jurisdiction").order_by("submitted_at", "pk"))
    things = {one.thread.thing for one in rows}.difference(own)
    behind = contributions.answering_institutions(things) if things else {}
    public = record.resolve(name for name, bodies in behind.items() if institution.pk in bodies) if things else {}
    waits = [
        _measure_wait(one, public.get(one.thread.thing), at)
        for one in rows
        if one.thread.thing in own or one.thread.thing in public
    ]
    answered = contributions.contributions_with_details().filter(
        thread__subject__in=own, state=State.SHOWN, answered_at__isnull=False
    )
    return Questions(waits, list(answered.order_by("-answered_at", "-pk")[:MOST_ANSWERED]))


def _measure_wait(one: Contribution, about: record.Resolved | None, at: datetime) -> Wait:
    place = one.thread.jurisdiction
    today = place.day_of(at)
    return Wait(one, about, (today - place.day_of(one.submitted_at)).days, one.is_overdue(today))
