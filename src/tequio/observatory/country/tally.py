"""The sums of an observatory, kept by its revision. They repeat what is public, so no action writes them.

A job renews them. Until it has, a small observatory is counted for whoever asks, and a large one says of when they are.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime
from typing import Any, NamedTuple

from django.db import InternalError, OperationalError, transaction

from tequio.kit.prepared import prepared
from tequio.observatory.country.models import CountryTally
from tequio.observatory.country.queries import REPEATS, WHOLE, read_revisions
from tequio.observatory.country.queries.counting import count_origins
from tequio.observatory.country.queries.repeated import group_repeats
from tequio.observatory.country.queries.ties import count_ties
from tequio.observatory.models import ObservedCommitment

FEW = 300  # commitments that are counted while a visitor waits
_select_tallies = prepared(lambda place, names: CountryTally.objects.filter(jurisdiction=place, name__in=names))


class Tallies(NamedTuple):
    """Figures by their names; `as_of` when, if something changed since."""

    figures: dict[str, Any]
    as_of: datetime | None = None


def _count_observatory(place: int) -> dict[str, Any]:
    repeats = group_repeats(place)
    return {**count_origins(place), REPEATS: repeats, WHOLE: {"repeats": len(repeats), "ties": count_ties(place)}}


def _keep_figures(place: int, revision: int, figures: dict[str, Any], at: datetime) -> None:
    with transaction.atomic():
        CountryTally.objects.bulk_create(
            [
                CountryTally(jurisdiction_id=place, name=name, revision=revision, counted_at=at, figures=one)
                for name, one in figures.items()
            ],
            update_conflicts=True,
            unique_fields=["jurisdiction", "name"],
            update_fields=["revision", "counted_at", "figures"],
        )


def renew_tally(place: int, at: datetime) -> None:
    """Count an observatory that changed. No lock is held meanwhile: what changes then leaves the tally behind again."""
    revision, counted = read_revisions(place)
    if revision is not None and revision != counted:
        _keep_figures(place, revision, _count_observatory(place), at)


def read_tallies(place: int, names: Sequence[str], at: datetime) -> Tallies:
    """Return at least the figures of some names."""
    revision, counted = read_revisions(place)
    is_behind = revision != counted
    if revision is None or (is_behind and not ObservedCommitment.objects.filter(jurisdiction=place)[FEW:].exists()):
        return Tallies(_count_observatory(place))
    if counted is None:  # no backup holds it
        figures = _count_observatory(place)
        with suppress(OperationalError, InternalError):  # a database that is locked, full or only read
            _keep_figures(place, revision, figures, at)
        return Tallies(figures)
    rows = _select_tallies(place, list(names))
    return Tallies({one.name: one.figures for one in rows}, rows[0].counted_at if is_behind else None)
