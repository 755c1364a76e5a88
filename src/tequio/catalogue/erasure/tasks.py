"""What an erasure leaves for later: PostgreSQL's dead rows, and the copies of each machine.

A job would reach only one machine, so dropping copies is a chore of every worker.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from time import monotonic

from tequio.catalogue.erasure.queries import quoting_tables
from tequio.catalogue.models import Column, Version
from tequio.catalogue.queries.leftovers import drop_erased_copies, drop_old_copies
from tequio.catalogue.uploads.models import Upload
from tequio.jobs.actions import job
from tequio.kit.clock import now
from tequio.kit.journal import rewrite_tables

# Seconds between two looks for copies of what was erased, and for all other copies that nobody needs.
SOON, SELDOM = 5, 3600
YOUNG = timedelta(hours=1)


@job(attempts=60, longest=timedelta(minutes=30))
def drop_dead_rows(horizon: str) -> None:
    """Write the tables that held cells anew; tried for a day, which outlasts a backup."""
    own = [one._meta.db_table for one in (Column, Upload, Version)]
    rewrite_tables(own + [one for tables in quoting_tables.ask() for one in tables], horizon)


@dataclass
class Sweeper:
    """Remembers when this process looks next."""

    next_erased: float = 0
    next_old: float = 0

    def sweep_copies(self) -> int:
        """Remove the copies whose turn it is; return how many."""
        moment, removed = monotonic(), 0
        if moment >= self.next_erased:
            self.next_erased = moment + SOON
            removed += drop_erased_copies()
        if moment >= self.next_old:
            self.next_old = moment + SELDOM
            removed += drop_old_copies(before=now() - YOUNG)
        return removed
