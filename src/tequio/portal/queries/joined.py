"""The public commitments of other places in which a place takes part, by itself or by one of its institutions."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping

from django.db.models import F, Q, QuerySet

from tequio.kit.prepared import prepared
from tequio.people.models import Institution
from tequio.plans.models import Share
from tequio.tracking.queries.lists import public


def find_joined(places: list[int]) -> Mapping[int, list[Share]]:
    """Return the shares of some places in what others promised, by place; one query."""
    found = defaultdict(list)
    for share in _select_joined(places):
        named = {share.jurisdiction_id, share.institution.jurisdiction_id if share.institution else None}
        for place in named - {share.commitment.plan.jurisdiction_id}:
            if place:
                found[place].append(share)
    return found


@prepared
def _select_joined(places: list[int]) -> QuerySet[Share]:
    home = F("commitment__plan__jurisdiction")
    itself = Q(jurisdiction__in=places) & ~Q(jurisdiction=home)
    theirs = Institution.objects.with_unlisted().filter(jurisdiction__in=places)  # by a join, all shares would be read
    through = Q(institution__in=theirs) & ~Q(institution__jurisdiction=home)
    elsewhere = Share.objects.filter(itself | through, public("commitment__"))
    bodies = ("institution__jurisdiction", "institution__merged_into__jurisdiction")
    return elsewhere.select_related("commitment__plan__jurisdiction", *bodies).order_by("commitment", "order", "pk")
