"""A place with a plan and two workshops, another place beside it, and ways to read what was kept."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

import pytest
from django.contrib.auth.models import AnonymousUser
from django.http import HttpResponse
from django.test import RequestFactory

from tequio.gatherings.tests.worlds_forum import offer, register
from tequio.kit.actor import SYSTEM
from tequio.kit.policy import Denied
from tequio.people.actions import create_jurisdiction
from tequio.people.tests.kept import kept
from tequio.plans.tests import worlds as plans
from tequio.training.tests import worlds
from tequio.training.tests.worlds_classroom import (
    hold_class,
)


@kept
def school(at: datetime) -> SimpleNamespace:
    """Return the `classroom` of today, a workshop `later` with one `guest`, and one that is `foreign`."""
    world = plans.nuevo_leon(at)
    hold_class(world, at)
    world.by = {"actor": world.coordination, "at": at}
    world.later = worlds.announced(world, at, 5, title="Limpieza")
    world.later_list = offer(world, world.later.gathering, at)
    world.guest, _token = register(world.later_list, at, 9, email="g@example.org")
    place = create_jurisdiction(
        name="Otro", slug="otro", level="state", time_zone="America/Merida", actor=SYSTEM, at=at
    )
    world.elsewhere = SimpleNamespace(jurisdiction=place, coordination=SYSTEM)
    world.foreign = worlds.announced(world.elsewhere, at)
    return world


def asking(world: SimpleNamespace, actor: Any = worlds.STRANGER, **query: Any) -> Any:
    """Return somebody's request in the place of a world."""
    request: Any = RequestFactory().get("/", query)
    request.jurisdiction, request.actor, request.user = world.jurisdiction, actor, actor.user or AnonymousUser()
    return request


def context_of(view: Callable[..., Any], request: Any, *address: Any) -> dict[str, Any]:
    """Return what a view tells its template, without drawing the page."""
    with patch(f"{view.__module__}.page", return_value=HttpResponse()) as page:
        view(request, *address)
    return dict(page.call_args.kwargs)


def manage(world: SimpleNamespace, action: Callable[..., Any], **said: Any) -> Any:
    """Do something as the coordination, after seeing that another office may not."""
    with pytest.raises(Denied):
        action(**world.by | said | {"actor": world.monitoring})
    return action(**world.by | said)
