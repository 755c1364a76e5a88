"""After an institution has ended, the monitor…"""

from __future__ import annotations

from datetime import date, datetime
from pathlib import Path
from typing import Any

import pytest
from django.core.cache import cache

from tequio.config.api import root
from tequio.contributions.tests.worlds import ask
from tequio.kit import clock
from tequio.record import keeper
from tequio.replay.monitor import Asked, watch
from tequio.succession.tests.promised import DAY, before, succeed
from tequio.tracking.actions import withdraw_evidence
from tequio.tracking.tests import worlds

pytestmark = pytest.mark.slow


def test_is_silent_until_who_answers_changes_without_a_fact(
    live_server: Any, settings: Any, tmp_path: Path, monkeypatch: Any, at: datetime
) -> None:
    def look(state: str, pages: int = 0) -> str:
        cache.clear()
        asked = Asked(pages=pages, files=0, per_minute=1_000_000, rest=lambda _seconds: None)
        found = watch(live_server.url, tmp_path / state, asked, edition="", now=clock.now).findings
        return " ".join(str(one.values) for one in found if one.verdict == "SAYS OTHERWISE")

    monkeypatch.setattr(root.throttle, "most", 1_000_000)
    settings.BASE_URL, settings.LOG_ORIGIN = live_server.url, "log.example/bitacora"
    settings.LOG_ROOT, settings.KEYS_ROOT = tmp_path / "log", tmp_path / "keys"
    with clock.frozen(DAY):
        world = before(at)
        first, second = (worlds.hand_in(world.open, world.liaison, at) for _each in range(2))
        question, _token = ask(world, world.culture, at)
        succeed(world)
        worlds.accept(first, world.coordination, DAY)
        withdraw_evidence(evidence=second, actor=world.heir, at=DAY)
        keeper.settle(at=DAY)
        assert look("honest", pages=100) == ""

        world.sheet.parties.exclude(key_action=None).update(institution=world.archive)
        world.lab.inheritances.update(since=date(2023, 1, 1))
        question.points.update(assignee=world.institutions.participation)
        found = look("changed")

    for named in (world.sheet.urn, "key_actions", "inheritances", "assignee"):
        assert named in found
