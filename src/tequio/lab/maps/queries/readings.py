"""Which readings a map reaches, and which nobody needs."""

from __future__ import annotations

from datetime import datetime, timedelta

from django.db.models import Q, QuerySet

from tequio.lab.maps.models import Map, Reading, ReadingQuerySet
from tequio.lab.maps.vocab import SPARE_DAYS
from tequio.lab.vocab import State


def readings_of(work: Map) -> ReadingQuerySet:
    """Return those that were asked for a map, and those that it took from its origin."""
    return Reading.objects.filter(Q(map=work) | Q(public_id__in=work.list_keys("reading"))).order_by("-pk")


def old_readings(at: datetime) -> QuerySet[Reading]:
    """Return those that may be spare."""
    is_old = Q(at__lt=at - timedelta(days=SPARE_DAYS), was_public=False)
    is_erased = Q(map__state=State.WITHDRAWN, map__is_kept=False)
    return Reading.objects.filter(is_old | Q(map=None) | is_erased).select_related("jurisdiction")


def is_spare(reading: Reading, work: Map | None) -> bool:
    """Tell whether neither its map nor the correction that waits shows a reading, nor ever did in public."""
    if work is None or (work.is_withdrawn and not work.is_kept):
        return True
    named = {one.get("reading") for one in (*work.layers, *work.proposal.get("layers", ()))}
    return not reading.was_public and reading.public_id not in named
