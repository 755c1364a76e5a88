"""What everybody may see of an observatory."""

from __future__ import annotations

from django.db.models import QuerySet

from tequio.observatory.models import ObservedCommitment, ObservedPlace


def counted_places() -> QuerySet[ObservedPlace]:
    """Return the places that observatories show."""
    return ObservedPlace.objects.filter(is_counted=True)


def counted_commitments() -> QuerySet[ObservedCommitment]:
    """Return the commitments that observatories show."""
    return ObservedCommitment.objects.filter(place__is_counted=True)
