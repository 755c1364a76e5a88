"""Handing facts and traces to their reactions: at least once, never lost, never able to undo the fact.

A `Delivery` row is written with its fact, in one transaction. The worker takes it by moving `not_before` beyond the
time that a reaction may need, lets the reaction run, and deletes the row. Killed in between, it is due again later.
"""

from __future__ import annotations

import logging
from collections.abc import Callable
from datetime import timedelta
from traceback import format_exception
from typing import NamedTuple

from django.db.models import Count, F, Q
from django.utils.module_loading import import_string

from tequio.jobs.vocab import Patience
from tequio.kit.clock import now
from tequio.kit.heard import Heard
from tequio.kit.renames import present_address
from tequio.record.actions import listeners
from tequio.record.leaf import Stated
from tequio.record.models import Delivery, Trail

log = logging.getLogger("tequio.record")

BATCH = 20
# Longer than any reaction may take: whatever takes longer enqueues a job of its own.
LEASE = timedelta(minutes=5)
PATIENCE = Patience(attempts=10)
_UNANSWERED = "The reaction began and never ended: its worker was killed, or it is still running."


class Unheard(NamedTuple):
    """Deliveries on their way, and those that nobody will try again (their `error` says why)."""

    waiting: int
    given_up: int


def deliver() -> int:
    """Hand what is due to its reactions, a batch at a time; return how many. A chore of the worker."""
    due = Delivery.objects.filter(not_before__lte=now(), attempts__lt=PATIENCE.attempts)
    handed = 0
    for row in due.select_related("entry", "trail").order_by("pk")[:BATCH]:
        if _claim_delivery(row):
            _hand_over(row)
            handed += 1
    return handed


def count_unheard() -> Unheard:
    """Count the deliveries that wait and those given up."""
    over = Q(attempts__gte=PATIENCE.attempts)
    return Unheard(**Delivery.objects.aggregate(waiting=Count("pk", filter=~over), given_up=Count("pk", filter=over)))


def retry() -> int:
    """Try again what was given up, once its cause is mended; return how many."""
    return Delivery.objects.filter(attempts__gte=PATIENCE.attempts).update(attempts=0, not_before=now())


def _claim_delivery(row: Delivery) -> bool:
    """Take a delivery for as long as the lease runs, unless another worker has."""
    mine = Delivery.objects.filter(pk=row.pk, not_before=row.not_before)
    return bool(mine.update(not_before=now() + LEASE, attempts=F("attempts") + 1, error=_UNANSWERED))


def _hand_over(row: Delivery) -> None:
    try:
        heard = _read_delivery(row)
        _import_reaction(heard.type, row.reaction)(heard)
    except Exception as error:
        log.warning("%s could not take %s", row.reaction, row.entry or row.trail, exc_info=error)
        Delivery.objects.filter(pk=row.pk).update(
            not_before=now() + PATIENCE.wait_after(row.attempts + 1), error="".join(format_exception(error))
        )
    else:
        # A kill before this line tells the reaction the same thing again, with the same id.
        Delivery.objects.filter(pk=row.pk).delete()


def _import_reaction(event: str, name: str) -> Callable[[Heard], None]:
    """Import a reaction, but only one that the registry names: a row of the table is not trusted with an import."""
    name = present_address(name)  # the row may have waited through an upgrade
    if name not in listeners.get(event, ()):
        raise LookupError(f"{name} does not react to {event}")
    reaction: Callable[[Heard], None] = import_string(name)
    return reaction


def _read_delivery(row: Delivery) -> Heard:
    if row.trail is not None:
        one: Trail | Stated = row.trail
        id, at = f"trail-{row.trail.pk}", row.trail.at
    elif row.entry is not None and row.entry.stated and row.entry.stated.moment:
        one, id, at = row.entry.stated, row.entry.stated.id, row.entry.stated.moment
    else:
        raise LookupError(f"delivery {row.pk} tells of nothing that can be read")
    return Heard(id=id, type=one.type, at=at, tenant=one.tenant, subject=one.subject, actor=one.actor, data=one.data)
