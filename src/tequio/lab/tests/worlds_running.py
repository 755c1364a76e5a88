"""A lab that is under way, another place beside it, and ways to read what was kept."""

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

from tequio.kit.actor import SYSTEM
from tequio.kit.policy import Denied
from tequio.lab.models import Work
from tequio.lab.tests import worlds_pilots
from tequio.lab.tests.worlds_programme import make_space
from tequio.people.actions import create_jurisdiction
from tequio.people.tests.kept import kept


@kept
def running(at: datetime) -> SimpleNamespace:
    """Return a pilot with its team and a `space`. `by` is the coordination, and `own` whoever founded the team."""
    world = worlds_pilots.with_pilot(at)
    world.space = make_space(world, at)
    world.by, world.own = ({"actor": one, "at": at} for one in (world.coordination, world.citizen))
    world.elsewhere = create_jurisdiction(
        name="Otro", slug="otro", level="state", time_zone="America/Merida", actor=SYSTEM, at=at
    )
    return world


@kept
def offered(at: datetime) -> SimpleNamespace:
    """Return the same, with its pilot evaluated and offered to the liaison's institution."""
    world = running(at)
    worlds_pilots.evaluate(world, at)
    world.handover = worlds_pilots.offer(world, at)
    return world


def place_work(world: SimpleNamespace, kind: type[Work], **columns: Any) -> Any:
    """Write the row of a published work, with no review and no fact."""
    usual = {"jurisdiction": world.jurisdiction, "title": "Agua", "state": "published", "published_at": world.by["at"]}
    return kind.objects.create(kind=kind.NOUN, **usual | columns)


def addressees(reaction: Callable[..., Any], work: Work, at: datetime) -> list[str]:
    """Return to whom a reaction writes when it hears of a work, each by the first part of their address."""
    with patch(f"{reaction.__module__}.write_letter", dict), patch(f"{reaction.__module__}.queue_letter") as queue:
        reaction(SimpleNamespace(subject=work.urn, at=at, type="lab.work-published"))
    return sorted(one.args[0]["to"].partition("@")[0] for one in queue.call_args_list)


def manage(world: SimpleNamespace, action: Callable[..., Any], **said: Any) -> Any:
    """Do something as the coordination, after seeing that another office may not."""
    with pytest.raises(Denied):
        action(**world.by | said | {"actor": world.monitoring})
    return action(**world.by | said)


def asking(world: SimpleNamespace, actor: Any, **query: Any) -> Any:
    """Return somebody's request in the place of a world."""
    request: Any = RequestFactory().get("/", query)
    request.jurisdiction, request.actor, request.user = world.jurisdiction, actor, actor.user or AnonymousUser()
    return request


def context_of(view: Callable[..., Any], request: Any, *address: Any) -> dict[str, Any]:
    """Return what a view tells its template, without drawing the page."""
    with patch(f"{view.__module__}.page", return_value=HttpResponse()) as page:
        view(request, *address)
    return dict(page.call_args.kwargs)
