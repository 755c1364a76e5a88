"""What the tests of this room start from."""

from __future__ import annotations

import pytest

from tequio.drafting.tests.worlds_reviews import two_reviews
from tequio.kit import clock


@pytest.fixture
def reviews(db, at):
    """Two documents under review and a private one, on the day that they were written."""
    with clock.frozen(at):
        yield two_reviews(at)
