"""Telling whatever was counted of an observatory that it is out of date."""

from __future__ import annotations

from django.db.models import F

from tequio.observatory.models import Observatory


def revise_observatory(place: int) -> None:
    """Begin another revision, and hold the observatory's row until the transaction ends."""
    own = Observatory.objects.filter(jurisdiction_id=place)
    if not own.update(revision=F("revision") + 1):
        Observatory.objects.get_or_create(jurisdiction_id=place)
        own.update(revision=F("revision") + 1)
