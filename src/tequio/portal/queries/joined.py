"""The public commitments of other places in which a place takes part, by itself or by one of its institutions."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping

from django.db.models import F, Q, QuerySet
from django.db.models.functions import Coalesce

from tequio.kit.prepared import prepared
from tequio.plans.models import Share
from tequio.tracking.queries.lists import public


def find_joined(places: list[int]) -> Mapping[int, list[Share]]:
    """Return the shares of some places in what others promised, by place; one query."""
    found = defaultdict(list)
    for share in _select_joined(places):
        found[share.institution.jurisdiction_id if share.institution else share.jurisdiction_id or 0].append(share)
    return found


@prepared
def _select_joined(places: list[int]) -> QuerySet[Share]:
    own = Q(institution__jurisdiction__in=places) | Q(institution=None, jurisdiction__in=places)
    found = Share.objects.filter(own, public("commitment__"))
    elsewhere = found.alias(place=Coalesce("institution__jurisdiction", "jurisdiction")).exclude(
        place=F("commitment__plan__jurisdiction")
    )
    bodies = ("institution__jurisdiction", "institution__merged_into__jurisdiction")
    return elsewhere.select_related("commitment__plan__jurisdiction", *bodies).order_by("commitment", "order", "pk")
