"""Milestones with their standing and all that stands above them."""

from __future__ import annotations

from collections.abc import Collection

from django.db.models import QuerySet

from tequio.kit.prepared import prepared
from tequio.plans.models import Commitment, Milestone

_WITH = ("key_action", "objective", "group", "standing")
_TREE_ORDER = (
    "commitment__plan",
    "commitment__order",
    "commitment",
    "key_action__order",
    "key_action",
    "objective__order",
    "objective",
    "order",
    "pk",
)


def load_milestones(milestones: QuerySet[Milestone]) -> list[Milestone]:
    """Read some in one query, in the order that was asked, else in that of their tree."""
    found = milestones.select_related("commitment__plan__jurisdiction", *_WITH)
    return list(found if found.query.order_by or found.query.is_sliced else found.order_by(*_TREE_ORDER))


def load_page(keys: Collection[int]) -> list[Milestone]:
    """Read a page of them in the order of their tree; a second query reads each commitment once."""
    rows = _select_milestones(list(keys))
    whole = {one.pk: one for one in _select_commitments(list({row.commitment_id for row in rows}))}
    for row in rows:
        row.commitment = whole[row.commitment_id]
    return rows


@prepared
def _select_milestones(keys: list[int]) -> QuerySet[Milestone]:
    return Milestone.objects.filter(pk__in=keys).select_related(*_WITH).order_by(*_TREE_ORDER)


@prepared
def _select_commitments(keys: list[int]) -> QuerySet[Commitment]:
    return Commitment.objects.filter(pk__in=keys).select_related("plan__jurisdiction")
