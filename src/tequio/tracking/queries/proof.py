"""What evidence milestones announce, and how many pieces they have."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable
from typing import Any

from django.db.models import Q, QuerySet

from tequio.kit.cache import cached_in_pages
from tequio.kit.prepared import prepared
from tequio.plans.models import Commitment, Means, Milestone
from tequio.tracking.models import Evidence

Pieces = Counter[tuple[str, str]]  # how many of each (kind, state)


def announced_kinds(milestones: QuerySet[Milestone]) -> dict[int, tuple[str, ...]]:
    """Return the kinds of evidence that each milestone's own means announce, in their order, once each."""
    return _gather_kinds(_find_means(Q(milestone__in=milestones.values("pk"))))


def pieces_by_kind(milestones: QuerySet[Milestone]) -> dict[int, Pieces]:
    """Count the pieces of each milestone by kind and state."""
    return _gather_pieces(_find_proofs(Q(milestone__in=milestones.values("pk"))))


@cached_in_pages
def read_proof(milestones: list[int]) -> tuple[dict[int, tuple[str, ...]], dict[int, Pieces]]:
    """Return both, of the milestones with some keys."""
    within = Q(milestone__in=milestones)
    return _gather_kinds(_find_means(within)), _gather_pieces(_find_proofs(within))


def count_proof(commitment: Commitment) -> tuple[dict[int, tuple[str, ...]], dict[int, Pieces]]:
    """Return both, of the milestones of one commitment."""
    return _gather_kinds(_select_means(commitment.pk)), _gather_pieces(_select_pieces(commitment.pk))


def _find_means(within: Q) -> QuerySet[Means, tuple[Any, str]]:
    return Means.objects.filter(within).exclude(kind="").order_by("order", "pk").values_list("milestone_id", "kind")


def _find_proofs(within: Q) -> QuerySet[Evidence, tuple[int, str, str]]:
    return Evidence.objects.filter(within).order_by().values_list("milestone_id", "kind", "state")


_select_means = prepared(lambda key: _find_means(Q(milestone__commitment=key)))
_select_pieces = prepared(lambda key: _find_proofs(Q(milestone__commitment=key)))


def _gather_kinds(rows: Iterable[tuple[int, str]]) -> dict[int, tuple[str, ...]]:
    found: dict[int, dict[str, None]] = defaultdict(dict)
    for key, kind in rows:
        found[key][kind] = None
    return {key: tuple(kinds) for key, kinds in found.items()}


def _gather_pieces(rows: Iterable[tuple[int, str, str]]) -> dict[int, Pieces]:
    found: dict[int, Pieces] = defaultdict(Counter)
    for key, kind, state in rows:
        found[key][kind, state] += 1
    return found
