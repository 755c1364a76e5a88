"""What is late in all places: which commitments, in what order, and with what evidence."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from django.db.models import Count, Q, QuerySet
from django.urls import reverse
from django.utils.translation import ngettext

from tequio.evidence.vocab import EvidenceState
from tequio.kit.prepared import prepared
from tequio.kit.text import fold
from tequio.portal.models import CommitmentTally, PlaceTally, StateTally
from tequio.portal.queries.answerers import is_answering
from tequio.portal.queries.cloth import Strip, find_places, judge_commitments, keep_late
from tequio.tracking.models import Evidence

PER_PAGE = 10
ORDERS = {
    "": ("due_on", "-reported_due_on", "commitment_id"),
    "reciente": ("-due_on", "-reported_due_on", "-commitment_id"),
    "lugar": ("place_words", "due_on", "-reported_due_on", "commitment_id"),
}


@dataclass(frozen=True)
class LateRow(Strip):
    """A late commitment, with how many pieces of evidence were accepted, wait for their review, or were returned."""

    accepted: int
    waiting: int
    returned: int = 0

    @property
    def evidence_url(self) -> str:
        commitment = self.verdict.commitment
        return reverse(
            "tracking:evidence", args=[commitment.plan.jurisdiction.slug, commitment.public_id, commitment.slug]
        )

    @property
    def evidence(self) -> str:
        """Its evidence in words."""
        accepted = ngettext("%(n)s item accepted", "%(n)s items accepted", self.accepted) % {"n": self.accepted}
        waiting = ngettext("%(n)s item under review", "%(n)s items under review", self.waiting) % {"n": self.waiting}
        returned = ngettext("%(n)s returned", "%(n)s returned", self.returned) % {"n": self.returned}
        counted = ((accepted, self.accepted), (waiting, self.waiting), (returned, self.returned))
        return ", ".join(words for words, count in counted if count)


def find_late(
    counted: Sequence[StateTally],
    *,
    q: str = "",
    estado: str = "",
    lugar: str = "",
    institucion: str = "",
    plan: str = "",
    dias: int | None = None,
    orden: str = "",
) -> QuerySet[CommitmentTally, int]:
    """Return the keys of the late commitments, narrowed and ordered by the words of the page's address."""
    texts = {"words": q, "answerer_words": institucion, "plan_words": plan}
    words = [Q(**{f"{field}__contains": word}) for field, text in texts.items() for word in fold(text).split()]
    found = CommitmentTally.objects.filter(keep_late(counted, dias or 1), *words)
    if estado:
        found = found.filter(state=estado)
    if lugar:
        found = found.filter(jurisdiction__in=_name_places(lugar, estado).values("jurisdiction"))
    if called := fold(institucion).split():
        days = {one.time_zone: one.counted_on for one in counted}
        rows = found.values_list("pk", "answerer_words", "time_zone")
        others = [key for key, lines, zone in rows if not is_answering(lines, called, days.get(zone, date.min))]
        found = found.exclude(pk__in=others)
    return found.order_by(*ORDERS[orden]).values_list("pk", flat=True)


def _name_places(name: str, state: str) -> QuerySet[PlaceTally]:
    """Return the places that have a name, so that León is not Nuevo León; if none has, those that hold its words."""
    called = find_places(state=state).filter(words=fold(name))
    return called if called.exists() else find_places(state=state, name=name)


def read_late(keys: Iterable[int], *, at: datetime) -> list[LateRow]:
    """Read some late commitments as they stand now, in the order of their keys."""
    wanted = list(keys)
    strips = judge_commitments(wanted, at=at)
    pieces: dict[int, Counter[str]] = defaultdict(Counter)
    for key, state, count in _count_pieces(wanted):
        pieces[key][state] = count
    states = (EvidenceState.ACCEPTED, EvidenceState.SUBMITTED, EvidenceState.RETURNED)
    return [
        LateRow(strips[key].verdict, *(pieces[key][state] for state in states))
        for key in wanted
        if key in strips and strips[key].days
    ]


@prepared
def _count_pieces(commitments: list[int]) -> QuerySet[Any, tuple[int, str, int]]:
    handed_in = Evidence.objects.filter(milestone__commitment__in=commitments).order_by()
    return handed_in.values_list("milestone__commitment", "state").annotate(Count("pk"))
