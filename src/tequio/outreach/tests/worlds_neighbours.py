"""Two places with a strategy each, and ways to read what was kept."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest

from tequio.kit.policy import Denied
from tequio.outreach.campaigns.models import Campaign
from tequio.outreach.tests.worlds_campaigns import published
from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept
from tequio.plans.tests import worlds as plans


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
