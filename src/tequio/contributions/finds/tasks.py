"""The search of what is kept: all of it after an upgrade, and from then on each new row once."""

from __future__ import annotations

from collections.abc import Sequence
from time import monotonic

from tequio.contributions.finds import actions, queries
from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now

LONGEST = 20  # seconds for which one round begins another batch


@job()
def search_typed_texts() -> None:
    """Search texts for personal data, from where the last round ended."""
    began = monotonic()
    for texts in queries.list_typed_texts():
        while monotonic() - began < LONGEST and queries.keep_unsearched(texts).exists():
            actions.search_texts(texts=texts, actor=SYSTEM, at=now())


def timetable() -> Sequence[Appointment]:
    """Say when this subject's job recurs."""
    return [Appointment(search_typed_texts, every(minutes=10))]
