"""A place with one letter and one unit, and another place with the same, as a fixture that speaks English."""

from __future__ import annotations

import pytest
from django.utils import translation

from tequio.formalities.tests import worlds_letters
from tequio.formalities.tests.checks import AT, TODAY
from tequio.formalities.tests.worlds_letters import registered
from tequio.kit import clock
from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept
from tequio.people.tests.rows import DAY, put


@kept
def _build(at):
    world, far = people.nuevo_leon(at), people.mexico(at)
    for one in (far, world):
        one.place, one.who = one.jurisdiction, {"actor": one.coordination, "at": at}
        one.letter = registered(one, at, by=one.liaison, number="SC/1", dated_on=TODAY - 5 * DAY)
        one.unit, one.by = worlds_letters.unit(one, at), one.who | {"letter": one.letter}
    put(far.letter, is_public=True)
    world.far = far
    return world


@pytest.fixture
def office(db):
    world = _build(AT)
    with clock.frozen(AT), translation.override("en"):
        yield world
