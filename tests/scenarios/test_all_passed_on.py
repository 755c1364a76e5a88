"""On a site that shows all that it can, one institution after another ends: the monitor has nothing to say."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from tequio.record import keeper
from tequio.succession.tests.worlds import end
from tests.house.sources import nobody
from tests.scenarios import test_lies
from tests.scenarios.altering import edit

pytestmark = pytest.mark.slow

world = test_lies.world


@pytest.mark.soak
def test_the_monitor_is_silent_after_successions_and_names_an_heir_changed_in_secret(world: SimpleNamespace) -> None:
    bodies = world.institutions
    end(bodies.culture, bodies.participation, at=world.at)
    for one in (bodies.participation, bodies.civil_society, bodies.coordination):
        end(one, bodies.monitoring, at=world.at)
    keeper.settle(at=world.at)

    nobody(map(str, test_lies.look(world, "honest")))

    edit(world.pledge, heir=world.unused)
    assert [one["field"] for one in test_lies.look(world, "honest")] == ["heir"]
