"""Ending an institution, as the rooms see it."""

from __future__ import annotations

from datetime import date, datetime

from tequio.kit.actor import Actor
from tequio.people.models import Institution
from tequio.record.queries import urn
from tequio.succession.holdings import held_kinds
from tequio.succession.holdings.kind import Passing


def end(ended: Institution, successor: Institution, *, actor: Actor, at: datetime, on: date | None = None) -> None:
    """Pass on all that an institution holds."""
    day = on or ended.jurisdiction.day_of(at)
    found = [(kind, item) for kind in held_kinds() for item in kind.find(ended, day)]
    Institution.objects.filter(pk=ended.pk).update(ended_on=day, successor=successor)
    for kind, item in found:
        kind.pass_on(item, Passing(ended, successor, urn("succession", "0123456789"), day, actor, at))
