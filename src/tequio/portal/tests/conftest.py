"""What the tests of the front pages start from."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client

from tequio.kit import clock
from tequio.portal.tests.places import five_places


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
def country(db: None, that_day: datetime) -> SimpleNamespace:
    """Five places, of which nothing is counted yet."""
    return five_places(that_day)
