"""The percentages of commitments and plans, for any number of them in a fixed number of queries."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from functools import lru_cache
from typing import Any

from django.db.models import QuerySet

from tequio.kit.prepared import prepared
from tequio.plans.models import ActionPlan, Commitment, KeyAction, Milestone
from tequio.plans.queries import read_caveat, write_caveat
from tequio.plans.vocab import State
from tequio.tracking import progress
from tequio.tracking.models import Standing
from tequio.tracking.progress import Branch, Figures, Leaf, Line, Tree
from tequio.tracking.queries.rows import standing_of
from tequio.tracking.vocab import Status

_TOLD = ("status", "is_claim", "is_confirmed", "value", "accepted_value")
_STANDING = tuple(f"standing__{name}" for name in _TOLD)


@dataclass(frozen=True)
class Measured:
    """What has figures: shown as whole per cents, kept as fractions."""

    figures: Figures

    @property
    def reported(self) -> Fraction:
        return self.figures.reported

    @property
    def verified(self) -> Fraction:
        return self.figures.verified

    @property
    def unknown(self) -> Fraction:
        return self.figures.unknown

    @property
    def reported_percent(self) -> int:
        return self.figures.reported_percent

    @property
    def verified_percent(self) -> int:
        return self.figures.verified_percent

    @property
    def unknown_percent(self) -> int:
        return self.figures.unknown_percent


@dataclass(frozen=True)
class CommitmentProgress(Measured):
    """A commitment's figures, with all that explains them."""

    commitment: Commitment
    tree: Tree
    lines: tuple[Line, ...]
    milestones: Mapping[str, Milestone]
    key_actions: Mapping[str, KeyAction]

    @property
    def caveat_in_words(self) -> str:
        """What its headline says of amendments, which also move these figures."""
        return write_caveat(read_caveat(self.commitment.amended))

    @property
    def details(self) -> list[LineDetail]:
        """Each line with the milestone and key action that it is about."""
        return [LineDetail(one, self.milestones.get(one.leaf), self.key_actions.get(one.branch)) for one in self.lines]


@dataclass(frozen=True)
class LineDetail:
    """A line of the explanation; a branch or a commitment without parts has no milestone."""

    line: Line
    milestone: Milestone | None
    key_action: KeyAction | None

    @property
    def standing(self) -> Standing | None:
        return standing_of(self.milestone) if self.milestone else None


@dataclass(frozen=True)
class PlanProgress(Measured):
    """A plan's figures: the plain mean of its published commitments."""

    plan: ActionPlan
    commitments: tuple[CommitmentProgress, ...]

    @property
    def count(self) -> int:
        return len(self.commitments)


def progress_of(commitments: Iterable[Commitment]) -> dict[int, CommitmentProgress]:
    """Measure some commitments: two queries, whatever their number."""
    rows = list(commitments)
    keys = [one.pk for one in rows]
    actions: dict[int, list[KeyAction]] = defaultdict(list)
    by_key: dict[int, KeyAction] = {}
    for action in _select_actions(keys):
        actions[action.commitment_id].append(action)
        by_key[action.pk] = action
    leaves: dict[int, list[Milestone]] = defaultdict(list)
    whose = {one.pk: one for one in rows}
    for leaf in _select_leaves(keys):
        leaf.commitment = whose[leaf.commitment_id]
        if leaf.key_action_id:
            leaf.key_action = by_key[leaf.key_action_id]
        leaves[leaf.commitment_id].append(leaf)
    return {one.pk: _measure_commitment(one, actions[one.pk], leaves[one.pk]) for one in rows}


def plans_progress(plans: Iterable[ActionPlan]) -> dict[int, PlanProgress]:
    """Measure some plans by their published commitments: three queries, whatever their number."""
    rows = list(plans)
    commitments = Commitment.objects.filter(plan__in=[one.pk for one in rows], state=State.PUBLISHED)
    measured = progress_of(commitments.select_related("plan__jurisdiction").order_by("order", "pk"))
    found: dict[int, list[CommitmentProgress]] = defaultdict(list)
    for one in measured.values():
        found[one.commitment.plan_id].append(one)
    return {
        plan.pk: PlanProgress(
            progress.mean(one.figures for one in found[plan.pk]), plan=plan, commitments=tuple(found[plan.pk])
        )
        for plan in rows
    }


