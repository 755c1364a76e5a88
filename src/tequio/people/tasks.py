"""The upkeep of accounts and places: what is private is kept as long as it serves, and no longer."""

from __future__ import annotations

import logging
from collections.abc import Sequence

from django.contrib.sessions.backends.db import SessionStore

from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.people import actions, queries
from tequio.record.actions import forget_trail
from tequio.web.counters import sweep_counters

log = logging.getLogger("tequio.people")


@job()
def forget_old_trails() -> None:
    """Delete the private traces older than each place keeps them."""
    forgotten = sum(forget_trail(tenant=place, before=at) for place, at in queries.retention_limits(now()).items())
    if forgotten:
        log.info("forgot %d private traces past their retention", forgotten)


@job()
def sweep_directories() -> None:
    """Erase ended consents, registrations that nobody confirmed and old messages, place by place."""
    for place in queries.places():
        actions.sweep_directories(jurisdiction=place, actor=SYSTEM, at=now())


@job()
def forget_what_ended() -> None:
    """Delete sessions, counters, invitations, unproven accounts and uncounted sensitive answers whose time is over."""
    SessionStore.clear_expired()
    sweep_counters()
    actions.sweep_accounts(actor=SYSTEM, at=now())
    actions.forget_sensitive(actor=SYSTEM, at=now())


@job()
def seal_second_steps() -> None:
    """Seal second steps with the present secret key, once it was changed."""
    actions.seal_second_steps(actor=SYSTEM, at=now())


def timetable() -> Sequence[Appointment]:
    """Say when this room's jobs recur."""
    return [
        Appointment(forget_old_trails, every(minutes=24 * 60)),
        Appointment(sweep_directories, every(minutes=6 * 60)),
        Appointment(forget_what_ended, every(minutes=60)),
        Appointment(seal_second_steps, every(minutes=60)),
    ]
