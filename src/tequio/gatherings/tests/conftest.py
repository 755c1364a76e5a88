"""What the tests of this room start from, unless their file says otherwise."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from typing import Any

import pytest

from tequio.gatherings.tests.worlds_places import two_places
from tequio.kit import clock


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[Any]:
    """Two places, on the morning of 12 June 2023."""
    with clock.frozen(at):
        yield two_places(at)
