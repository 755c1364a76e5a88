"""What the tests of this room start from."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

import pytest
from django.utils import translation

from tequio.kit import clock
from tequio.plans.tests import worlds
from tequio.plans.tests.worlds_full import with_full


@pytest.fixture
def drafts(db: None, at: datetime) -> SimpleNamespace:
    """A place with a plan and two commitments that are ready to publish."""
    return worlds.drafts(at)


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    """The same, published."""
    return worlds.nuevo_leon(at)


@pytest.fixture
def new_place(db: None, at: datetime) -> SimpleNamespace:
    """A place that chose no rules, with the draft of an empty plan."""
    return worlds.new_place(at)


@pytest.fixture
def rich(db, at):
    """The world of worlds_full.py on its own day, told in English."""
    made = with_full(at)
    with clock.frozen(at), translation.override("en"):
        yield made
