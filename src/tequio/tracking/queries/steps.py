"""The milestones of one commitment as its page tells them: each once, with what holds it back and who disagrees."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from tequio.contributions.queries import Dispute
from tequio.kit import urn
from tequio.tracking.models import Evidence
from tequio.tracking.queries.figures import CommitmentProgress
from tequio.tracking.queries.proof import count_proof
from tequio.tracking.queries.rows import LeafRow, standing_of


@dataclass(frozen=True)
class Objection:
    """The disagreements with one figure, and the one that its mark leads to: the oldest that waits, else the newest."""

    disputes: Sequence[Dispute]

    @property
    def is_waiting(self) -> bool:
        return any(one.is_waiting for one in self.disputes)

    @property
    def public_id(self) -> str:
        return next((one for one in self.disputes if one.is_waiting), self.disputes[-1]).public_id


def list_steps(measured: CommitmentProgress, *, on: date) -> list[LeafRow]:
    """Return the milestones that were measured as rows without parties, in the order of their tree; two queries."""
    kinds, pieces = count_proof(measured.commitment)
    order = {action.pk: place for place, action in enumerate(measured.key_actions.values())}
    return [
        LeafRow(one, standing_of(one), on, kinds.get(one.pk, ()), pieces.get(one.pk, Counter()), parties=())
        for one in sorted(measured.milestones.values(), key=lambda leaf: order.get(leaf.key_action_id or 0, -1))
    ]


def find_objections(disputes: Iterable[Dispute]) -> Mapping[str, Objection]:
    """Return disagreements by the public id of what they dispute. One with a piece disputes its milestone too."""
    found: dict[str, list[Dispute]] = defaultdict(list)
    named = [(urn.parse(one.thing), one) for one in disputes]
    if not named:
        return {}
    pieces = [name.id for name, _one in named if name.kind == "evidence"]
    disputed = Evidence.objects.filter(public_id__in=pieces)
    proves = dict(disputed.values_list("public_id", "milestone__public_id"))
    for name, one in named:
        found[name.id].append(one)
        if name.id in proves:
            found[proves[name.id]].append(one)
    return {key: Objection(rows) for key, rows in found.items()}
