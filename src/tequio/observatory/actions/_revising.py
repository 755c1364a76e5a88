"""Telling whatever was counted of an observatory that it is out of date."""

from __future__ import annotations

from django.db.models import F

from tequio.observatory.models import Observatory


def revise_observatory(place: int) -> None:
    """Begin another revision, and hold the observatory's row until the transaction ends."""
    Observatory.objects.get_or_create(jurisdiction_id=place)
    Observatory.objects.filter(jurisdiction_id=place).update(revision=F("revision") + 1)