def plan_progress(plan: ActionPlan) -> PlanProgress:
    """Measure one plan."""
    return plans_progress([plan])[plan.pk]


def figures_of(commitments: list[int]) -> dict[int, Figures]:
    """Return only the figures of some commitments, by their keys: two queries of light rows."""
    leaves: dict[tuple[int, int | None], list[Leaf]] = defaultdict(list)
    branches: dict[int, list[Branch]] = defaultdict(list)
    for commitment, action, *values in _select_told(commitments):
        leaves[commitment, action].append(_make_leaf("", *values))
    for key, commitment, weight in _select_branches(commitments):
        branches[commitment].append(Branch("", _to_fraction(weight), tuple(leaves[commitment, key])))
    return {key: progress.measure(Tree("", (*(branches[key] or leaves[key, None]),))) for key in commitments}


@prepared
def _select_told(commitments: list[int]) -> QuerySet[Milestone, tuple[Any, ...]]:
    found = Milestone.objects.filter(commitment__in=commitments).order_by()
    return found.values_list("commitment", "key_action", "weight", "target", *_STANDING)


@prepared
def _select_branches(commitments: list[int]) -> QuerySet[KeyAction, tuple[Any, ...]]:
    return KeyAction.objects.filter(commitment__in=commitments).order_by().values_list("pk", "commitment", "weight")


def by_horizon(measured: CommitmentProgress) -> dict[str, Figures]:
    """Measure each horizon of a commitment as if it were the whole (R039)."""
    found: dict[str, list[Line]] = defaultdict(list)
    for one in measured.details:
        if one.milestone and one.milestone.objective:
            found[one.milestone.objective.horizon].append(one.line)
    return {horizon: progress.measure_lines(lines) for horizon, lines in found.items()}


@prepared
def _select_actions(commitments: list[int]) -> QuerySet[KeyAction]:
    return KeyAction.objects.filter(commitment__in=commitments).order_by("order", "pk")


@prepared
def _select_leaves(commitments: list[int]) -> QuerySet[Milestone]:
    found = Milestone.objects.filter(commitment__in=commitments).select_related("standing", "objective")
    return found.order_by("objective__order", "objective", "order", "pk")


def _measure_commitment(
    commitment: Commitment, actions: list[KeyAction], leaves: list[Milestone]
) -> CommitmentProgress:
    tree = _build_tree(commitment, actions, leaves)
    laid = tuple(progress.lines(tree))
    return CommitmentProgress(
        progress.total(laid),
        commitment=commitment,
        tree=tree,
        lines=laid,
        milestones={one.public_id: one for one in leaves},
        key_actions={one.public_id: one for one in actions},
    )


def _build_tree(commitment: Commitment, actions: list[KeyAction], leaves: list[Milestone]) -> Tree:
    if not actions:
        return Tree(commitment.public_id, tuple(_build_leaf(one) for one in leaves))
    return Tree(
        commitment.public_id,
        tuple(
            Branch(
                action.public_id,
                _to_fraction(action.weight),
                tuple(_build_leaf(one) for one in leaves if one.key_action_id == action.pk),
            )
            for action in actions
        ),
    )


def _build_leaf(milestone: Milestone) -> Leaf:
    standing = standing_of(milestone)
    told = (getattr(standing, name) for name in _TOLD)
    return _make_leaf(milestone.public_id, milestone.weight, milestone.target, *told)


@lru_cache(maxsize=256)  # most leaves of a plan are alike
def _make_leaf(key: str, weight: Decimal | None, target: Decimal | None, *told: Any) -> Leaf:
    """Make a leaf of what `_TOLD` names of its standing: all None where nobody has reported."""
    status, is_claim, is_confirmed, value, accepted = told
    return Leaf(
        key=key,
        weight=_to_fraction(weight),
        is_known=bool(is_confirmed),
        is_reported=status == Status.FINISHED,
        is_verified=status == Status.FINISHED and not is_claim,
        target=_to_fraction(target),
        value=_to_fraction(value),
        accepted=Fraction(accepted) if accepted else progress.ZERO,
    )


def _to_fraction(value: Decimal | None) -> Fraction | None:
    return None if value is None else Fraction(value)
