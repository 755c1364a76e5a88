"""What the tests of this room's pages start from."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.utils import translation

from tequio.kit import clock
from tequio.tracking.tests.worlds_under_way import under_way


@pytest.fixture
def that_day(at: datetime) -> Iterator[datetime]:
    """The day on which pages are opened."""
    with clock.frozen(at):
        yield at


@pytest.fixture
def client_of() -> Callable[[Any], Client]:
    """Return a browser signed in as somebody; as nobody for None."""

    def enter(actor: Any) -> Client:
        client = Client()
        if getattr(actor, "user", None):
            client.force_login(actor.user)
        return client

    return enter


@pytest.fixture
def story(db: None, that_day: datetime) -> Iterator[SimpleNamespace]:
    """The plan of `worlds_under_way.py`, read in English."""
    world = under_way(that_day)
    with translation.override("en"):
        yield world
