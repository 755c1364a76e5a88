"""What the tests of this room start from."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from types import SimpleNamespace

import pytest

from tequio.kit import clock
from tequio.people.tests import worlds as people


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[SimpleNamespace]:
    """A place with its people, on the day of `at`; `by` is its coordination acting then."""
    made = people.nuevo_leon(at)
    made.by = {"actor": made.coordination, "at": at}
    with clock.frozen(at):
        yield made
