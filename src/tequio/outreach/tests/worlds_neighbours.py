"""Two places with a strategy each, and ways to read what was kept."""

from __future__ import annotations

import json
from collections.abc import Callable
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest

from tequio.kit.policy import Denied
from tequio.outreach.campaigns.models import Campaign
from tequio.outreach.tests.worlds_campaigns import published
from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept
from tequio.plans.tests import worlds as plans
from tequio.record.queries import feed, trail_of

DAY = timedelta(days=1)


@kept
def neighbours(at: datetime) -> SimpleNamespace:
    """Return Nuevo León with its plan; `elsewhere` is a municipality."""
    world = plans.nuevo_leon(at)
    world.elsewhere = people.place(at, slug="puebla", name="Puebla", level="municipality", time_zone="America/Merida")
    for one in (world, world.elsewhere):
        one.campaign, one.by = published(one, Campaign, at), {"actor": one.coordination, "at": at}
        one.here = one.by | {"jurisdiction": one.jurisdiction}
    return world


def manage(world: SimpleNamespace, action: Callable[..., Any], **said: Any) -> Any:
    """Do something as the coordination, after seeing that another office may not."""
    with pytest.raises(Denied):
        action(**world.by | said | {"actor": world.monitoring})
    return action(**world.by | said)


def alter(row: Any, **columns: Any) -> Any:
    """Set some columns of a row, and return it as it is kept."""
    type(row).objects.filter(pk=row.pk).update(**columns)
    row.refresh_from_db()
    return row


def stored(row: Any, names: str) -> tuple[Any, ...]:
    """Read some columns of a row from the database."""
    return type(row).objects.values_list(*names.split()).get(pk=row.pk)


def facts(name: str) -> list[dict[str, Any]]:
    """Return what the facts of a kind say, the oldest first."""
    return [json.loads(bytes(one.entry))["data"] for one in feed(type=f"outreach.{name}").reverse()]


def traces(subject: Any, name: str) -> list[dict[str, Any]]:
    """Return what the traces of a kind say of something, the oldest first."""
    return [
        one.data | one.before | one.after for one in trail_of(subject.urn).filter(type=f"outreach.{name}").reverse()
    ]
