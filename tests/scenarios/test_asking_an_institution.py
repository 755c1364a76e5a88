"""What an institution is asked and answers stands in the log, and the monitor finds the site true to it."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from tequio.contributions.tests import worlds as asking
from tequio.kit import clock
from tequio.people.tests import worlds
from tequio.record import keeper
from tequio.record import queries as record
from tequio.replay.monitor import Asked, watch
from tests.standing import AT

pytestmark = pytest.mark.slow


@pytest.mark.one_database
def test_the_monitor_finds_nothing_amiss(live_server: Any, settings: Any, tmp_path: Path) -> None:
    settings.BASE_URL, settings.LOG_ORIGIN = live_server.url, "log.example/bitacora"
    settings.LOG_ROOT, settings.KEYS_ROOT = tmp_path / "log", tmp_path / "keys"
    with clock.frozen(AT):
        world = worlds.nuevo_leon(AT)
        asked, _token = asking.ask(world, world.institutions.culture, AT)
        asking.answer(asked, world.liaison, AT)
        keeper.settle(at=AT)
        how = Asked(pages=50, files=0, per_minute=1_000_000, rest=lambda _seconds: None)

        found = watch(live_server.url, tmp_path / "state", how, edition="", now=clock.now)

    assert len(record.entries_of(world.institutions.culture.urn)) == 2
    assert {"entries-match", "things-match", "pages-match"} <= {one.code for one in found.findings}
    assert [dict(one.values) for one in found.findings if one.verdict == "SAYS OTHERWISE"] == []
