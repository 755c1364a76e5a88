"""Where commitments name an institution for something that is still open."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection

from django.db.models import Q

from tequio.people.models import Institution
from tequio.people.queries import institution_and_merged
from tequio.plans.models import Milestone, Party, Share


def find_open_rows(
    institution: Institution, commitments: Collection[int], settled: Collection[int]
) -> list[Party | Share]:
    """Return the rows that name an institution, but for those whose milestones are all `settled`; four queries."""
    below: dict[tuple[int, int | None], set[int]] = defaultdict(set)
    leaves = Milestone.objects.filter(commitment__in=commitments)
    for leaf, commitment, action in leaves.values_list("pk", "commitment", "key_action"):
        below[commitment, None].add(leaf)
        below[commitment, action].add(leaf)
    named = Q(commitment__in=commitments, institution__in=institution_and_merged(institution.pk))
    scopes: dict[Party | Share, set[int]] = {
        one: {one.milestone_id} if one.milestone_id else below[one.commitment_id, one.key_action_id]
        for one in Party.objects.filter(named)
    }
    for share in Share.objects.filter(named).prefetch_related("milestones"):
        scopes[share] = {one.pk for one in share.milestones.all()} or below[share.commitment_id, None]
    return [row for row, own in scopes.items() if not own or any(leaf not in settled for leaf in own)]
