"""A whole matrix at a glance."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from django.db.models import Count

from tequio.contributions.matrix.queries.choices import select_points
from tequio.contributions.matrix.queries.filters import WAITING, match_late
from tequio.contributions.models import Thread
from tequio.contributions.queries import match_own
from tequio.contributions.vocab import REVIEW_RULINGS, State
from tequio.kit.cache import cached_in_pages


@dataclass(frozen=True)
class Summary:
    """How many points have each ruling, and how many wait, `late` among them. `gone` were hidden or withdrawn.

    `own` wait too, but keep nothing from closing: the coordination itself wrote them.
    """

    rulings: Mapping[str, int]
    answered: int
    waiting: int
    late: int
    own: int
    gone: int
    assignees: frozenset[int]  # the keys of the institutions that have some

    @property
    def total(self) -> int:
        """The points that everybody reads: with an answer, or without."""
        return self.answered + self.waiting


@cached_in_pages
def summary_of(thread: Thread, *, at: datetime) -> Summary:
    """Count the points of a matrix; one query."""
    late = Count("pk", filter=match_late(thread.jurisdiction.day_of(at)))
    kinds = select_points(thread).values_list("contribution__state", "ruling", "assignee")
    rows = list(kinds.annotate(Count("pk"), late=late, own=Count("pk", filter=WAITING & match_own(thread))))
    shown: Counter[str] = Counter()
    for state, ruling, _assignee, count, _late, _own in rows:
        shown[ruling] += count if state == State.SHOWN else 0
    return Summary(
        rulings={one.value: shown[one] for one in REVIEW_RULINGS},
        answered=shown.total() - shown[""],
        waiting=shown[""],
        late=sum(row[4] for row in rows),
        own=sum(row[5] for row in rows),
        gone=sum(row[3] for row in rows) - shown.total(),
        assignees=frozenset(row[2] for row in rows if row[2]),
    )
